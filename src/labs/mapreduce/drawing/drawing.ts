import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import {
  MAPREDUCE_CLIENT,
  MAPREDUCE_MASTER,
  type MapReduceState,
  NAMENODE,
} from '../../../protocols/mapreduce/state.ts'
import type { FrameFocus } from '../../../scene/focus.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import { phaseOf } from '../picture/phase.ts'
import { type JobPicture, workersIn } from '../picture/picture.ts'
import { capsulesOf, type FollowedWord } from './capsules.ts'
import type { Surroundings } from './curves.ts'
import { type Box, boxIn, type JobLayout } from './layout.ts'
import { partitionRow } from './partitions.ts'
import { type Place, wayOf } from './places.ts'
import { type ShuffleMark, shuffleMarks } from './shuffle.ts'
import { type ChipPlace, placeChips } from './strip.ts'
import { type Tiles, tilesOf } from './tiles.ts'
import { type Title, titlesOf } from './titles.ts'

/** A node in the row above the columns. */
export interface ChipMark extends ChipPlace {
  readonly status: 'up' | 'down'
  /** The slowdown factor. 1 means normal speed. */
  readonly slow: number
  readonly active: boolean
  readonly selected: boolean
}

/** A replica of an input block, drawn while the input is being written. */
export interface ReplicaMark extends Box {
  readonly split: number
  readonly worker: string
  readonly stored: boolean
}

/** Everything that the job figure draws for one frame. */
export interface JobDrawing {
  readonly viewModel: JobPicture
  readonly layout: JobLayout
  readonly chips: readonly ChipMark[]
  /** The column headings. */
  readonly titles: readonly Title[]
  readonly replicas: readonly ReplicaMark[]
  readonly shuffle: readonly ShuffleMark[]
  /** Undefined if the tasks are drawn as boxes. */
  readonly tiles: Tiles | undefined
  /** The elements that the current event involves, keyed by `jobEndpointKey`. */
  readonly active: ReadonlySet<string>
  readonly messages: readonly DrawnMessage[]
}

/** Positions the contents of one frame within the job's column layout. */
export function drawJob(
  frame: Frame<unknown>,
  focus: FrameFocus,
  picture: JobPicture,
  layout: JobLayout,
  selected: Address | undefined,
  combiner = false,
  followed?: FollowedWord,
): JobDrawing {
  const world = frame as Frame<MapReduceState>
  const services = [MAPREDUCE_CLIENT, NAMENODE, MAPREDUCE_MASTER].filter(
    (address) => world.status(address) !== undefined,
  )
  const places = layout.hasNodes ? placeChips(layout, services, workersIn(world)) : []
  const inFocus = new Set(focus.nodes)
  const chips = places.map((place): ChipMark => {
    const state = world.state(place.address)
    return {
      ...place,
      status: world.status(place.address) === 'up' ? 'up' : 'down',
      slow: state?.role === 'worker' ? state.slow : 1,
      active: inFocus.has(place.address),
      selected: place.address === selected,
    }
  })
  const replicas = replicaMarks(picture, layout)
  const tiles = layout.scale === 'tiles' ? tilesOf(picture, layout) : undefined
  const titles = titlesOf(layout, combiner, replicas.length > 0, phaseOf(picture, frame.last))
  const around: Surroundings = {
    layout,
    chips: new Map(places.map((place) => [place.address, place])),
    partition: (map, reducer) => partitionRow(picture.maps[map], reducer, layout),
    titles,
    replica: (split, worker) => replicas.find((mark) => mark.split === split && mark.worker === worker),
    tile: (kind, index) => tiles?.[kind === 'map' ? 'maps' : 'reduces'].boxOf(index),
  }
  return {
    viewModel: picture,
    layout,
    chips,
    titles,
    replicas,
    shuffle: shuffleMarks(picture, layout),
    tiles,
    active: activePlaces(focus, picture),
    messages: capsulesOf(frame, picture, around, followed),
  }
}

/**
 * Places the replicas of each block in a row to the right of its split, with enough space for capsules between them.
 */
function replicaMarks({ pipelines }: JobPicture, layout: JobLayout): ReplicaMark[] {
  const { columns, zoom, fontSizes } = layout
  const end = Math.min(columns.reduce.x - 24 * zoom, layout.size.width - layout.margin)
  return pipelines.flatMap(({ split, replicas }) => {
    const row = boxIn(layout, 'map', split)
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
export function placeName(place: Place): string {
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
function activePlaces(focus: FrameFocus, picture: JobPicture): Set<string> {
  const step = focus.lastStep
  const active = new Set<string>()
  if (step?.kind === 'message' && step.from !== null && step.node !== null) {
    const message = step.input as Parameters<typeof wayOf>[0]['message']
    const { from, to } = wayOf({ from: step.from, to: step.node, message }, picture)
    // Highlight the receiver. In the shuffle, also highlight the sending map task.
    active.add(placeName(to))
    if (to.at === 'reduce') active.add(placeName(from))
  } else if (step?.kind === 'timer') {
    const timer = step.input as { attempt?: unknown }
    if (typeof timer.attempt === 'string') {
      const [kind, task] = [timer.attempt.charAt(0), timer.attempt.slice(1).split('.')[0]]
      active.add(`${kind === 'm' ? 'map' : 'reduce'} ${task}`)
    }
  }
  return active
}
