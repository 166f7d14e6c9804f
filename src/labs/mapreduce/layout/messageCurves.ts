import type { Address } from '../../../engine/kernel/role.ts'
import {
  type BezierCurve,
  clamp,
  interpolatePoints,
  ORIGIN_POINT,
  type PixelRect,
  type Point,
  rectCenter,
} from '../../../scene/graphics/geometry.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { JobColumnHeading } from './columnHeadings.ts'
import { findJobFigureBox, type JobLayout } from './jobLayout.ts'
import type { JobMessageEndpoint, JobMessageSourceAndTarget } from './messageEndpoints.ts'
import type { MapReduceNodeChip } from './nodeChips.ts'
import { findPartitionRowBox } from './partitionRows.ts'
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
  /** Undefined if the tasks are drawn as boxes. */
  readonly tiles: MapAndReduceTiles | undefined
}

/** The gap between the tip of an arrow and its target. */
const ARROW_GAP_PX = 5
/**
 * The horizontal distance between a target box and the control point of a message curve that comes down from the row of
 * nodes, in pixels before zoom.
 */
const SIDE_OFFSET_PX = 64
/**
 * The horizontal distance from a target box at which a message curve crosses the row of column headings. At this
 * distance, the curve passes between two headings.
 */
const HEADING_OFFSET_PX = 6

/** Returns the curve of a message between its two endpoints. */
export function curveOfJobMessage({ from, to }: JobMessageSourceAndTarget, anchors: JobFigureShapes): BezierCurve {
  if (from.at === 'node' && to.at === 'node') return curveBetweenNodes(from.address, to.address, anchors)
  if (from.at === 'node') return curveFromNode(from.address, to, anchors)
  if (to.at === 'node' || to.at === 'partition') return reversed(curveOfJobMessage({ from: to, to: from }, anchors))
  const { layout } = anchors
  const [a, b] = [endpointBox(from, anchors), endpointBox(to, anchors)]
  if (from.at !== 'partition') return curveAcrossGap(a, b, layout)
  const end =
    layout.scale !== 'tiles' && to.at === 'reduce'
      ? shuffleLineEndAtReducer(b, from.map, layout.rows.length, layout.zoom)
      : { x: b.x, y: rectCenter(b).y }
  return curveFromPartitionToReducer(a, end, layout.zoom)
}

function reversed({ from, control, control2, to }: BezierCurve): BezierCurve {
  return control2 === undefined
    ? { from: to, control, to: from }
    : { from: to, control: control2, control2: control, to: from }
}

const findChip = ({ chips }: JobFigureShapes, node: Address) => chips.find(({ address }) => address === node)

/** Returns the box of an endpoint. Falls back to the top left corner of the columns if the endpoint is not drawn. */
const endpointBox = (endpoint: JobMessageEndpoint, shapes: JobFigureShapes): PixelRect =>
  findEndpointBox(endpoint, shapes) ?? { x: shapes.layout.margin, y: shapes.layout.top, width: 0, height: 0 }

function findEndpointBox(endpoint: JobMessageEndpoint, shapes: JobFigureShapes): PixelRect | undefined {
  const { layout, viewModel, replicas, tiles } = shapes
  switch (endpoint.at) {
    case 'node':
      return findChip(shapes, endpoint.address)
    case 'replica':
      return (
        replicas.find(({ split, worker }) => split === endpoint.split && worker === endpoint.worker) ??
        findChip(shapes, endpoint.worker)
      )
    case 'partition':
      return (
        findPartitionRowBox(viewModel.maps[endpoint.map], endpoint.reducer, layout) ?? tiles?.maps.boxOf(endpoint.map)
      )
    case 'backup':
      return layout.backup
    default: {
      const grid = endpoint.at === 'split' || endpoint.at === 'map' ? tiles?.maps : tiles?.reduces
      return findJobFigureBox(layout, endpoint.at, endpoint.index) ?? grid?.boxOf(endpoint.index)
    }
  }
}

/**
 * Returns the curve between two nodes. It is straight between neighbors, and otherwise passes under the nodes in
 * between.
 */
function curveBetweenNodes(from: Address, to: Address, shapes: JobFigureShapes): BezierCurve {
  const { chips, layout } = shapes
  const [a, b] = [findChip(shapes, from), findChip(shapes, to)]
  if (a === undefined || b === undefined) return straight(ORIGIN_POINT, ORIGIN_POINT)
  const passesChip = chips.some(({ x }) => x > Math.min(a.x, b.x) && x < Math.max(a.x, b.x))
  if (!passesChip && a !== b && a.y === b.y) return lineBetweenSides(a, b, (box) => rectCenter(box).y)
  const [start, end] = [rectCenter(a), rectCenter(b)]
  // A message from a node to itself leaves on one side and returns on the other.
  const aside = a === b ? a.width / 4 : 0
  // Choose the control points so that the curve's midpoint, where the message's label is drawn, lies at `corridorY`.
  // The midpoint of this cubic curve is 75% as deep as its control points.
  const stripEnd = Math.max(a.y + a.height, b.y + b.height)
  const deep = stripEnd + (layout.corridorY - stripEnd) / 0.75
  return {
    from: { x: start.x - aside, y: a.y + a.height },
    control: { x: start.x + (end.x - start.x) * 0.25 - aside, y: deep },
    control2: { x: start.x + (end.x - start.x) * 0.75 + aside, y: deep },
    to: { x: end.x + aside, y: b.y + b.height + ARROW_GAP_PX },
  }
}

