import type { Address } from '../../../engine/kernel/role.ts'
import { type BezierCurve, type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import { boxAtJobColumnAndRow, type JobLayout } from './jobLayout.ts'
import type { JobMessageEndpoint, JobMessagePath } from './messageEndpoints.ts'
import type { NodeChipBox } from './nodeChips.ts'

/** The positions of the elements that messages travel between. */
export interface JobMessageEndpointPositions {
  readonly layout: JobLayout
  readonly chips: ReadonlyMap<Address, NodeChipBox>
  /** The row of a map task's output for one reducer. */
  readonly partition: (map: number, reducer: number) => PixelRect | undefined
  /** The boxes of the column headings. */
  readonly titles: readonly PixelRect[]
  /** The box of a replica, while the input is being written. */
  readonly replica: (split: number, worker: string) => PixelRect | undefined
  /** The box of a task's tile, if the job is drawn as tiles. */
  readonly tile: (kind: 'map' | 'reduce', index: number) => PixelRect | undefined
}

/** The gap between the tip of an arrow and its target. */
const ARROW_GAP_PX = 5
/**
 * A message from the row of nodes curves down beside its target box. This is how far to the side its control point
 * lies, in pixels before zoom.
 */
const SIDE_OFFSET_PX = 64
/**
 * A message from the row of nodes must cross the column headings. It does so this far beside its target box, where it
 * passes between two headings.
 */
const HEADING_OFFSET_PX = 6

/** Returns the curve of a message between its two endpoints. */
export function jobMessageCurve({ from, to }: JobMessagePath, anchors: JobMessageEndpointPositions): BezierCurve {
  if (from.at === 'node' && to.at === 'node') return curveBetweenNodes(from.address, to.address, anchors)
  if (from.at === 'node') return curveFromNode(from.address, to, anchors)
  if (to.at === 'node' || to.at === 'partition') return reversed(jobMessageCurve({ from: to, to: from }, anchors))
  const { layout } = anchors
  const [a, b] = [endpointBox(from, anchors), endpointBox(to, anchors)]
  if (from.at !== 'partition') return curveAcrossGap(a, b, layout)
  const end =
    layout.scale !== 'tiles' && to.at === 'reduce'
      ? shuffleLineEndAtReducer(b, from.map, layout.rows.length, layout.zoom)
      : { x: b.x, y: rectCenter(b).y }
  return shuffleCurve(a, end, layout.zoom)
}

function reversed({ from, control, control2, to }: BezierCurve): BezierCurve {
  return control2 === undefined
    ? { from: to, control, to: from }
    : { from: to, control: control2, control2: control, to: from }
}

/** Returns the box of an endpoint. Falls back to the top left corner of the columns if the endpoint is not drawn. */
function endpointBox(endpoint: JobMessageEndpoint, anchors: JobMessageEndpointPositions): PixelRect {
  const { layout } = anchors
  const fallback: PixelRect = { x: layout.margin, y: layout.top, width: 0, height: 0 }
  switch (endpoint.at) {
    case 'node':
      return anchors.chips.get(endpoint.address) ?? fallback
    case 'split':
    case 'map':
      return (
        boxAtJobColumnAndRow(layout, endpoint.at, endpoint.index) ?? anchors.tile('map', endpoint.index) ?? fallback
      )
    case 'replica':
      return anchors.replica(endpoint.split, endpoint.worker) ?? anchors.chips.get(endpoint.worker) ?? fallback
    case 'partition':
      return anchors.partition(endpoint.map, endpoint.reducer) ?? anchors.tile('map', endpoint.map) ?? fallback
    case 'reduce':
    case 'output':
      return (
        boxAtJobColumnAndRow(layout, endpoint.at, endpoint.index) ?? anchors.tile('reduce', endpoint.index) ?? fallback
      )
    case 'backup':
      return layout.backup
  }
}

/**
 * Returns the curve between two nodes. It is straight between neighbors, and otherwise passes under the nodes in
 * between.
 */
function curveBetweenNodes(from: Address, to: Address, { chips, layout }: JobMessageEndpointPositions): BezierCurve {
  const [a, b] = [chips.get(from), chips.get(to)]
  if (a === undefined || b === undefined) return straight({ x: 0, y: 0 }, { x: 0, y: 0 })
  const right = b.x > a.x
  const passed = [...chips.values()].some(
    (chip) => chip !== a && chip !== b && chip.x > Math.min(a.x, b.x) && chip.x < Math.max(a.x, b.x),
  )
  if (!passed && a !== b && a.y === b.y) {
    const start = { x: right ? a.x + a.width : a.x, y: rectCenter(a).y }
    const end = { x: right ? b.x - ARROW_GAP_PX : b.x + b.width + ARROW_GAP_PX, y: rectCenter(b).y }
    return straight(start, end)
  }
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
  return { from, control: { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, to }
}

/**
 * Returns a curve from a node, down a gap between the columns, to the side of a box near its top. It enters a reducer
 * from the left.
 */
function curveFromNode(
  address: Address,
  endpoint: JobMessageEndpoint,
  anchors: JobMessageEndpointPositions,
): BezierCurve {
  const { layout, chips } = anchors
  const chip = chips.get(address)
  const box = endpointBox(endpoint, anchors)
  const start = chip === undefined ? { x: layout.margin, y: 0 } : { x: rectCenter(chip).x, y: chip.y + chip.height }
  if (endpoint.at === 'node' || layout.scale === 'tiles') {
    const end = { x: rectCenter(box).x, y: box.y - ARROW_GAP_PX }
    return { from: start, control: { x: end.x, y: layout.corridorY }, to: end }
  }
  // A replica needs two adjustments. The curve ends higher, to avoid the arrow at the replica's mid-height. It also
  // passes farther to the side, because the column heading is wider than the replica.
  const isReplica = endpoint.at === 'replica'
  const y = box.y + Math.min(box.height / (isReplica ? 4 : 2), 32 * layout.zoom)
  const fromLeft = (endpoint.at === 'reduce' || endpoint.at === 'backup') && layout.part !== 'output'
  // The curve comes down this far beside the box, so that the message's label does not cover the box.
  const aside = SIDE_OFFSET_PX * layout.zoom
  const gap = fromLeft ? box.x - aside : box.x + box.width + aside
  const end = { x: fromLeft ? box.x - ARROW_GAP_PX : box.x + box.width + ARROW_GAP_PX, y }
  const ys = [start.y, layout.corridorY + 4, layout.corridorY, end.y] as const
  const edge = fromLeft ? box.x : box.x + box.width
  const between = edge + (fromLeft ? -1 : isReplica ? 2 : 1) * HEADING_OFFSET_PX * layout.zoom
  const x = firstControlX(between, layout.titleY - 5 * layout.zoom, [start.x, gap, end.x], ys)
  const { margin, size } = layout
  return {
    from: start,
    control: { x: Math.min(size.width - margin, Math.max(margin, x)), y: ys[1] },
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
  const s = 1 - low
  return (x - s ** 3 * start - 3 * s * low ** 2 * control2 - low ** 3 * end) / (3 * s ** 2 * low)
}

function cubic(t: number, a: number, b: number, c: number, d: number): number {
  const s = 1 - t
  return s ** 3 * a + 3 * s ** 2 * t * b + 3 * s * t ** 2 * c + t ** 3 * d
}

/** Returns a straight line across the gap between two neighboring boxes in a row. */
function curveAcrossGap(a: PixelRect, b: PixelRect, layout: JobLayout): BezierCurve {
  const right = b.x > a.x
  const low = Math.min(a.y + a.height, b.y + b.height) - Math.min(20 * layout.zoom, a.height / 2)
  const sameRow = Math.abs(rectCenter(a).y - rectCenter(b).y) < 2
  const y = (box: PixelRect) => (sameRow && a.height > 40 ? low : rectCenter(box).y)
  return straight(
    { x: right ? a.x + a.width : a.x, y: y(a) },
    { x: right ? b.x - ARROW_GAP_PX : b.x + b.width + ARROW_GAP_PX, y: y(b) },
  )
}

/** Returns the curve from a partition to its reducer. The curve is horizontal at both ends. */
export function shuffleCurve(from: PixelRect, to: Point, zoom: number): BezierCurve {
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
