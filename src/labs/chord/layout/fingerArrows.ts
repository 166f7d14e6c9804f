import { isNodeCrashed, isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems, withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type BezierCurve, distance } from '../../../scene/graphics/geometry.ts'
import { clockwiseAngle, ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { curveAcrossRing } from '../../dht/ring/ringPointers.ts'
import {
  buildFingerRows,
  type FingerIndexRange,
  findFormerFingerTargets,
  formatFingerNumberRange,
  getFirstFingerNumber,
  groupFingersByTarget,
} from '../model/fingerRows.ts'
import { buildFingerTableModel } from '../model/fingerTable.ts'
import { getOldAndNewSuccessorList } from '../model/successorLists.ts'
import type { RingWithPositionedNodes } from './nodeShapes.ts'

/**
 * An arrow across the ring from a node to the target of one or more of its fingers, or to an entry of its successor
 * list.
 */
export interface FingerArrow {
  readonly from: DhtId
  readonly to: DhtId
  /** The fingers that share the arrow. Undefined for an old arrow and for a successor. */
  readonly range: FingerIndexRange | undefined
  /** The finger numbers, such as "fingers 0 to 4". Empty for an old arrow. */
  readonly label: string
  /** The label of several fingers without its noun, such as "0 to 4". */
  readonly numbers?: string | undefined
  readonly isFirstSuccessor?: boolean
  readonly curve: BezierCurve
  /** Whether the current search has rejected the finger, because it points past the key. */
  readonly isPastKey?: boolean
  /** Whether an earlier step has changed the finger, so that its arrow does not grow again. */
  readonly isKept?: boolean
  /**
   * `old` marks an arrow that is disappearing: after this step, no finger points to its target. `faint` is a finger
   * that the current lookup does not use. `test` and `selected` match the highlighted row of the table. `wrong` leads
   * to a crashed successor or to the node that this step crashes, or is a finger that is stale or has timed out.
   */
  readonly tone: 'plain' | 'new' | 'old' | 'faint' | 'test' | 'selected' | 'wrong'
}

/** On a ring with many nodes, a finger arrow shorter than this is not drawn. */
const MIN_FINGER_LENGTH = 26
/** How far the long fingers on each side of an arriving hop bend, to leave space for it and for the next message. */
const BEND_AROUND_HOP = { before: 0.1, after: 0.38 } as const
/** The curvature of the other long fingers, which leaves space for a caption beside a short finger. */
const BEND_AROUND_CAPTION = 0.22

/**
 * Lays out the fingers of one node. Fingers with the same target share one arrow, and a finger to the node itself has
 * no arrow.
 *
 * @param previous the node from which a drawn hop arrives at this node.
 */
export function layOutFingerArrows(
  { frame, focus, layout, snapshot, radiusOf, clip }: RingWithPositionedNodes,
  id: DhtId,
  previous?: DhtId,
): FingerArrow[] {
  const state = frame.state(id)
  if (state === undefined || !isNodeUp(frame, id)) return []
  const leavingAngles = frame.inFlight.flatMap(({ from, to }) =>
    from === id ? clockwiseAngle(layout, id, to as DhtId) : [],
  )
  const bendOf = (to: DhtId) => {
    const angle = clockwiseAngle(layout, id, to)
    // A more curved finger would cross a message that leaves for a more distant node.
    if (angle < 0.49 * Math.PI || leavingAngles.some((leaving) => leaving > angle)) return 0
    if (previous === undefined) return BEND_AROUND_CAPTION
    return BEND_AROUND_HOP[angle >= clockwiseAngle(layout, id, previous) ? 'after' : 'before']
  }
  const minLength = areRingNodesDrawnAsDots(snapshot.ids.length) ? MIN_FINGER_LENGTH : 0
  const arrowTo = (to: DhtId, tone: FingerArrow['tone'], range?: FingerIndexRange): FingerArrow[] => {
    const curve = clip(curveAcrossRing(layout, id, to, radiusOf(id), radiusOf(to), bendOf(to)))
    if (curve === undefined || distance(ringPointAtId(layout, id), ringPointAtId(layout, to)) <= minLength) return []
    if (!range) return [{ from: id, to, range, label: '', curve, tone }]
    const numbers = formatFingerNumberRange(range, getFirstFingerNumber(frame))
    const labels =
      range.first === range.last ? { label: `finger ${numbers}` } : { label: `fingers ${numbers}`, numbers }
    return [{ from: id, to, range, ...labels, curve, tone }]
  }
  const rows = buildFingerRows(id, state, focus, Math.log2(layout.size))
  const toneOf = (to: DhtId) => (frame.last?.kind === 'crash' && frame.last.node === to ? 'wrong' : 'plain')
  return [
    ...findFormerFingerTargets(rows).flatMap((to) => arrowTo(to, 'old')),
    ...groupFingersByTarget(rows).flatMap((group) =>
      arrowTo(group.to, group.changed ? 'new' : toneOf(group.to), group),
    ),
  ]
}

/** Lays out only the stale fingers of a node. */
export function layOutStaleFingerArrows(ring: RingWithPositionedNodes, id: DhtId): FingerArrow[] {
  const { stale } = buildFingerTableModel(ring.frame, ring.focus, id, Math.log2(ring.layout.size))
  return layOutFingerArrows(ring, id)
    .filter(({ range }) => range && stale.has(range.first))
    .map((arrow) => ({
      ...arrow,
      tone: 'wrong',
      label: `${arrow.label} (stale)`,
      numbers: arrow.numbers && `${arrow.numbers} (stale)`,
    }))
}

/** Lays out one numbered arrow to each entry of a node's successor list, and an old arrow to each removed entry. */
export function layOutSuccessorListArrows(
  { frame, focus, layout, radiusOf }: RingWithPositionedNodes,
  id: DhtId,
): FingerArrow[] {
  const state = frame.state(id)
  if (state === undefined) return []
  const { before, after } = getOldAndNewSuccessorList({ id, state, focus })
  return withoutItem(distinctItems([...after, ...before]), id).map((to) => {
    const number = after.indexOf(to) + 1
    const liveTone = before.includes(to) ? 'plain' : 'new'
    return {
      from: id,
      to,
      range: undefined,
      label: number === 0 ? '' : `successor ${number}`,
      isFirstSuccessor: number === 1,
      curve: curveAcrossRing(layout, id, to, radiusOf(id), radiusOf(to)),
      tone: number === 0 ? 'old' : isNodeCrashed(frame, to) ? 'wrong' : liveTone,
    }
  })
}
