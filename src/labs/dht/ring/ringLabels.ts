import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import {
  clockwiseAngle,
  RING_MACHINE_LABEL_SPACING,
  type RingLayout,
  ringPointAtId,
  unitVectorTowardRingId,
} from './ringGeometry.ts'

/** The sizes of a node's identifier label, in pixels before zoom. `gap` is the space between label and node. */
const LABEL = { fontSize: 15, height: 17, gap: 6 } as const

/** Returns the width of an identifier label in pixels. */
function ringLabelWidth(id: number, zoom: number): number {
  return estimateTextWidth(String(id), LABEL.fontSize * zoom)
}

/**
 * Returns the label position for a node of radius `r`: outside the ring, and far enough that the label does not touch
 * the node.
 */
export function ringLabelPosition(layout: RingLayout, id: number, r: number): Point {
  const { zoom, lettered } = layout
  const { x, y } = unitVectorTowardRingId(layout, id)
  if (lettered) r = RING_MACHINE_LABEL_SPACING.space * zoom
  const reach = (Math.abs(x) * ringLabelWidth(id, zoom)) / 2 + (Math.abs(y) * LABEL.height * zoom) / 2
  return ringPointAtId(layout, id, Math.max(30 * zoom, r + LABEL.gap * zoom + reach))
}

/** A node's identifier, written beside the node and centered on `at`. */
export interface RingNodeLabel {
  readonly id: number
  readonly at: Point
}

/** Whether two identifier labels would overlap. */
export function ringLabelsOverlap(a: RingNodeLabel, b: RingNodeLabel, zoom: number): boolean {
  return (
    Math.abs(a.at.x - b.at.x) < (ringLabelWidth(a.id, zoom) + ringLabelWidth(b.id, zoom)) / 2 + LABEL.gap * zoom &&
    Math.abs(a.at.y - b.at.y) < LABEL.height * zoom
  )
}

/**
 * Chooses the nodes that get an identifier label. Going clockwise from 0, a node gets a label if it does not overlap
 * the previous label. Labels do not change during panning, because the choice ignores which nodes are visible.
 *
 * @param sorted the node identifiers in ascending order.
 *
 * @returns a function that tells whether the node at an index of `sorted` gets a label.
 */
export function selectNodesToLabelOnRing(layout: RingLayout, sorted: readonly number[]): (index: number) => boolean {
  const { radius, zoom } = layout
  const kept = new Uint8Array(sorted.length)
  let last: number | undefined
  for (const [i, id] of sorted.entries()) {
    if (last === undefined || clockwiseAngle(layout, last, id) * radius >= labelArcLength(layout, id)) {
      kept[i] = 1
      last = id
    }
  }
  // Drop the last label if it overlaps the first label at the top of the ring.
  const [first] = sorted
  if (first !== undefined && last !== undefined && last !== first) {
    if (clockwiseAngle(layout, last, first) * radius < ringLabelWidth(last, zoom) + LABEL.gap * zoom)
      kept[sorted.lastIndexOf(last)] = 0
  }
  return (index) => kept[index] === 1
}

/**
 * Returns the arc length that a label needs: its width at the top and bottom of the ring, and its height at the sides.
 */
function labelArcLength(layout: RingLayout, id: number): number {
  const { zoom } = layout
  const { x, y } = unitVectorTowardRingId(layout, id)
  const wide = (ringLabelWidth(id, zoom) + LABEL.gap * zoom) / Math.max(Math.abs(y), 1e-6)
  const high = ((LABEL.height + 2) * zoom) / Math.max(Math.abs(x), 1e-6)
  return Math.min(wide, high)
}
