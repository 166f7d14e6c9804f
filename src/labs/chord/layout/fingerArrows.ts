import type { World } from '../../../engine/kernel/world.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  isRectFree,
  type PixelRect,
  type Point,
  rectAround,
} from '../../../scene/graphics/geometry.ts'
import { KEY_RANGE_BAND_WIDTH, type RingLayout } from '../../dht/ring/ringGeometry.ts'
import { fingerCurve } from '../../dht/ring/ringPointers.ts'
import {
  buildFingerRows,
  findReplacedFingerTargets,
  formatFingerIndexRange,
  groupFingersByTarget,
} from '../model/fingerRows.ts'
import { candidateFingerLabelPositions, rectsAlongCurve } from './fingerLabelPositions.ts'
import { createRingNodeRadiusLookup, type RingNodeShape } from './nodeShapes.ts'

/** An arrow across the ring from a node to the target of one or more of its fingers. */
export interface FingerArrow {
  readonly from: DhtId
  readonly to: DhtId
  /** Empty if there is no space for a label. */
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

/** The width of the square that stands for a node, in radii. A full square would waste the space at its corners. */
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
  world: World<ChordState>,
  focus: DisplayedStepDetails,
  layout: RingLayout,
  id: DhtId,
  nodes: readonly RingNodeShape[],
  firstFinger: number,
): FingerArrow[] {
  const state = world.state(id)
  if (state === undefined || world.status(id) !== 'up') return []
  const radius = createRingNodeRadiusLookup(nodes)
  const taken = nodes.map((node) => rectAround(node.at, NODE_OBSTACLE_WIDTH * node.radius))
  const rows = buildFingerRows(id, state, focus, Math.log2(layout.size))
  const replaced = findReplacedFingerTargets(rows)
    .filter((to) => to !== id)
    .map((to): FingerArrow => {
      const curve = fingerCurve(layout, id, to, radius(id), radius(to))
      return { from: id, to, label: '', labelAt: curve.from, curve, tone: 'old' }
    })
  const groups = groupFingersByTarget(rows)
    .filter(({ to }) => to !== id)
    .map((group) => ({ ...group, curve: fingerCurve(layout, id, group.to, radius(id), radius(group.to)) }))
  const current = groups.map((group): FingerArrow => {
    const { to, curve, first, last } = group
    const arrow = { from: id, to, curve, tone: group.changed ? 'new' : 'plain' } as const
    // With machine letters and identifiers on the ring, finger labels would be too much text. The inspector lists the
    // fingers.
    if (layout.lettered) return { ...arrow, label: '', labelAt: curve.from }
    const otherArrows = groups.flatMap((other) => (other === group ? [] : rectsAlongCurve(other.curve, layout.zoom)))
    const fullLabel = formatFingerIndexRange(group, firstFinger)
    // A label on another arrow would seem to name that arrow, so a shorter label is the better choice.
    const shortLabel = first === last ? `${first + firstFinger}` : `${first + firstFinger}–${last + firstFinger}`
    const choices = [
      { label: fullLabel, avoided: otherArrows, mayCoverRing: false },
      { label: shortLabel, avoided: otherArrows, mayCoverRing: true },
      { label: fullLabel, avoided: [], mayCoverRing: true },
    ]
    for (const { label, avoided, mayCoverRing } of choices) {
      const width = fingerLabelWidth(label, layout.zoom)
      const labelAt = placeLabel(curve, width, layout, [...taken, ...avoided], mayCoverRing)
      if (labelAt === undefined) continue
      taken.push(rectAround(labelAt, width, FINGER_LABEL_SIZE.height * layout.zoom))
      return { ...arrow, label, labelAt }
    }
    return { ...arrow, label: '', labelAt: curve.from }
  })
  return [...replaced, ...current]
}

/** Returns a position at or near the middle of the curve where the label covers no node and no other label. */
function placeLabel(
  curve: BezierCurve,
  width: number,
  { centre, radius, zoom }: RingLayout,
  taken: readonly PixelRect[],
  mayCoverRing: boolean,
): Point | undefined {
  const height = FINGER_LABEL_SIZE.height * zoom
  const isClearOfBand = ({ x, y }: Point) =>
    Math.hypot(Math.abs(x - centre.x) + width / 2, Math.abs(y - centre.y) + height / 2) <
    radius - (KEY_RANGE_BAND_WIDTH / 2) * zoom
  const free = candidateFingerLabelPositions(curve, width, height).filter((at) =>
    isRectFree(rectAround(at, width, height), taken),
  )
  return mayCoverRing ? free[0] : free.find(isClearOfBand)
}

/** Returns the rectangles of the fingers' labels. */
export function fingerLabelRects(fingers: readonly FingerArrow[], zoom: number): PixelRect[] {
  return fingers
    .filter(({ label }) => label !== '')
    .map(({ label, labelAt }) => rectAround(labelAt, fingerLabelWidth(label, zoom), FINGER_LABEL_SIZE.height * zoom))
}
