import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { distance, type Point, padRect, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { type RingLayout, ringIdAtPoint, ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import type { LookupPreview } from '../model/lookupPreview.ts'
import type { ChordFrame } from '../typedRun.ts'
import { type CaptionOptions, placeRingCaptions, type RingCaption, samplePointsOnCurve } from './captionPlacement.ts'
import { placeKeyBesideNodes } from './keyShapes.ts'
import { layOutLookupRoute } from './lookupRouteShapes.ts'
import {
  labelHop,
  layOutRingCaptions,
  listCaptionObstacles,
  listNodeObstacles,
  MAX_CAPTIONS_OF_A_KIND,
} from './ringCaptions.ts'
import type { ChordRingShapes } from './ringShapes.ts'

export const KEY_HANDLE_RADIUS = 19
/** If the inside of the ring is full, the hint goes beside the key's label, at one of these distances from the key. */
const HINT_GAPS_BEYOND_ARCS = [60, 76] as const
/** Around a phone's small ring, a distant hint would reach the zoom buttons. */
const MIN_RADIUS_FOR_DISTANT_HINT = 170
export const GHOST_NODE_RADIUS = 18
/** An arrow key moves an item by one identifier, or by this many pixels if one identifier is too small to see. */
const MIN_STEP_px = 4

/** Returns the identifier in the direction of a point, or undefined if the point is further than `reach` from the ring. */
export const findIdNearPoint = (layout: RingLayout, point: Point, reach: number): DhtId | undefined =>
  Math.abs(distance(point, layout.centre) - layout.radius) > reach
    ? undefined
    : Math.round(ringIdAtPoint(layout, point)) % layout.size

/** Returns the identifier that an arrow key leads to. */
export function findAdjacentId({ size, radius }: RingLayout, id: DhtId, direction: -1 | 1): DhtId {
  const step = Math.max(1, Math.floor((MIN_STEP_px * size) / (2 * Math.PI * radius)))
  return (id + direction * step + size) % size
}

/** Removes the marks of the current step, which would be mistaken for the route of a dragged key. */
export const withoutStepMarks = (
  { viewport, nodes, names, arcs, keys }: ChordRingShapes,
  from: DhtId | undefined,
): ChordRingShapes => ({
  viewport,
  nodes: nodes.map((node) => ({ ...node, active: node.id === from, selected: false })),
  names,
  arcs: arcs.filter(({ tone }) => tone !== 'selected'),
  keys: keys.filter(({ tone }) => tone === 'plain' || tone === 'faint'),
  route: [],
  pointers: [],
  fingers: [],
  messages: [],
})

const nameKey = (key: DhtId) => ({ text: `key ${key}`, tone: 'key' }) as const

const captionBeside = (at: Point, radius: number, content: Pick<RingCaption, 'text' | 'heading' | 'tone'>) =>
  [false, true].map((isInward) => ({ ...content, anchors: [at], gap: radius + 6, isInward }))

/** Places one more caption where it covers none of the figure's marks. The result is empty if there is no such place. */
function placeExtraCaption(shapes: ChordRingShapes, options: CaptionOptions): RingCaption[] {
  const { rects, lines } = listCaptionObstacles(shapes)
  const captions = (shapes.captions ?? []).map(({ rect }) => padRect(rect, 2))
  return placeRingCaptions(shapes.viewport.layout, [options], { rects: [...rects, ...captions], lines })
}

/** Lays out the handle of a key. If the step marks that key already, the handle lies around that mark. */
export function layOutKeyHandle(shapes: ChordRingShapes, key: DhtId, caption: 'hint' | 'name' | 'none') {
  const at = placeKeyBesideNodes(shapes.viewport.layout, shapes.nodes, key)
  const isNamed = shapes.keys.some((shape) => shape.key === key && shape.tone === 'target')
  const name = nameKey(key)
  const hint = { text: 'Drag it along the ring', heading: name.text, tone: 'key' } as const
  const hints = isNamed
    ? ['Drag the key along the ring', 'Drag the key'].map((text) => ({ text, tone: 'muted' }) as const)
    : [hint, { ...name, heading: 'Drag' }]
  const options = [...(caption === 'hint' ? hints : []), ...(isNamed ? [] : [name])]
    .flatMap((content) => captionBeside(at, KEY_HANDLE_RADIUS, content))
    // The arcs that measure distances fill the space outside the ring.
    .filter(({ isInward }) => isInward || !shapes.measurements)
    // A short caption outside the ring is closer to the key than a long one inside.
    .sort((a, b) => Number(a.isInward) - Number(b.isInward))
  if (caption === 'hint' && isNamed && shapes.viewport.layout.radius >= MIN_RADIUS_FOR_DISTANT_HINT)
    for (const gap of HINT_GAPS_BEYOND_ARCS)
      options.push({ text: 'Drag the key', tone: 'muted', anchors: [at], gap, isInward: false })
  return { key, at, captions: caption === 'none' ? [] : placeExtraCaption(shapes, options) }
}

export type KeyHandleShape = ReturnType<typeof layOutKeyHandle>

/** Labels the hops of a finished lookup and its starting node. */
export function withLookupCaptions(shapes: ChordRingShapes, { from }: LookupPreview): ChordRingShapes {
  const labeled = { ...shapes, captions: layOutRingCaptions(shapes) }
  const start = shapes.nodes.find(({ id }) => id === from)
  if (start === undefined) return labeled
  const options = captionBeside(start.at, start.radius, { text: 'starts the lookup', tone: 'muted' })
  return { ...labeled, captions: [...labeled.captions, ...placeExtraCaption(labeled, options)] }
}

/** Lays out a node that a click would add. Its caption may cover other marks, because it appears only briefly. */
export function layOutGhostNode({ viewport: { layout } }: ChordRingShapes, id: DhtId, text: string) {
  const at = ringPointAtId(layout, id)
  const options = captionBeside(at, GHOST_NODE_RADIUS, { text, tone: 'joining' })
  const captions = placeRingCaptions(layout, [options], { rects: [], lines: [] })
  return { at, captions: captions.map((caption) => ({ ...caption, isOnLine: true })) }
}

/** Lays out the route of a dragged key's lookup. It stays the same until the key passes a node. */
export function layOutPreviewedRoute(
  shapes: ChordRingShapes,
  frame: ChordFrame,
  lookup: LookupPreview,
  mode: ChordConfig['mode'],
) {
  const route = layOutLookupRoute(shapes, frame, lookup, mode)
  const hops =
    route.length > MAX_CAPTIONS_OF_A_KIND ? [] : route.map((hop) => ({ ...hop, line: samplePointsOnCurve(hop.curve) }))
  const obstacles = { rects: listNodeObstacles(shapes), lines: hops.map(({ line }) => line) }
  const labels = hops.toReversed().map((hop) => labelHop(hop, true))
  const captions = placeRingCaptions(shapes.viewport.layout, labels, obstacles)
  return {
    route,
    captions,
    obstacles: { ...obstacles, rects: [...obstacles.rects, ...captions.map(({ rect }) => rect)] },
  }
}

export type PreviewedRoute = ReturnType<typeof layOutPreviewedRoute>

export function layOutDraggedKey(
  { viewport: { layout }, nodes }: ChordRingShapes,
  key: DhtId,
  { obstacles }: PreviewedRoute,
) {
  const at = placeKeyBesideNodes(layout, nodes, key)
  const rects = [...obstacles.rects, rectCenteredAt(at, 2 * KEY_HANDLE_RADIUS)]
  const options = captionBeside(at, KEY_HANDLE_RADIUS, nameKey(key))
  return { at, captions: placeRingCaptions(layout, [options], { ...obstacles, rects }) }
}
