import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  isRectClearOfObstacles,
  type PixelRect,
  type Point,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { KEY_RANGE_BAND_WIDTH, type RingLayout } from '../../dht/ring/ringGeometry.ts'
import { fingerArrowCurve } from '../../dht/ring/ringPointers.ts'
import {
  buildFingerRows,
  findFormerFingerTargets,
  formatFingerArrowLabel,
  getFirstFingerNumber,
  groupFingersByTarget,
} from '../model/fingerRows.ts'
import { candidateFingerLabelPositions, rectsAlongCurve } from './fingerLabelPositions.ts'
import type { RingWithPositionedNodes } from './nodeShapes.ts'

/** An arrow across the ring from a node to the target of one or more of its fingers. */
export interface FingerArrow {
  readonly from: DhtId
  readonly to: DhtId
  /** The finger numbers, such as "i = 0 to 4". Empty if there is no space for a label. */
  readonly label: string
  readonly labelAt: Point
  readonly curve: BezierCurve
  /**
   * `old` marks an arrow that is disappearing: after this step, no finger points to its target. An old arrow has no
   * label.
   */
  readonly tone: 'plain' | 'new' | 'old'
}

/** The label's height, font size and padding, in pixels before zoom. */
export const FINGER_LABEL_SIZE = { height: 20, fontSize: 14, padding: 8 } as const

/**
 * A label must not overlap a square that is centered on each node. This is the square's width, in node radii. It is
 * less than the node's diameter of 2, because the circle does not fill the corners of a square that wide.
 */
const NODE_OBSTACLE_WIDTH = 1.7

/** Returns the width of a finger's label in pixels. */
export function fingerLabelWidth(label: string, zoom: number): number {
  return (estimateTextWidth(label, FINGER_LABEL_SIZE.fontSize) + FINGER_LABEL_SIZE.padding) * zoom
}

/**
 * Lays out the fingers of one node. Fingers with the same target share one arrow, and a finger to the node itself has
 * no arrow.
 */
export function layOutFingerArrows(
  { frame, focus, layout, nodes, radiusOf }: RingWithPositionedNodes,
  id: DhtId,
): FingerArrow[] {
  const state = frame.state(id)
  if (state === undefined || frame.status(id) !== 'up') return []
  const firstFinger = getFirstFingerNumber(frame)
  const unlabeledArrowTo = (to: DhtId, tone: FingerArrow['tone']): FingerArrow => {
    const curve = fingerArrowCurve(layout, id, to, radiusOf(id), radiusOf(to))
    return { from: id, to, label: '', labelAt: curve.from, curve, tone }
  }
  const taken = nodes.map((node) => rectCenteredAt(node.at, NODE_OBSTACLE_WIDTH * node.radius))
  const rows = buildFingerRows(id, state, focus, Math.log2(layout.size))
  const replaced = findFormerFingerTargets(rows)
    .filter((to) => to !== id)
    .map((to) => unlabeledArrowTo(to, 'old'))
  const groups = groupFingersByTarget(rows)
    .filter(({ to }) => to !== id)
    .map((group) => ({ ...group, arrow: unlabeledArrowTo(group.to, group.changed ? 'new' : 'plain') }))
  const current = groups.map((group): FingerArrow => {
    const { arrow, first, last } = group
    // A ring with virtual nodes already labels each node with its machine's letter, so finger labels would clutter it.
    // The user can read the fingers in the inspector instead.
    if (layout.lettered) return arrow
    const otherArrows = groups.flatMap((other) =>
      other === group ? [] : rectsAlongCurve(other.arrow.curve, layout.zoom),
    )
    const fullLabel = formatFingerArrowLabel(group, firstFinger)
    // A label that overlaps another arrow would seem to belong to that arrow. So try a shorter label first, and accept
    // an overlap only as a last resort.
    const shortLabel = first === last ? `${first + firstFinger}` : `${first + firstFinger}–${last + firstFinger}`
    const choices = [
      { label: fullLabel, avoided: otherArrows, mayCoverRing: false },
      { label: shortLabel, avoided: otherArrows, mayCoverRing: true },
      { label: fullLabel, avoided: [], mayCoverRing: true },
    ]
    for (const { label, avoided, mayCoverRing } of choices) {
      const labelAt = placeLabel(arrow.curve, label, layout, [...taken, ...avoided], mayCoverRing)
      if (labelAt === undefined) continue
      taken.push(fingerLabelRect(label, labelAt, layout.zoom))
      return { ...arrow, label, labelAt }
    }
    return arrow
  })
  return [...replaced, ...current]
}

/** Returns a position at or near the middle of the curve where the label covers no node and no other label. */
function placeLabel(
  curve: BezierCurve,
  label: string,
  { centre, radius, zoom }: RingLayout,
  taken: readonly PixelRect[],
  mayCoverRing: boolean,
): Point | undefined {
  const { width, height } = fingerLabelRect(label, centre, zoom)
  const isClearOfBand = ({ x, y }: Point) =>
    Math.hypot(Math.abs(x - centre.x) + width / 2, Math.abs(y - centre.y) + height / 2) <
    radius - (KEY_RANGE_BAND_WIDTH / 2) * zoom
  const free = candidateFingerLabelPositions(curve, width, height).filter((at) =>
    isRectClearOfObstacles(rectCenteredAt(at, width, height), taken),
  )
  return mayCoverRing ? free[0] : free.find(isClearOfBand)
}

export const isFingerArrowLabeled = ({ label }: FingerArrow): boolean => label !== ''

/** Returns the rectangle of a finger's label that is centered on `at`. */
export const fingerLabelRect = (label: string, at: Point, zoom: number): PixelRect =>
  rectCenteredAt(at, fingerLabelWidth(label, zoom), FINGER_LABEL_SIZE.height * zoom)

export const fingerLabelRects = (fingers: readonly FingerArrow[], zoom: number): PixelRect[] =>
  fingers.filter(isFingerArrowLabeled).map(({ label, labelAt }) => fingerLabelRect(label, labelAt, zoom))
