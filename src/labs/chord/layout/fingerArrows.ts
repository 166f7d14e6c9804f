import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type BezierCurve, distance } from '../../../scene/graphics/geometry.ts'
import { ringPointAtId } from '../../dht/ring/ringGeometry.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { fingerArrowCurve } from '../../dht/ring/ringPointers.ts'
import {
  buildFingerRows,
  type FingerIndexRange,
  findFormerFingerTargets,
  formatFingerNumberRange,
  getFirstFingerNumber,
  groupFingersByTarget,
} from '../model/fingerRows.ts'
import type { RingWithPositionedNodes } from './nodeShapes.ts'

/** An arrow across the ring from a node to the target of one or more of its fingers. */
export interface FingerArrow {
  readonly from: DhtId
  readonly to: DhtId
  /** The fingers that share the arrow. Undefined for an old arrow. */
  readonly range: FingerIndexRange | undefined
  /** The finger numbers, such as "fingers 0 to 4". Empty for an old arrow. */
  readonly label: string
  readonly curve: BezierCurve
  /**
   * `old` marks an arrow that is disappearing: after this step, no finger points to its target. `faint` is a finger that
   * the current lookup does not use. `test` and `selected` match the highlighted row of the table.
   */
  readonly tone: 'plain' | 'new' | 'old' | 'faint' | 'test' | 'selected'
}

/** On a ring with many nodes, a finger arrow shorter than this is not drawn. In pixels before zoom. */
const MIN_FINGER_LENGTH = 26

/**
 * Lays out the fingers of one node. Fingers with the same target share one arrow, and a finger to the node itself has
 * no arrow.
 */
export function layOutFingerArrows(
  { frame, focus, layout, snapshot, radiusOf, clip }: RingWithPositionedNodes,
  id: DhtId,
): FingerArrow[] {
  const state = frame.state(id)
  if (state === undefined || frame.status(id) !== 'up') return []
  const minLength = areRingNodesDrawnAsDots(snapshot.ids.length) ? MIN_FINGER_LENGTH * layout.zoom : 0
  const arrowTo = (to: DhtId, tone: FingerArrow['tone'], range?: FingerIndexRange): FingerArrow[] => {
    const curve = clip(fingerArrowCurve(layout, id, to, radiusOf(id), radiusOf(to)))
    if (curve === undefined || distance(ringPointAtId(layout, id), ringPointAtId(layout, to)) <= minLength) return []
    const noun = range?.first === range?.last ? 'finger' : 'fingers'
    const label = range ? `${noun} ${formatFingerNumberRange(range, getFirstFingerNumber(frame))}` : ''
    return [{ from: id, to, range, label, curve, tone }]
  }
  const rows = buildFingerRows(id, state, focus, Math.log2(layout.size))
  return [
    ...findFormerFingerTargets(rows).flatMap((to) => arrowTo(to, 'old')),
    ...groupFingersByTarget(rows).flatMap((group) => arrowTo(group.to, group.changed ? 'new' : 'plain', group)),
  ]
}
