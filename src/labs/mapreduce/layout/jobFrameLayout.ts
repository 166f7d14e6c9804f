import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import {
  MAPREDUCE_CLIENT,
  MAPREDUCE_MASTER,
  type MapReduceState,
  NAMENODE,
} from '../../../protocols/mapreduce/state.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { DrawnMessage } from '../../../scene/graphics/messagePlacement.ts'
import { currentJobPhase } from '../model/jobPhase.ts'
import { type JobViewModel, listWorkerNames } from '../model/jobViewModel.ts'
import { type FollowedWord, layOutJobMessages } from './capsules.ts'
import { type JobColumnHeading, layOutColumnHeadings } from './columnHeadings.ts'
import { boxAtJobColumnAndRow, type JobLayout } from './jobLayout.ts'
import type { JobMessageEndpointPositions } from './messageCurves.ts'
import { findJobMessagePath, type JobMessageEndpoint } from './messageEndpoints.ts'
import { layOutNodeChips, type NodeChipBox } from './nodeChips.ts'
import { findPartitionRowBox } from './partitionRows.ts'
import { layOutShuffleLines, type ShuffleLineShape } from './shuffleLines.ts'
import { layOutMapAndReduceTiles, type MapAndReduceTiles } from './taskTiles.ts'

/** A node in the row above the columns. */
export interface MapReduceNodeChip extends NodeChipBox {
  readonly status: 'up' | 'down'
  /** The slowdown factor. 1 means normal speed. */
  readonly slow: number
  readonly active: boolean
  readonly selected: boolean
}

/** A replica of an input block, drawn while the input is being written. */
export interface InputReplicaShape extends PixelRect {
  readonly split: number
  readonly worker: string
  readonly stored: boolean
}

/** Everything that the job figure draws at one step of the run. */
export interface JobFigureAtStep {
  readonly viewModel: JobViewModel
  readonly layout: JobLayout
  readonly chips: readonly MapReduceNodeChip[]
  /** The column headings. */
  readonly titles: readonly JobColumnHeading[]
  readonly replicas: readonly InputReplicaShape[]
  readonly shuffle: readonly ShuffleLineShape[]
  /** Undefined if the tasks are drawn as boxes. */
  readonly tiles: MapAndReduceTiles | undefined
  /** The elements that the current event involves, keyed by `jobEndpointKey`. */
  readonly active: ReadonlySet<string>
  readonly messages: readonly DrawnMessage[]
}

/** Positions the nodes, boxes and messages of one step within the job's columns. */
export function layOutJobFigureAtStep(
  frame: Frame<MapReduceState>,
  focus: DisplayedStepDetails,
  viewModel: JobViewModel,
  layout: JobLayout,
  selected: Address | undefined,
  combiner = false,
  followed?: FollowedWord,
): JobFigureAtStep {
  const services = [MAPREDUCE_CLIENT, NAMENODE, MAPREDUCE_MASTER].filter(
    (address) => frame.status(address) !== undefined,
  )
  const chipPositions = layout.hasNodes ? layOutNodeChips(layout, services, listWorkerNames(frame)) : []
  const inFocus = new Set(focus.nodes)
  const chips = chipPositions.map((place): MapReduceNodeChip => {
    const state = frame.state(place.address)
    return {
      ...place,
      status: frame.status(place.address) === 'up' ? 'up' : 'down',
      slow: state?.role === 'worker' ? state.slow : 1,
      active: inFocus.has(place.address),
      selected: place.address === selected,
    }
  })
  const replicas = layOutReplicas(viewModel, layout)
  const tiles = layout.scale === 'tiles' ? layOutMapAndReduceTiles(viewModel, layout) : undefined
  const titles = layOutColumnHeadings(layout, combiner, replicas.length > 0, currentJobPhase(viewModel, frame.last))
  const anchors: JobMessageEndpointPositions = {
    layout,
    chips: new Map(chipPositions.map((place) => [place.address, place])),
    partition: (map, reducer) => findPartitionRowBox(viewModel.maps[map], reducer, layout),
    titles,
    replica: (split, worker) => replicas.find((replica) => replica.split === split && replica.worker === worker),
    tile: (kind, index) => tiles?.[kind === 'map' ? 'maps' : 'reduces'].boxOf(index),
  }
  return {
    viewModel,
    layout,
    chips,
    titles,
    replicas,
    shuffle: layOutShuffleLines(viewModel, layout),
    tiles,
    active: activeEndpoints(focus, viewModel),
    messages: layOutJobMessages(frame, viewModel, anchors, followed),
  }
}

/**
 * Places the replicas of each input block in a row to the right of its split, with enough space between them for
 * message labels.
 */
function layOutReplicas({ pipelines }: JobViewModel, layout: JobLayout): InputReplicaShape[] {
  const { columns, zoom, fontSizes } = layout
  const end = Math.min(columns.reduce.x - 24 * zoom, layout.size.width - layout.margin)
  return pipelines.flatMap(({ split, replicas }) => {
    const row = boxAtJobColumnAndRow(layout, 'map', split)
    if (row === undefined) return []
    const longest = Math.max(...replicas.map(({ worker }) => worker.length))
    const width = Math.max(40 * zoom, (longest * 0.6 + 1.6) * fontSizes.text)
    const pitch = Math.min(150 * zoom, (end - row.x - width) / Math.max(1, replicas.length - 1))
    const height = Math.min(row.height, 34 * zoom)
    return replicas.map(({ worker, stored }, i) => ({
      split,
      worker,
      stored,
      x: row.x + i * pitch,
      y: row.y + (row.height - height) / 2,
      width,
      height,
    }))
  })
}

/** Returns a string that identifies an endpoint, for use in sets. */
function jobEndpointKey(place: JobMessageEndpoint): string {
  switch (place.at) {
    case 'node':
      return `node ${place.address}`
    case 'replica':
      return `replica ${place.split} ${place.worker}`
    case 'partition':
      return `partition ${place.map} ${place.reducer}`
    case 'backup':
      return `backup ${place.reducer}`
    default:
      return `${place.at} ${place.index}`
  }
}

/**
 * Returns the keys of the elements to highlight: the endpoints of the delivered message, or the task whose timer fired.
 */
function activeEndpoints(focus: DisplayedStepDetails, viewModel: JobViewModel): Set<string> {
  const step = focus.lastStep
  const active = new Set<string>()
  if (step?.kind === 'message' && step.from !== null && step.node !== null) {
    const message = step.input as Parameters<typeof findJobMessagePath>[0]['message']
    const { from, to } = findJobMessagePath({ from: step.from, to: step.node, message }, viewModel)
    // Highlight the receiver. In the shuffle, also highlight the sending map task.
    active.add(jobEndpointKey(to))
    if (to.at === 'reduce') active.add(jobEndpointKey(from))
  } else if (step?.kind === 'timer') {
    const timer = step.input as { attempt?: unknown }
    if (typeof timer.attempt === 'string') {
      const [kind, task] = [timer.attempt.charAt(0), timer.attempt.slice(1).split('.')[0]]
      active.add(`${kind === 'm' ? 'map' : 'reduce'} ${task}`)
    }
  }
  return active
}
