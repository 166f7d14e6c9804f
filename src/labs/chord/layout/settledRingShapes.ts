import type { SettledRing } from '../model/settledRing.ts'
import type { FingerArrow } from './fingerArrows.ts'
import { withLookupCaptions } from './gestureShapes.ts'
import { layOutLookupRoute, layOutOwnerRange } from './lookupRouteShapes.ts'
import { layOutRingCaptions } from './ringCaptions.ts'
import type { ChordRingShapes } from './ringShapes.ts'
import type { RingViewport } from './ringViewport.ts'
import { buildChordStageShapes, type ChordStageInputs } from './stageShapes.ts'

/** Lays out a ring that waits for the user's next gesture: a lookup's route, a node's fingers, or all successors. */
export function buildSettledRingShapes(
  viewport: RingViewport,
  inputs: ChordStageInputs,
  { lookup, subject }: SettledRing,
): ChordRingShapes {
  const { frame, config, fingers, clicked } = inputs
  const isPointingAtRow = fingers?.highlight?.tone === 'selected'
  const showsFingers = isPointingAtRow || clicked === subject
  const toggles = {
    ...inputs.toggles,
    route: false,
    messages: false,
    distances: false,
    neighbors: false,
    starts: isPointingAtRow,
    interval: isPointingAtRow,
    pointers: inputs.toggles.pointers || !(lookup || showsFingers),
  }
  const ofStep = buildChordStageShapes(viewport, { ...inputs, toggles, fingers: showsFingers ? fingers : undefined })
  // The key's handle marks and labels the key of the last request.
  const unmarked = { ...ofStep, keys: ofStep.keys.filter(({ tone }) => tone !== 'target') }
  const shapes =
    unmarked.keys.length < ofStep.keys.length ? { ...unmarked, captions: layOutRingCaptions(unmarked) } : ofStep
  if (showsFingers) {
    // The last step may belong to a lookup, which dims the fingers that it does not use.
    const undim = (finger: FingerArrow): FingerArrow =>
      finger.tone === 'faint' ? { ...finger, tone: 'plain' } : finger
    return { ...shapes, fingers: shapes.fingers.map(undim) }
  }
  if (lookup === undefined) return shapes
  const arcs = toggles.ownership ? shapes.arcs : layOutOwnerRange(shapes, frame, lookup)
  // The key's handle marks the key.
  const keys = shapes.keys.filter(({ key }) => key !== lookup.key)
  return withLookupCaptions(
    { ...shapes, arcs, keys, route: layOutLookupRoute(shapes, frame, lookup, config.mode) },
    lookup,
  )
}
