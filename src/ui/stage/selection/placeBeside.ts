import { range, sort, sum } from 'd3-array'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import {
  clamp,
  distance,
  interpolatePoints,
  overlapArea,
  type PixelRect,
  type Point,
  padRect,
  rectCenter,
  rectCenteredAt,
  rectsOverlap,
} from '../../../scene/graphics/geometry.ts'

/** A part of a figure that should stay visible. Its weight is the cost of covering one square pixel. */
export interface WeightedObstacle extends PixelRect {
  readonly weight: number
}

const ANCHOR_GAP = 12
const OBSTACLE_GAP = 4
/** The line to the anchor counts as a strip of this width, because it spoils the whole word that it crosses. */
const LEADER_WIDTH = 20
const ANCHOR_WEIGHT = 40
/** The costs of one pixel between the box and its anchor, and of one pixel of misalignment. */
const [GAP_COST, MISALIGNMENT_COST] = [24, 4]
/** At this gap, a pixel costs twice as much, because the user may overlook distant buttons. */
const FAR_GAP = 250
/** The distances that the search tries in each direction, in pixels. They are finer near the anchor. */
const OFFSETS = range(14).map((i) => 10 * i + 2 * i ** 2)

export interface Placement {
  readonly box: PixelRect
  /** Grows with the covered part of the figure and with the distance from the anchor. */
  readonly cost: number
}

/** Returns the position within `bounds` at which a box is close to its anchor and covers the least of the figure. */
export function placeBeside(
  anchor: PixelRect,
  { width, height }: Size,
  bounds: PixelRect,
  obstacles: readonly WeightedObstacle[],
): Placement {
  const listPositions = (axis: 'x' | 'y', side: 'width' | 'height', length: number) => {
    const after = anchor[axis] + anchor[side] + ANCHOR_GAP
    const before = anchor[axis] - ANCHOR_GAP - length
    const middle = (after + before) / 2
    const positions = OFFSETS.flatMap((by) => [after + by, before - by, middle + by, middle - by])
    return new Set(positions.map((at) => Math.round(clamp(at, bounds[axis], bounds[axis] + bounds[side] - length))))
  }
  const avoided = [...obstacles, { ...padRect(anchor, OBSTACLE_GAP), weight: ANCHOR_WEIGHT }]
  const candidates = [...listPositions('y', 'height', height)].flatMap((y) => {
    const row = padRect({ ...bounds, y, height }, OBSTACLE_GAP)
    const inRow = avoided.filter((obstacle) => rectsOverlap(obstacle, row))
    return [...listPositions('x', 'width', width)].map((x) => {
      const box = { x, y, width, height }
      const padded = padRect(box, OBSTACLE_GAP)
      const covered = sum(inRow, (obstacle) => obstacle.weight * overlapArea(padded, obstacle))
      const gap = measureGap(box, anchor)
      const away = GAP_COST * gap * (1 + gap / FAR_GAP) + MISALIGNMENT_COST * measureMisalignment(box, anchor)
      return { box, cost: covered + away }
    })
  })
  let best: Placement = { box: anchor, cost: Infinity }
  // The line is slow to measure and only adds to the cost, so the search ends early.
  for (const { box, cost } of sort(candidates, (candidate) => candidate.cost)) {
    if (cost >= best.cost) break
    const total = cost + measureLeaderCost(box, anchor, obstacles)
    if (total < best.cost) best = { box, cost: total }
  }
  return best
}

/** The line from a box to its anchor would strike through a label between them. */
function measureLeaderCost(box: PixelRect, anchor: PixelRect, obstacles: readonly WeightedObstacle[]): number {
  const { from, to } = findLeaderLine(box, anchor)
  const length = distance(from, to)
  return sum(range(ANCHOR_GAP, length, LEADER_WIDTH), (along) => {
    const piece = rectCenteredAt(interpolatePoints(to, from, along / length), LEADER_WIDTH)
    return sum(obstacles, (obstacle) => obstacle.weight * overlapArea(piece, obstacle))
  })
}

/** Whether a box is so close to its anchor that it cannot seem to belong to anything else. */
export const isBeside = (box: PixelRect, anchor: PixelRect): boolean => measureGap(box, anchor) <= 2 * ANCHOR_GAP

/** Returns a shortest line from a box to its anchor, as close to the anchor's center as possible. */
export function findLeaderLine(box: PixelRect, anchor: PixelRect): { from: Point; to: Point } {
  const from = findNearestPoint(box, rectCenter(anchor))
  return { from, to: findNearestPoint(anchor, from) }
}

const findNearestPoint = ({ x, y, width, height }: PixelRect, point: Point): Point => ({
  x: clamp(point.x, x, x + width),
  y: clamp(point.y, y, y + height),
})

function measureGap(a: PixelRect, b: PixelRect): number {
  const x = Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width)
  const y = Math.max(0, a.y - b.y - b.height, b.y - a.y - a.height)
  return Math.max(ANCHOR_GAP, Math.hypot(x, y))
}

/** Zero if the two centers are in one row. A box above or below its anchor is the second choice. */
function measureMisalignment(a: PixelRect, b: PixelRect): number {
  const [from, to] = [rectCenter(a), rectCenter(b)]
  return Math.min(Math.abs(from.y - to.y), Math.abs(from.x - to.x) + ANCHOR_GAP)
}
