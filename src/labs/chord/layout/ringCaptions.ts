import { range, sort } from 'd3-array'
import { withoutItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { BezierCurve } from '../../../scene/graphics/geometry.ts'
import { distance, type Point, pointOnCurve, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../scene/graphics/messagePlacement.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import {
  clockwiseAngle,
  ringAngleAtId,
  ringIdAtPoint,
  ringPointAtAngle,
  ringPointAtId,
  unitVectorTowardRingId,
} from '../../../scene/graphics/ringGeometry.ts'
import type { Tone } from '../../../scene/graphics/tones.ts'
import { layOutTruePositionTicks } from '../../../scene/graphics/truePositionTicks.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import type { SizedRingLayout } from '../../dht/ring/ringSizes.ts'
import { layOutRingTicks } from '../../dht/ring/ringTicks.ts'
import type { ChordPointerName } from '../model/pointerChanges.ts'
import { CHORD_POINTER_NAMES, type RecentPointerChanges } from '../model/pointerChanges.ts'
import type { ShadedInterval } from '../model/stepInterval.ts'
import type { CaptionObstacles, CaptionOption, CaptionOptions } from './captionPlacement.ts'
import {
  placeRingCaptions,
  type RingCaption,
  rectsAlongCurve,
  samplePointsOnCurve,
  samplePointsOnSegment,
} from './captionPlacement.ts'
import type { FingerArrow } from './fingerArrows.ts'
import type { RingKeyShape } from './keyShapes.ts'
import type { CompletedHopArrow } from './messageShapes.ts'
import type { RingNodeShape } from './nodeShapes.ts'
import { squareAroundRingNode } from './nodeShapes.ts'
import type { RingPointerArrow } from './pointerArrows.ts'
import type { IdentifierMarker, MeasuringArc } from './ringMeasurements.ts'
import type { ChordRingShapes } from './ringShapes.ts'
import type { RingViewport } from './ringViewport.ts'

/** The places for a caption along a line, as fractions of its length, best first. */
const LINE_FRACTIONS = [0.55, 0.65, 0.45, 0.75, 0.35, 0.25, 0.85] as const
/** With more hops or highlighted keys than this, their captions would clutter the figure. */
export const MAX_CAPTIONS_OF_A_KIND = 8
/** In a smaller ring, the labels of the ticks would fill the whole inside. */
const MIN_RADIUS_FOR_SCALE = 116
/** The sector of a smaller ring has space for only one example of the keys that the step leaves alone. */
const MIN_RADIUS_FOR_ALL_KEYS = 175
/** A caption would hide most of a shorter arrow, so it goes beside that arrow. */
const MIN_INTERRUPTED_LENGTH = 130
/** The space that a hop's caption keeps from other arrows if it can, so that it clearly belongs to its own arrow. */
const HOP_CLEARANCE = 22

const CAPTION_TONES: Partial<Record<FingerArrow['tone'] | RingPointerArrow['tone'], Tone>> = {
  new: 'changed',
  test: 'message',
  selected: 'strong',
  wrong: 'failed',
}

/** The order in which the arrows of one kind are offered its caption. */
const POINTER_TONES_BY_IMPORTANCE = ['new', 'wrong', 'plain', 'background', 'faint']

type Line = readonly Point[]

const anchorsAlong = (line: Line, fractions: readonly number[] = LINE_FRACTIONS): Point[] =>
  fractions.map((fraction) => line[Math.round(fraction * (line.length - 1))] as Point)

const projectOntoRing = (layout: RingLayout, at: Point) => ringPointAtId(layout, ringIdAtPoint(layout, at))

/** Labels the marks on the ring, the most important first. `runChanges` gets a note in the middle of the ring. */
export function layOutRingCaptions(shapes: ChordRingShapes, runChanges?: RecentPointerChanges): RingCaption[] {
  const { viewport, keys, messages, interval, measurements } = shapes
  const { layout } = viewport
  const withLine = <Mark extends { readonly curve: BezierCurve }>(mark: Mark) => ({
    ...mark,
    line: samplePointsOnCurve(mark.curve),
  })
  // The newest hops choose first. A cramped hop has only one place for its caption, so it goes before the other hops.
  const route = sort(shapes.route, ({ isCramped }) => isCramped).map(withLine)
  const hops = [...route, ...messages.map(({ curve, hop, reason }) => withLine({ curve, hop, reason }))].reverse()
  const fingers = shapes.fingers.map(withLine).reverse()
  const arcs = (measurements?.arcs ?? []).map((arc) => ({ ...arc, line: samplePointsOnArc(layout, arc) })).reverse()
  const pinned = measurements?.markers.filter(({ isPinned }) => isPinned) ?? []
  const unpinned = measurements?.markers.filter(({ isPinned }) => !isPinned) ?? []
  const sector = interval?.tone === 'failed' ? undefined : interval
  // Among several markers, the key's marker names a distance, so the key still needs its own label.
  const unmarkedKeys = keys.filter(({ key }) => !(pinned[0]?.tone === 'key' && pinned[0].id === key))
  const hasName = (text: string) => layout.notation?.writeWithNames(text) !== layout.notation?.write(text)
  const namedKeys = layout.notation
    ? unmarkedKeys.filter(({ key, tone }) => tone !== 'target' && tone !== 'identifier' && hasName(`key ${key}`))
    : []
  const namedNodes = layout.notation ? shapes.nodes.filter(({ id }) => hasName(`node ${id}`)) : []
  const hasScale = areRingNodesDrawnAsDots(viewport.snapshot.ids.length) && layout.radius >= MIN_RADIUS_FOR_SCALE

  const captions = [
    ...pinned.map((marker) => labelMarker(marker, layout)),
    ...unmarkedKeys.filter(({ tone }) => tone === 'target').map((key) => labelTargetKey(key, layout)),
    ...(measurements?.captions ?? []),
    sector ? labelInterval(sector, layout) : [],
    ...arcs.map(labelDistance),
    ...hops.map((hop) => labelHop(hop, route.length <= MAX_CAPTIONS_OF_A_KIND)),
    ...fingers.map((finger) => labelFinger(finger, layout)),
    ...CHORD_POINTER_NAMES.map((kind) => labelPointerKind(kind, shapes)),
    ...namedKeys.map((shape) => labelKeyWithNoun(shape, layout)),
    ...labelKeysOfStep(
      withoutItems(unmarkedKeys, namedKeys),
      layout,
      interval !== undefined && layout.radius < MIN_RADIUS_FOR_ALL_KEYS,
    ),
    ...namedNodes.map(labelNamedNode),
    runChanges ? explainChangedPointers(runChanges, layout) : [],
    ...unpinned.map((marker) => labelMarker(marker, layout)),
    warnOfDistortion(layout),
    // The nodes of a small ring show their identifiers, so only the origin needs a label.
    ...labelRingTicks(viewport, -1, (id) => hasScale || id === 0),
  ]
  return placeRingCaptions(
    layout,
    captions,
    listCaptionObstacles(
      shapes,
      [...hops, ...fingers, ...arcs].map(({ line }) => line),
    ),
  )
}

/**
 * Returns all marks that a caption must not cover.
 *
 * @param curves the points along the hops, messages, fingers and arcs, if captions refer to these lines.
 */
export function listCaptionObstacles(shapes: ChordRingShapes, curves = sampleCurves(shapes)): CaptionObstacles {
  const { viewport, nodes, keys, messages, fingers, interval, measurements, paths = [], replicas = [] } = shapes
  const { layout } = viewport
  // On a small ring, the label of the reply in a kept sector fits only across its first edge.
  const edges = interval && interval.tone !== 'failed' ? [...(interval.isKept ? [] : [interval.from]), interval.to] : []
  const lines = [
    ...curves,
    ...[...shapes.pointers, ...paths].map(({ points }) => points),
    ...(measurements?.markers ?? [])
      .filter(({ isPinned }) => isPinned)
      .map(({ id, offset }) => samplePointsOnSegment(ringPointAtId(layout, id, offset), ringPointAtId(layout, id))),
    ...edges.map((id) => samplePointsOnSegment(layout.centre, ringPointAtId(layout, id))),
    ...layOutTruePositionTicks(layout, nodes).map(({ ends }) => ends),
  ]
  const rects = [
    ...listNodeObstacles(shapes),
    ...messages.map((message) => getMessageRectBetweenSteps(message)),
    ...keys.map(({ at }) => rectCenteredAt(at, 10)),
    // The caption of another finger must not seem to belong to the new one.
    ...fingers.flatMap(({ tone, curve }) => (tone === 'new' ? rectsAlongCurve(curve, 8) : [])),
    ...paths.map(({ numberAt }) => rectCenteredAt(numberAt, 22)),
    ...replicas.map(({ rect }) => rect),
  ]
  return { rects, lines }
}

const sampleCurves = ({ viewport, route, messages, fingers, measurements }: ChordRingShapes): Line[] => [
  ...[...route, ...messages, ...fingers].map(({ curve }) => samplePointsOnCurve(curve)),
  ...(measurements?.arcs ?? []).map((arc) => samplePointsOnArc(viewport.layout, arc)),
]

/** Returns the areas that the nodes and their labels cover. */
export const listNodeObstacles = ({
  nodes,
  names,
  newcomer,
}: Pick<ChordRingShapes, 'nodes' | 'names' | 'newcomer'>) => [
  ...[...nodes, ...(newcomer ? [newcomer] : [])].map(squareAroundRingNode),
  ...names,
  ...[...nodes, newcomer].flatMap((node) => node?.label ?? []),
]

function samplePointsOnArc(layout: RingLayout, { from, to, offset }: MeasuringArc): Line {
  const angle = clockwiseAngle(layout, from, to)
  const count = Math.ceil((angle * (layout.radius + offset)) / 10)
  return range(count + 1).map((i) =>
    ringPointAtAngle(layout, ringAngleAtId(layout, from) + (angle * i) / count, offset),
  )
}

/** A caption interrupts a long arrow. It goes beside a short arrow, and beside a new arrow, which must stay whole. */
function labelArrow(text: string, tone: Tone, line: Line, isInward: boolean): CaptionOption[] {
  const anchors = anchorsAlong(line)
  // In a narrow box, the only space outside the ring may be in a corner, above the arrowhead.
  const nearEnd = isInward ? [] : line.slice(-3)
  const gap = tone === 'changed' ? 10 : isInward ? 6 : 9
  const beside = { text, tone, anchors: [...anchors, ...nearEnd], gap, isInward, sideMargin: 16 }
  // Fingers fan out from one node, so they have more space toward their ends.
  const onLine = { text, tone, anchors: [...anchorsAlong(line, isInward ? [0.7] : []), ...anchors], line }
  const isLong = distance(line[0] as Point, line.at(-1) as Point) >= MIN_INTERRUPTED_LENGTH
  return isLong && tone !== 'changed' ? [onLine, beside] : [beside, onLine]
}

function labelMarker(
  { id, offset, tone, text, heading, isPinned }: IdentifierMarker,
  layout: RingLayout,
): CaptionOptions {
  const at = ringPointAtId(layout, id, offset)
  // The shortest jumps end close together, so their labels may move back toward the node.
  const before = (shift: number) => ringPointAtAngle(layout, ringAngleAtId(layout, id) - shift / layout.radius, offset)
  // At the edge of the figure, a label fits only closer to the ruler, where the ruler curves inward.
  const atEdge = { text, tone, size: 'smallText', anchors: [-12, -20, -28, -36].map(before), gap: 4 } as const
  if (!isPinned) return [{ text, tone, anchors: [0, 6, 12].map(before), gap: 9 }, atEdge]
  return [
    { text, heading, tone, size: 'largeText', anchors: [at], gap: 9 },
    ...[7, 16].map((gap) => ({ text, tone, anchors: [at, ringPointAtId(layout, id)], gap })),
    // A node at the marker leaves space only farther inside the ring.
    { text, heading, tone, anchors: [ringPointAtId(layout, id)], gap: 36, isInward: true },
  ]
}

function labelDistance({ distance, tone, line }: MeasuringArc & { line: Line }): CaptionOptions {
  const texts = distance === undefined ? [] : [`distance ${distance}`, `${distance}`]
  return texts.map((text) => ({ text, tone, anchors: anchorsAlong(line, [0, ...LINE_FRACTIONS]), gap: 9 }))
}

export function labelHop(
  { hop, reason, label, isCramped, line }: Partial<CompletedHopArrow> & { line: Line },
  isNumbered: boolean,
): CaptionOptions {
  const anchors = anchorsAlong(line)
  const beside = { tone: 'message', size: 'mediumText', anchors, gap: 8, isInward: true } as const
  if (label)
    return [
      { text: label, tone: 'message', isMessage: true, anchors, line },
      { ...beside, text: label },
    ]
  if (hop === undefined || !isNumbered) return []
  return [...(reason ? [`hop ${hop}: ${reason}`] : []), `hop ${hop}`].flatMap((text) =>
    (isCramped ? [0] : [HOP_CLEARANCE, 0]).map((clearance) => ({ ...beside, text, clearance })),
  )
}

function labelFinger(finger: FingerArrow & { line: Line }, layout: RingLayout): CaptionOptions {
  const { label: text, numbers, line } = finger
  const tone = CAPTION_TONES[finger.tone] ?? 'muted'
  const options = [...(finger.isPastKey ? [`${text}: past the key`] : []), text].flatMap((version) =>
    labelArrow(version, tone, line, true),
  )
  // Beside a short arrow, the label needs two lines, or has space only for the numbers.
  const short = numbers ? labelArrow(numbers, tone, line, true) : []
  options.push(...short.map((option) => ({ ...option, heading: 'fingers' })), ...(finger.tone === 'faint' ? [] : short))
  // The most important arrow of a fan must not be the only one without a label, and the outside of the ring is free.
  if (finger.tone === 'new')
    options.push(
      { text, tone, anchors: [ringPointAtId(layout, finger.to)], gap: 28 },
      { text, tone, anchors: anchorsAlong(line), gap: 32, isInward: true },
    )
  if (finger.isFirstSuccessor)
    options.push({ text, tone, anchors: [projectOntoRing(layout, pointOnCurve(finger.curve, 0.5))], gap: 14 })
  return options
}

/** Each kind of pointer is labeled once, on the arrow that matters most. */
function labelPointerKind(kind: ChordPointerName, { pointers, viewport, interval, route }: ChordRingShapes) {
  const [arrows, isSuccessor] = [pointers.filter((arrow) => arrow.kind === kind), kind === 'successor']
  // If the sentence is about a wrong pointer, a label on a correct one would seem to name the wrong node.
  const tones = arrows.some(({ tone }) => tone === 'wrong') ? ['new', 'wrong'] : POINTER_TONES_BY_IMPORTANCE
  const candidates = tones.flatMap((tone) => arrows.filter((arrow) => arrow.tone === tone))
  return candidates.slice(0, MAX_CAPTIONS_OF_A_KIND).flatMap((arrow): CaptionOptions => {
    const tone = CAPTION_TONES[arrow.tone] ?? (isSuccessor && arrow.tone === 'plain' ? 'strong' : 'muted')
    const anchors = anchorsAlong(arrow.points)
    // A predecessor's arrow often crosses the shaded interval, where a caption's background would be a hole.
    const options = labelArrow(kind, tone, arrow.points, !isSuccessor).filter(({ line }) => isSuccessor || !line)
    if (arrow.tone !== 'new') return options
    // The new pointer is the main event, so its caption may interrupt the old pointer.
    const line = arrows.find((old) => old.tone === 'old')?.points
    if (!arrow.isNested)
      return [...options, { text: kind, heading: 'new', tone, anchors, line, gap: 6, isInward: true }]
    // Outside the ring, the caption would touch the arrow above. Inside, a sector with a message has no space for it.
    const onRing = interval && route.length > 0 ? [] : anchors.map((at) => projectOntoRing(viewport.layout, at))
    return [{ text: `new ${kind}`, tone, anchors: onRing, gap: 12, isInward: true }]
  })
}

function labelKeyByNumber({ key, at, tone }: RingKeyShape, layout: SizedRingLayout): CaptionOption {
  const isLost = tone === 'unavailable'
  // Beside a node, the caption needs to move a little along the ring.
  const { x, y } = unitVectorTowardRingId(layout, key)
  const anchors = [0, 6, -6, 12, -12].map((shift) => ({ x: at.x - shift * y, y: at.y + shift * x }))
  const text = layout.notation?.formatKey(key) ?? `${key}`
  return { text, tone: isLost ? 'failed' : 'key', size: 'smallText', anchors, gap: 11, isInward: isLost }
}

function labelTargetKey(shape: RingKeyShape, layout: SizedRingLayout): CaptionOptions {
  const short = labelKeyByNumber(shape, layout)
  return [
    { ...short, text: `key ${shape.key}`, size: 'largeText', gap: 14 },
    { ...short, gap: 24 },
  ]
}

function labelKeyWithNoun(shape: RingKeyShape, layout: SizedRingLayout): CaptionOptions {
  const short = labelKeyByNumber(shape, layout)
  return [{ ...short, text: `key ${shape.key}` }, short]
}

const labelNamedNode = ({ id, at, radius }: RingNodeShape): CaptionOptions =>
  [6, 24].map((gap) => ({ text: `node ${id}`, tone: 'muted', size: 'smallText', anchors: [at], gap: radius + gap }))

/** Only the topmost key has its noun. In a crowded sector, one example represents the unchanged keys. */
function labelKeysOfStep(keys: readonly RingKeyShape[], layout: SizedRingLayout, isCrowded: boolean): CaptionOptions[] {
  const named = keys.filter(({ tone }) => tone === 'plain' || tone === 'inFlight' || tone === 'unavailable')
  if (named.length > MAX_CAPTIONS_OF_A_KIND) return []
  const sorted = sort(named, ({ at }) => at.y)
  const examples = sorted.filter(({ tone }) => isCrowded && tone === 'plain')
  const captions = withoutItems(sorted, examples).map((shape, i) =>
    i === 0 ? labelKeyWithNoun(shape, layout) : [labelKeyByNumber(shape, layout)],
  )
  return [...captions, examples.map((shape) => labelBesideKey(shape, layout))]
}

/** Labels a key on the same line as its diamond, inside the ring, so that the label cannot belong to a neighbor. */
function labelBesideKey({ key, at }: RingKeyShape, { centre, sizes }: SizedRingLayout): CaptionOption {
  const text = `key ${key}`
  const x = at.x + Math.sign(centre.x - at.x) * (sizes.smallText + estimateTextWidth(text, sizes.smallText) / 2)
  const anchors = [-3, 0, 3, 6].map((shift) => ({ x, y: at.y + Math.sign(centre.y - at.y) * shift }))
  return { text, tone: 'key', size: 'smallText', anchors }
}

/** Labels an interval inside its sector, or beside an edge of the sector. */
function labelInterval({ from, to, notation, heading, tone }: ShadedInterval, layout: RingLayout): CaptionOptions {
  const [start, span] = [ringAngleAtId(layout, from), clockwiseAngle(layout, from, to)]
  const pointsInSector = (radiusShares: number[], spanShares: number[]) =>
    radiusShares.flatMap((share) =>
      spanShares.map((t) => ringPointAtAngle(layout, start + t * span, (share - 1) * layout.radius)),
    )
  const anchors = pointsInSector([0.62, 0.52, 0.7, 0.42], [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2])
  const onEdges = [0.4, 0.25, 0.55, 0.1, 0].flatMap((share) =>
    [to, from].map((id) => ringPointAtId(layout, id, (share - 1) * layout.radius)),
  )
  const isLarge = layout.radius > 180
  const full = { text: notation, heading, tone, size: isLarge ? 'hugeText' : 'largeText' } as const
  const short = { text: notation, tone, size: 'mediumText' } as const
  const awayFromRing = pointsInSector([0.52, 0.56], [0.5, 0.62, 0.66, 0.38, 0.34])
  return [
    { ...full, anchors },
    { ...full, size: 'largeText', anchors },
    // On a small ring, a caption beside a wide sector would be too far from its arc, so the notation alone goes inside.
    { ...short, anchors: span > Math.PI / 3 && !isLarge ? [...awayFromRing, ...anchors] : [] },
    { ...full, anchors: onEdges, gap: 9 },
    { ...short, anchors },
    { ...short, anchors: onEdges, gap: 7 },
  ]
}

/** Warns that distances on the ring do not match the differences between identifiers. */
function warnOfDistortion(layout: RingLayout): CaptionOptions {
  const id = layout.spread?.compressedId
  if (id === undefined) return []
  const anchors = [0, 0.2, -0.2].map((turn) => ringPointAtAngle(layout, ringAngleAtId(layout, id) + turn))
  return [{ text: 'not to scale', tone: 'muted', size: 'smallText', anchors, gap: 12, isInward: true }]
}

/** Labels every eighth tick of the ring, outside it (`side` is 1) or inside it (-1). */
export function labelRingTicks({ layout, pieces }: RingViewport, side: 1 | -1, isLabeled = (_id: number) => true) {
  const { smallText } = layout.sizes
  return layOutRingTicks(layout, pieces)
    .labeledIds.filter(isLabeled)
    .map((id): CaptionOptions => {
      const halfWidth = (Math.abs(unitVectorTowardRingId(layout, id).x) * estimateTextWidth(`${id}`, smallText)) / 2
      const anchor = ringPointAtId(layout, id, side * (1.46 * smallText + halfWidth))
      return [{ text: `${id}`, tone: 'muted', size: 'smallText', anchors: [anchor] }]
    })
}

/** Returns a note such as "4 pointers changed during this run", which explains why those pointers are highlighted. */
const explainChangedPointers = (
  { changes, since }: RecentPointerChanges,
  { centre, radius }: RingLayout,
): CaptionOptions => [
  {
    heading: `${formatCount(changes.length, 'pointer')} changed`,
    text: { start: 'during this run', crash: 'since the crash', join: 'since you added a node' }[since],
    tone: 'changed',
    anchors: [0, 0.3, -0.3].map((share) => ({ x: centre.x, y: centre.y + share * radius })),
  },
]
