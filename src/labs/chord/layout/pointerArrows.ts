import type { World } from '../../../engine/kernel/world.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, findFieldChangeInDisplayedStep } from '../../../scene/frameFocus.ts'
import { type BezierCurve, curveToSvgPath, distance } from '../../../scene/graphics/geometry.ts'
import { ringPointOf } from '../../dht/ring/ringGeometry.ts'
import { isRingDense } from '../../dht/ring/ringNodes.ts'
import { predecessorCurve, successorPointerPath } from '../../dht/ring/ringPointers.ts'
import type { ChordToggleVisibility } from '../model/ringToggles.ts'
import { interpolatePointerTarget } from './changeAnimation.ts'
import { createRingNodeRadiusLookup, type RingNodeShape } from './nodeShapes.ts'
import type { CurveClipper, RingViewport } from './ringViewport.ts'

/** An arrow from a node to its successor or predecessor. */
export interface RingPointerArrow {
  readonly name: string
  readonly kind: 'successor' | 'predecessor'
  /**
   * `old` and `new` are the pointer before and after a change. `wrong` is an incorrect pointer caused by a code
   * mutation.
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
 * Lays out the pointers of the active and selected nodes. If the "All successors" layer is on, adds the successor
 * pointers of the other nodes.
 *
 * A node that is its own successor always shows its loop. Otherwise it would seem to belong to the same ring as the
 * other nodes.
 */
export function layOutPointerArrows(
  world: World<ChordState>,
  focus: DisplayedStepDetails,
  { layout, usesCanvas, snapshot }: RingViewport,
  nodes: readonly RingNodeShape[],
  toggles: ChordToggleVisibility,
  clip: CurveClipper,
): RingPointerArrow[] {
  const pointers: RingPointerArrow[] = []
  const dense = isRingDense(snapshot.ids.length)
  const radius = createRingNodeRadiusLookup(nodes)
  const add = (kind: RingPointerArrow['kind'], tone: RingPointerArrow['tone'], from: DhtId, to: unknown) => {
    if (typeof to !== 'number' || (to === from && kind === 'predecessor')) return
    const length = distance(ringPointOf(layout, from), ringPointOf(layout, to))
    if (dense && tone === 'plain' && to !== from && length < MIN_POINTER_LENGTH * layout.zoom) return
    const curve =
      kind === 'predecessor' ? clip(predecessorCurve(layout, from, to, radius(from), radius(to))) : undefined
    if (kind === 'predecessor' && curve === undefined) return
    const swing = (t: number) => {
      const old = findFieldChangeInDisplayedStep(focus, from, kind)?.before as DhtId | null
      const at = interpolatePointerTarget(layout, from, old ?? undefined, to, kind === 'successor', t)
      const ends = [layout, from, at, radius(from), radius(to)] as const
      return kind === 'successor' ? successorPointerPath(...ends) : curveToSvgPath(predecessorCurve(...ends))
    }
    pointers.push({
      name: `${kind} ${from} ${tone === 'old' ? 'old' : ''}`,
      kind,
      tone,
      from,
      to,
      path: kind === 'successor' ? successorPointerPath(layout, from, to, radius(from), radius(to)) : undefined,
      curve,
      ...(tone === 'new' && { swing }),
    })
  }
  for (const { id, active, selected, status } of nodes) {
    const shown = active || selected
    if (status === 'down' || status === 'left') continue
    const state = world.state(id) as ChordState
    if (!(shown || (!usesCanvas && (toggles.pointers || state.successor === id)))) continue
    for (const kind of ['successor', 'predecessor'] as const) {
      const change = findFieldChangeInDisplayedStep(focus, id, kind)
      if (change !== undefined) {
        add(kind, 'old', id, change.before)
        add(kind, 'new', id, change.after)
      } else if (shown) add(kind, 'plain', id, state[kind])
      else if (kind === 'successor') add(kind, state[kind] === id ? 'plain' : 'background', id, state[kind])
    }
  }
  return pointers
}
