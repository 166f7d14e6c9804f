import { isNodeCrashed, isNodeUp } from '../../../engine/kernel/world.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import { distance, type Point } from '../../../scene/graphics/geometry.ts'
import { clockwiseAngle, ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { predecessorArrowCurve, smoothPathThrough, successorPointerPoints } from '../../dht/ring/ringPointers.ts'
import { CHORD_POINTER_NAMES, type ChordPointerName } from '../model/pointerChanges.ts'
import type { ChordToggleValues } from '../model/ringToggles.ts'
import { samplePointsOnCurve } from './captionPlacement.ts'
import { interpolatePointerTarget } from './changeAnimation.ts'
import type { RingWithPositionedNodes } from './nodeShapes.ts'

/** An arrow from a node to its successor or predecessor. */
export interface RingPointerArrow {
  readonly name: string
  readonly kind: ChordPointerName
  /**
   * `old` and `new` are the pointer before and after a change. `wrong` leads to a crashed node, or results from the
   * user's change to the pseudocode. `background` is not used in this step.
   */
  readonly tone: 'plain' | 'new' | 'old' | 'background' | 'faint' | 'wrong'
  readonly from: DhtId
  readonly to: DhtId
  readonly path: string
  /** Whether a node farther back has the same successor, so that its arrow passes above this arrow. */
  readonly isNested?: boolean
  /** Points along the path, for collision tests. */
  readonly points: readonly Point[]
  /** For a pointer that the last step changed, returns its SVG path at time `t` (0 to 1) of the animation. */
  readonly swing?: (t: number) => string
}

/**
 * On a ring with many nodes, an unchanged pointer shorter than this is not drawn, because only its arrowhead would
 * show.
 */
const MIN_POINTER_LENGTH = 12

/**
 * Lays out the pointers that the step changes, or else both pointers of the node that runs it. Adds the pointers of the
 * selected node, and the successor pointers between active nodes. If the "All successors" toggle is on, adds the
 * successor pointers of the other nodes.
 *
 * A node that is its own successor always shows its loop. Without the loop, the node would seem to belong to the same
 * ring as the other nodes. A pointer at which the ring is broken is always shown too.
 */
export function layOutPointerArrows(
  { frame, focus, layout, usesCanvas, snapshot, nodes, radiusOf, clip }: RingWithPositionedNodes,
  toggles: ChordToggleValues,
): RingPointerArrow[] {
  const pointers: RingPointerArrow[] = []
  const dense = areRingNodesDrawnAsDots(snapshot.ids.length)
  const add = (kind: ChordPointerName, tone: RingPointerArrow['tone'], from: DhtId, to: unknown) => {
    const isSuccessor = kind === 'successor'
    if (typeof to !== 'number' || (to === from && !isSuccessor)) return
    const length = distance(ringPointAtId(layout, from), ringPointAtId(layout, to))
    if (dense && tone !== 'new' && to !== from && length < MIN_POINTER_LENGTH) return
    const isNested =
      isSuccessor &&
      tone !== 'old' &&
      !dense &&
      nodes.some(
        ({ id }) =>
          id !== to &&
          isNodeUp(frame, id) &&
          [frame.state(id)?.successor, findFieldChangeInCurrentStep(focus, id, kind)?.before].includes(to) &&
          clockwiseAngle(layout, id, to) > clockwiseAngle(layout, from, to),
      )
    const pointsTo = (end: number): readonly Point[] => {
      if (isSuccessor) return successorPointerPoints(layout, from, end, radiusOf(from), radiusOf(to), isNested)
      const curve = clip(predecessorArrowCurve(layout, from, end, radiusOf(from), radiusOf(to)))
      return curve ? samplePointsOnCurve(curve) : []
    }
    const points = pointsTo(to)
    if (points.length === 0) return
    const swing = (t: number) => {
      const old = findFieldChangeInCurrentStep(focus, from, kind)?.before as DhtId | null
      return smoothPathThrough(pointsTo(interpolatePointerTarget(layout, from, old ?? undefined, to, isSuccessor, t)))
    }
    const name = `${kind} ${from} ${tone === 'old' ? 'old' : ''}`
    pointers.push({
      name,
      kind,
      tone,
      from,
      to,
      points,
      isNested,
      path: smoothPathThrough(points),
      ...(tone === 'new' && { swing }),
    })
  }
  for (const { id, selected, status } of nodes) {
    if (status === 'down' || status === 'left') continue
    const state = frame.state(id) as ChordState
    const changes = CHORD_POINTER_NAMES.map((kind) => findFieldChangeInCurrentStep(focus, id, kind))
    const isStranded = state.backups.every((backup) => !isNodeUp(frame, backup))
    const isMain = (selected || id === focus.lastStep?.node) && changes.every((change) => change === undefined)
    for (const [i, kind] of CHORD_POINTER_NAMES.entries()) {
      const [change, to] = [changes[i], state[kind]]
      const isBroken = kind === 'successor' && to !== null && isNodeCrashed(frame, to)
      const isContext = (toggles.pointers && !usesCanvas) || [id, to].every((end) => focus.nodes.includes(end as DhtId))
      if (change !== undefined) {
        add(kind, 'old', id, change.before)
        add(kind, 'new', id, change.after)
      } else if (isMain || to === id || (isBroken && !dense && isStranded))
        add(kind, isBroken ? 'wrong' : 'plain', id, to)
      else if (kind === 'successor' && isContext) add(kind, isBroken ? 'wrong' : 'background', id, to)
      else if (kind === 'predecessor' && toggles.predecessors && !usesCanvas) add(kind, 'plain', id, to)
    }
  }
  return pointers
}
