import { least, range, sum } from 'd3-array'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import {
  clamp,
  overlapArea,
  type PixelRect,
  padRect,
  rectCenter,
  rectsOverlap,
} from '../../../scene/graphics/geometry.ts'

/** A part of a figure that should stay visible. Its weight is the cost of covering one square pixel. */
export interface WeightedObstacle extends PixelRect {
  readonly weight: number
}

const ANCHOR_GAP = 12
const OBSTACLE_GAP = 4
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
  return least(candidates, ({ cost }) => cost) as Placement
}

/** Whether a box is so close to its anchor that it cannot seem to belong to anything else. */
export const isBeside = (box: PixelRect, anchor: PixelRect): boolean => measureGap(box, anchor) <= 2 * ANCHOR_GAP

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
