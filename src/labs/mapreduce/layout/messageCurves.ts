import { type BezierCurve, clamp, type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { MessageTravelPath } from '../../../scene/graphics/travelPath.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { JobColumnHeading } from './columnHeadings.ts'
import { findJobFigureBox, type JobLayout } from './jobLayout.ts'
import type { JobMessageEndpoint, JobMessageSourceAndTarget } from './messageEndpoints.ts'
import type { MapReduceNodeChip } from './nodeChips.ts'
import { curveFromPartitionToReducer, type ShuffleLineShape } from './shuffleLines.ts'
import type { MapAndReduceTiles } from './taskTiles.ts'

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
  /** The column headings. */
  readonly titles: readonly JobColumnHeading[]
  readonly replicas: readonly InputReplicaShape[]
  readonly shuffle: readonly ShuffleLineShape[]
  /** Undefined if the tasks are drawn as boxes. */
  readonly tiles: MapAndReduceTiles | undefined
}

/**
 * Returns the path of a message. Shuffle messages follow their lane, and a block moves straight from one replica to the
 * next. All other messages use the corridor under the nodes and the gaps between the columns, so they cross no box.
 */
export function pathOfJobMessage({ from, to }: JobMessageSourceAndTarget, shapes: JobFigureShapes): MessageTravelPath {
  if (from.at === 'partition') return laneOf(from, to, shapes)
  if (to.at === 'partition') {
    const { from: start, control, control2 = control, to: end } = laneOf(to, from, shapes)
    return { from: end, control: control2, control2: control, to: start }
  }
  const [a, b] = [endpointBox(from, shapes), endpointBox(to, shapes)]
  if (from.at === 'replica' && to.at === 'replica' && a.y === b.y) {
    const xs = a.x < b.x ? [a.x + a.width, b.x] : [a.x, b.x + b.width]
    return { corners: xs.map((x) => ({ x, y: rectCenter(a).y })) }
  }
  const corners = [...pathToCorridor(from, a, shapes, -1), ...pathToCorridor(to, b, shapes, 1).reverse()]
  return { corners: corners.filter(({ x, y }, i) => x !== corners[i - 1]?.x || y !== corners[i - 1]?.y) }
}

function laneOf(
  partition: Extract<JobMessageEndpoint, { at: 'partition' }>,
  reducer: JobMessageEndpoint,
  shapes: JobFigureShapes,
): BezierCurve {
  const line = shapes.shuffle.find((other) => other.map === partition.map && other.reducer === partition.reducer)
  return line?.curve ?? curveFromPartitionToReducer(endpointBox(partition, shapes), endpointBox(reducer, shapes))
}

/** @param side -1 for the sender and 1 for the receiver, which keeps a node's message to itself visible. */
function pathToCorridor(
  { at }: JobMessageEndpoint,
  box: PixelRect,
  { layout }: JobFigureShapes,
  side: number,
): Point[] {
  const { corridorY, gap, titleHeight, scale } = layout
  if (box.y < corridorY || scale === 'tiles') {
    const x = rectCenter(box).x + (side * box.width) / 8
    return [box.y < corridorY ? box.y + box.height : box.y, corridorY].map((y) => ({ x, y }))
  }
  const y = box.y + Math.min(box.height / 2, titleHeight * 0.6)
  const edge = at === 'split' ? box.x + box.width : box.x
  const x = edge + (at === 'split' ? gap : -gap) / 2
  return [
    { x: edge, y },
    { x, y },
    { x, y: corridorY },
  ]
}

/** Returns the box of an endpoint. An endpoint in a hidden column lies at the edge of the figure. */
function endpointBox(endpoint: JobMessageEndpoint, { layout, chips, replicas, tiles }: JobFigureShapes): PixelRect {
  const chipOf = (node: unknown) => chips.find(({ address }) => address === node)
  const atEdge = (x: number) => ({ x: clamp(x, 0, layout.space.width), y: layout.top, width: 0, height: 0 })
  if (endpoint.at === 'node') return chipOf(endpoint.address) ?? atEdge(0)
  if (endpoint.at === 'replica') {
    const replica = replicas.find(({ split, worker }) => split === endpoint.split && worker === endpoint.worker)
    return replica ?? chipOf(endpoint.worker) ?? atEdge(0)
  }
  const index = endpoint.at === 'partition' ? endpoint.map : endpoint.index
  const grid = endpoint.at === 'reduce' || endpoint.at === 'output' ? tiles?.reduces : tiles?.maps
  return findJobFigureBox(layout, endpoint.at, index) ?? grid?.boxOf(index) ?? atEdge(layout.columns[endpoint.at].x)
}
