import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import { type BezierCurve, curveToSvgPath, distance } from '../../../scene/graphics/geometry.ts'
import { ringPointAtId } from '../../dht/ring/ringGeometry.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { predecessorArrowCurve, successorPointerPath } from '../../dht/ring/ringPointers.ts'
import type { ChordPointerName } from '../model/pointerChanges.ts'
import { CHORD_POINTER_NAMES } from '../model/pointerChanges.ts'
import type { ChordToggleValues } from '../model/ringToggles.ts'
import { interpolatePointerTarget } from './changeAnimation.ts'
import type { RingWithPositionedNodes } from './nodeShapes.ts'

/** An arrow from a node to its successor or predecessor. */
export interface RingPointerArrow {
  readonly name: string
  readonly kind: ChordPointerName
  /**
   * `old` and `new` are the pointer before and after a change. `wrong` is an incorrect pointer that results from the
   * user's change to the pseudocode.
   */
  readonly tone: 'plain' | 'new' | 'old' | 'background' | 'wrong'
  readonly from: DhtId
  readonly to: DhtId
  readonly path: string | undefined
  readonly curve: BezierCurve | undefined
  /** For a pointer that the last step changed, returns its SVG path at time `t` (0 to 1) of the animation. */
  readonly swing?: (t: number) => string
}

/**
 * On a ring with many nodes, an unchanged pointer shorter than this is not drawn, because only its arrowhead would
 * show. In pixels before zoom.
 */
const MIN_POINTER_LENGTH = 12

/**
 * Lays out the pointers of the active and selected nodes. If the "All successors" toggle is on, adds the successor
 * pointers of the other nodes.
 *
 * A node that is its own successor always shows its loop. Without the loop, the node would seem to belong to the same
 * ring as the other nodes.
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
    if (dense && tone === 'plain' && to !== from && length < MIN_POINTER_LENGTH * layout.zoom) return
    const pathTo = (end: number) => successorPointerPath(layout, from, end, radiusOf(from), radiusOf(to))
    const curveTo = (end: number) => predecessorArrowCurve(layout, from, end, radiusOf(from), radiusOf(to))
    const curve = isSuccessor ? undefined : clip(curveTo(to))
    if (!isSuccessor && curve === undefined) return
    const swing = (t: number) => {
      const old = findFieldChangeInCurrentStep(focus, from, kind)?.before as DhtId | null
      const end = interpolatePointerTarget(layout, from, old ?? undefined, to, isSuccessor, t)
      return isSuccessor ? pathTo(end) : curveToSvgPath(curveTo(end))
    }
    const name = `${kind} ${from} ${tone === 'old' ? 'old' : ''}`
    const path = isSuccessor ? pathTo(to) : undefined
    pointers.push({ name, kind, tone, from, to, path, curve, ...(tone === 'new' && { swing }) })
  }
  for (const { id, active, selected, status } of nodes) {
    const shown = active || selected
    if (status === 'down' || status === 'left') continue
    const state = frame.state(id) as ChordState
    if (!(shown || (!usesCanvas && (toggles.pointers || state.successor === id)))) continue
    for (const kind of CHORD_POINTER_NAMES) {
      const change = findFieldChangeInCurrentStep(focus, id, kind)
      if (change !== undefined) {
        add(kind, 'old', id, change.before)
        add(kind, 'new', id, change.after)
      } else if (shown) add(kind, 'plain', id, state[kind])
      else if (kind === 'successor') add(kind, state[kind] === id ? 'plain' : 'background', id, state[kind])
    }
  }
  return pointers
}