function straight(from: Point, to: Point): BezierCurve {
  return { from, control: interpolatePoints(from, to, 0.5), to }
}

/** Returns a straight line between the facing sides of two boxes. `yOf` gives the height at which it meets a box. */
function lineBetweenSides(a: PixelRect, b: PixelRect, yOf: (box: PixelRect) => number): BezierCurve {
  const [startX, endX] = b.x > a.x ? [a.x + a.width, b.x - ARROW_GAP_PX] : [a.x, b.x + b.width + ARROW_GAP_PX]
  return straight({ x: startX, y: yOf(a) }, { x: endX, y: yOf(b) })
}

/**
 * Returns a curve from a node, down a gap between the columns, to the side of a box near its top. It enters a reducer
 * from the left.
 */
function curveFromNode(address: Address, endpoint: JobMessageEndpoint, anchors: JobFigureShapes): BezierCurve {
  const { layout } = anchors
  const { margin, size, zoom, corridorY } = layout
  const chip = findChip(anchors, address)
  const box = endpointBox(endpoint, anchors)
  const start = chip === undefined ? { x: margin, y: 0 } : { x: rectCenter(chip).x, y: chip.y + chip.height }
  if (layout.scale === 'tiles') {
    const end = { x: rectCenter(box).x, y: box.y - ARROW_GAP_PX }
    return { from: start, control: { x: end.x, y: corridorY }, to: end }
  }
  // A replica needs two adjustments. The curve ends higher, to avoid the arrow at the replica's mid-height. It also
  // passes farther to the side, because the column heading is wider than the replica.
  const isReplica = endpoint.at === 'replica'
  const y = box.y + Math.min(box.height / (isReplica ? 4 : 2), 32 * zoom)
  const fromLeft = (endpoint.at === 'reduce' || endpoint.at === 'backup') && layout.part !== 'output'
  const beside = (distance: number) => (fromLeft ? box.x - distance : box.x + box.width + distance)
  // The curve comes down at some distance from the box, so that the message's label does not cover the box.
  const gap = beside(SIDE_OFFSET_PX * zoom)
  const end = { x: beside(ARROW_GAP_PX), y }
  const ys = [start.y, corridorY + 4, corridorY, end.y] as const
  const between = beside((isReplica ? 2 : 1) * HEADING_OFFSET_PX * zoom)
  const x = firstControlX(between, layout.titleY - 5 * zoom, [start.x, gap, end.x], ys)
  return {
    from: start,
    control: { x: clamp(x, margin, size.width - margin), y: ys[1] },
    control2: { x: gap, y: ys[2] },
    to: end,
  }
}

/**
 * Returns the x coordinate of the first control point for a cubic curve that crosses the row of headings at `x`.
 *
 * @param y the y coordinate of that row.
 * @param xs the x coordinates of the start, the second control point and the end.
 * @param ys the y coordinates of all four points.
 */
function firstControlX(
  x: number,
  y: number,
  [start, control2, end]: readonly [number, number, number],
  ys: readonly [number, number, number, number],
): number {
  let [low, high] = [0, 1]
  for (let i = 0; i < 20; i++) {
    const t = (low + high) / 2
    if (cubic(t, ...ys) < y) low = t
    else high = t
  }
  return (x - cubic(low, start, 0, control2, end)) / cubic(low, 0, 1, 0, 0)
}

/** Returns one coordinate of a cubic Bézier curve at `t`, given that coordinate of its four points. */
function cubic(t: number, a: number, b: number, c: number, d: number): number {
  const s = 1 - t
  return s ** 3 * a + 3 * s ** 2 * t * b + 3 * s * t ** 2 * c + t ** 3 * d
}

/** Returns a straight line across the gap between two neighboring boxes in a row. */
function curveAcrossGap(a: PixelRect, b: PixelRect, layout: JobLayout): BezierCurve {
  const low = Math.min(a.y + a.height, b.y + b.height) - Math.min(20 * layout.zoom, a.height / 2)
  const sameRow = Math.abs(rectCenter(a).y - rectCenter(b).y) < 2
  return lineBetweenSides(a, b, (box) => (sameRow && a.height > 40 ? low : rectCenter(box).y))
}

/** Returns the curve from a partition to its reducer. The curve is horizontal at both ends. */
export function curveFromPartitionToReducer(from: PixelRect, to: Point, zoom: number): BezierCurve {
  const start = { x: from.x + from.width, y: rectCenter(from).y }
  const reach = (to.x - start.x) * 0.5
  return {
    from: start,
    control: { x: start.x + reach, y: start.y },
    control2: { x: to.x - reach, y: to.y },
    to: { x: to.x - ARROW_GAP_PX * zoom, y: to.y },
  }
}

/**
 * Returns the point on a reducer's left edge where a map task's data arrives. The points lie below the title, in the
 * order of the map tasks.
 */
export function shuffleLineEndAtReducer(box: PixelRect, map: number, maps: number, zoom: number): Point {
  const above = Math.min(30 * zoom, box.height * 0.3)
  const availableHeight = box.height - above - Math.min(14 * zoom, box.height * 0.15)
  return { x: box.x, y: box.y + above + availableHeight * ((map + 0.5) / maps) }
}
