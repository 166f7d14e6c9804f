import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { clipCurve } from '../../../scene/graphics/camera.ts'
import type { BezierCurve } from '../../../scene/graphics/geometry.ts'
import { MAX_DRAWN_REQUEST_HOPS } from '../../dht/ring/requestRoute.ts'
import { keyRangeBandSvgPath } from '../../dht/ring/ringSizes.ts'
import { type LookupPreview, namePointerOfHop } from '../model/lookupPreview.ts'
import type { ChordFrame } from '../typedRun.ts'
import type { KeyRangeArc } from './keyShapes.ts'
import { type CompletedHopArrow, layOutCompletedHopArrows } from './messageShapes.ts'
import { createRingNodeRadiusGetter } from './nodeShapes.ts'
import type { ChordRingShapes } from './ringShapes.ts'

/** Lays out all hops of a lookup, each with the pointer that it follows. */
export function layOutLookupRoute(
  { viewport, nodes }: ChordRingShapes,
  frame: ChordFrame,
  { from, hops }: LookupPreview,
  mode: ChordConfig['mode'],
): CompletedHopArrow[] {
  const clip = (curve: BezierCurve) => (viewport.box === undefined ? curve : clipCurve(curve, viewport.box))
  // In an iterative lookup, the starting node contacts each node itself.
  const requests = hops
    .slice(0, MAX_DRAWN_REQUEST_HOPS)
    .map((hop) => ({ from: mode === 'iterative' && hop.next !== from ? from : hop.from, to: hop.next }))
  const ring = { ...viewport, frame, clip, radiusOf: createRingNodeRadiusGetter(nodes) }
  return layOutCompletedHopArrows(ring, requests, true).map((arrow) => {
    const hop = hops[(arrow.hop ?? 0) - 1]
    return { ...arrow, reason: hop && namePointerOfHop(hop) }
  })
}

/** Lays out the key range of the node at which a lookup ends. Every key in that range has the same owner. */
export function layOutOwnerRange(
  { viewport }: ChordRingShapes,
  frame: ChordFrame,
  { owner }: LookupPreview,
): KeyRangeArc[] {
  const start = owner === undefined ? null : (frame.state(owner)?.predecessor ?? null)
  if (owner === undefined || start === null) return []
  return [{ owner, tone: 'selected', path: keyRangeBandSvgPath(viewport.layout, start, owner) }]
}
