import type { Address } from '../../../engine/kernel/role.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { type BezierCurve, clamp, type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { tryParseAttemptId } from '../model/attempts.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { belongsToEarlierJob } from './activeBoxes.ts'
import type { JobColumnHeading } from './columnHeadings.ts'
import { findJobFigureBox, type JobLayout } from './jobLayout.ts'
import type { MapReduceNodeChip } from './nodeChips.ts'
import { curveFromPartitionToReducer, type ShuffleLineShape } from './shuffleLines.ts'
import type { MapAndReduceTiles } from './taskTiles.ts'
import type { WorkerFrame } from './workerFrames.ts'

/** A replica of an input block, drawn while the input is being written. */
export interface InputReplicaShape extends PixelRect {
  readonly split: number
  readonly worker: string
  readonly stored: boolean
}

/** The elements of the job figure that messages travel between or must avoid. */
export interface JobFigureShapes {
  readonly viewModel: JobViewModel
  readonly layout: JobLayout
  readonly chips: readonly MapReduceNodeChip[]
  /** A worker without a frame is among the `chips`. */
  readonly workers: readonly WorkerFrame[]
  /** The column headings. */
  readonly titles: readonly JobColumnHeading[]
  readonly replicas: readonly InputReplicaShape[]
  readonly shuffle: readonly ShuffleLineShape[]
  /** Undefined if the tasks are drawn as boxes. */
  readonly tiles: MapAndReduceTiles | undefined
}

/** Returns the lane of the shuffle that a message follows, or undefined if it travels between the nodes. */
export function findLaneOfMessage(message: MapReduceMessage, shapes: JobFigureShapes): BezierCurve | undefined {
  if (message.kind !== 'piece' && message.kind !== 'fetch') return undefined
  const { layout, shuffle, viewModel } = shapes
  if (belongsToEarlierJob(message, viewModel)) return undefined
  const reducer = tryParseAttemptId(message.reducer)?.task ?? 0
  const line = shuffle.find((other) => other.map === message.map && other.reducer === reducer)
  if (layout.hasNodes && line === undefined) return undefined
  const lane =
    line?.curve ??
    curveFromPartitionToReducer(
      findEndOfLane('partition', message.map, shapes),
      findEndOfLane('reduce', reducer, shapes),
    )
  const { from, control, control2 = control, to } = lane
  return message.kind === 'piece' ? lane : { from: to, control: control2, control2: control, to: from }
}

/** The end of a lane in a hidden column lies at the edge of the figure. */
function findEndOfLane(column: 'partition' | 'reduce', index: number, { layout, tiles }: JobFigureShapes): PixelRect {
  const grid = column === 'reduce' ? tiles?.reduces : tiles?.maps
  const edge = { x: clamp(layout.columns[column].x, 0, layout.space.width), y: layout.top, width: 0, height: 0 }
  return findJobFigureBox(layout, column, index) ?? grid?.boxOf(index) ?? edge
}

/**
 * Leads a message from its sender's chip along the corridor to its receiver's chip, so that it crosses no text.
 *
 * @param isAside whether to leave the middle of both chips to the arrow of another message.
 */
export function routeBetweenNodes(
  { from, to }: MessageRecord,
  { chips, layout }: JobFigureShapes,
  isAside: boolean,
): RoundedPolyline {
  const { corridorY } = layout
  // A message from a node to itself needs two different ends to be visible.
  const offset = isAside || from === to ? 0.36 : 0
  const leadToCorridor = (node: Address, side: number): Point[] => {
    const chip = chips.find(({ address }) => address === node) ?? { x: 0, y: corridorY, width: 0, height: 0 }
    const x = rectCenter(chip).x + side * offset * chip.width
    return [chip.y < corridorY ? chip.y + chip.height : chip.y, corridorY].map((y) => ({ x, y }))
  }
  return { corners: [...leadToCorridor(from, -1), ...leadToCorridor(to, 1).reverse()] }
}
