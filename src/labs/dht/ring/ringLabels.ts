import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { clockwiseAngle, ringPointAtId, unitVectorTowardRingId } from '../../../scene/graphics/ringGeometry.ts'
import type { SizedRingLayout } from './ringSizes.ts'
import { RING_MACHINE_LABEL_SPACING } from './ringSizes.ts'

/** The space between a label and its node, and between two labels. */
const LABEL_GAP = 6

export const measureRingNodeLabel = ({ sizes, notation }: SizedRingLayout, id: number): Size => ({
  width: estimateTextWidth(notation?.formatNode(id) ?? String(id), sizes.nodeLabel),
  height: sizes.nodeLabel + 2,
})

/** A node's identifier, written beside the node. The rectangle includes the gap to other labels. */
export interface RingNodeLabel extends PixelRect {
  readonly id: number
}

/** Lays out the label of a node of radius `r`: outside the ring, and far enough that it does not touch the node. */
export function layOutRingNodeLabel(layout: SizedRingLayout, id: number, r: number): RingNodeLabel {
  const { x, y } = unitVectorTowardRingId(layout, id)
  const { width, height } = measureRingNodeLabel(layout, id)
  const reach = (Math.abs(x) * width + Math.abs(y) * height) / 2
  const offset = (layout.lettered ? RING_MACHINE_LABEL_SPACING.space : r) + LABEL_GAP + reach
  return { id, ...rectCenteredAt(ringPointAtId(layout, id, Math.max(30, offset)), width + LABEL_GAP, height) }
}

/**
 * Chooses the nodes that get an identifier label. Going clockwise from 0, a node gets a label if it does not overlap
 * the previous label. Labels do not change during panning, because the choice ignores which nodes are visible.
 *
 * @param sorted the node identifiers in ascending order.
 *
 * @returns a function that tells whether the node at an index of `sorted` gets a label.
 */
export function selectNodesToLabelOnRing(
  layout: SizedRingLayout,
  sorted: readonly number[],
): (index: number) => boolean {
  const { radius } = layout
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
    if (clockwiseAngle(layout, last, first) * radius < measureRingNodeLabel(layout, last).width + LABEL_GAP)
      kept[sorted.lastIndexOf(last)] = 0
  }
  return (index) => kept[index] === 1
}

/**
 * Returns the arc length that a label needs: its width at the top and bottom of the ring, and its height at the sides.
 */
function labelArcLength(layout: SizedRingLayout, id: number): number {
  const { x, y } = unitVectorTowardRingId(layout, id)
  const { width, height } = measureRingNodeLabel(layout, id)
  return Math.min((width + LABEL_GAP) / Math.abs(y), (height + 2) / Math.abs(x))
}
