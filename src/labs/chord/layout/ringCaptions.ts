import { range, sort } from 'd3-array'
import { withoutItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { distance, type PixelRect, type Point, pointOnCurve, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../scene/graphics/messagePlacement.ts'
import {
  clockwiseAngle,
  type RingLayout,
  ringAngleAtId,
  ringIdAtPoint,
  ringPointAtAngle,
  ringPointAtId,
  unitVectorTowardRingId,
} from '../../dht/ring/ringGeometry.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { layOutRingTicks } from '../../dht/ring/ringTicks.ts'
import { CHORD_POINTER_NAMES, type RecentPointerChanges } from '../model/pointerChanges.ts'
import type { ShadedInterval } from '../model/stepInterval.ts'
import {
  type CaptionRequest,
  placeRingCaptions,
  type RingCaption,
  rectsAlongCurve,
  samplePointsOnCurve,
  samplePointsOnSegment,
} from './captionPlacement.ts'
import type { RingKeyShape } from './keyShapes.ts'
import { squareAroundRingNode } from './nodeShapes.ts'
import type { ChordRingShapes } from './ringShapes.ts'
import type { RingViewport } from './ringViewport.ts'

/** The places for a caption along a line, as fractions of its length, best first. */
const LINE_FRACTIONS = [0.55, 0.65, 0.45, 0.75, 0.35, 0.25, 0.85] as const
/** With more hops or highlighted keys than this, their captions would clutter the figure. */
const MAX_CAPTIONS_OF_A_KIND = 8
/** In a smaller ring, the labels of the ticks would fill the whole inside. In pixels. */
const MIN_RADIUS_FOR_SCALE = 105
/** In pixels before zoom. */
const MIN_RADIUS_FOR_ALL_KEYS = 175
/** The distance between the points that represent an arc in collision tests, in pixels. */
const ARC_SAMPLE_DISTANCE = 10

/** A caption would hide most of a shorter arrow, so it goes beside that arrow. In pixels before zoom. */
const MIN_INTERRUPTED_LENGTH = 130

/** The space that a hop's caption keeps from other arrows if it can, so that it clearly belongs to its own arrow. */
const HOP_CLEARANCE = 22
/** A caption outside the ring stays within the margins of the text on a phone. In pixels. */
const SIDE_MARGIN = 16

const FINGER_CAPTION_TONES = {
  plain: 'muted',
  old: 'muted',
  faint: 'muted',
  new: 'changed',
  test: 'test',
  selected: 'selected',
  wrong: 'wrong',
} as const

/** The order in which the arrows of one kind are offered its caption. */
const POINTER_TONES_BY_IMPORTANCE = ['new', 'wrong', 'plain', 'background', 'faint']

/** Returns a request that tries each of the given requests in turn. */
const firstThatFits = (requests: readonly CaptionRequest[]): CaptionRequest[] =>
  requests.reduceRight<CaptionRequest[]>(([fallback], request) => [{ ...request, fallback }], [])

const anchorsAlong = (line: readonly Point[]): Point[] =>
  LINE_FRACTIONS.map((fraction) => line[Math.round(fraction * (line.length - 1))] as Point)

/**
 * Labels the marks on the ring, the most important first.
 *
 * @param note a text for the middle of the ring.
 */
export function layOutRingCaptions(shapes: ChordRingShapes, note?: CaptionRequest): RingCaption[] {
  const { scene, keys, messages, interval, measurements, paths = [], replicas = [] } = shapes
  const { layout } = scene
  const { zoom, centre } = layout
  const lines: (readonly Point[])[] = []
  const addLine = (line: readonly Point[]) => {
    lines.push(line)
    return line
  }
  const captionsOfLine = (text: string, tone: CaptionRequest['tone'], line: readonly Point[], isInward = true) => {
    const anchors = anchorsAlong(line)
    // On a phone, the only space outside the ring may be in a corner, above the arrowhead.
    const nearEnd = isInward ? [] : line.slice(-3)
    const gap = tone === 'changed' ? 10 : isInward ? 6 : 9
    const beside = { text, tone, anchors: [...anchors, ...nearEnd], gap, isInward, sideMargin: SIDE_MARGIN }
    const isLong = distance(line[0] as Point, line.at(-1) as Point) >= MIN_INTERRUPTED_LENGTH * zoom
    // Fingers fan out from one node, so they have more space toward their ends.
    const nearTarget = isInward ? [line[Math.round(0.7 * (line.length - 1))] as Point] : []
    const onLine = { text, tone, anchors: [...nearTarget, ...anchors], line }
    return isLong && tone !== 'changed' ? [onLine, beside] : [beside, onLine]
  }

  const markers = (measurements?.markers ?? []).map(({ id, offset, tone, text, heading, isPinned }): CaptionRequest => {
    const at = ringPointAtId(layout, id, offset)
    // The shortest jumps end close together, so their labels may move back toward the node.
    const earlier = [6, 12].map((shift) =>
      ringPointAtAngle(layout, ringAngleAtId(layout, id) - shift / layout.radius, offset),
    )
    if (!isPinned) return { text, tone, anchors: [at, ...earlier], gap: 9 }
    const anchors = [at, ringPointAtId(layout, id)]
    addLine(samplePointsOnSegment(at, ringPointAtId(layout, id)))
    const oneLine = { text, tone, anchors, gap: 16 }
    return { text, heading, tone, size: 17, anchors: [at], gap: 9, fallback: { ...oneLine, gap: 7, fallback: oneLine } }
  })

  const arcs = (measurements?.arcs ?? []).toReversed().map(({ from, to, offset, tone, text }): CaptionRequest => {
    const angle = clockwiseAngle(layout, from, to)
    const count = Math.ceil((angle * (layout.radius + offset)) / ARC_SAMPLE_DISTANCE)
    const start = ringAngleAtId(layout, from)
    const line = addLine(range(count + 1).map((i) => ringPointAtAngle(layout, start + (angle * i) / count, offset)))
    const caption = {
      text,
      tone,
      anchors: [...(tone === 'key' ? line.slice(0, 1) : []), ...anchorsAlong(line)],
      gap: 9,
    }
    return tone === 'key' ? { ...caption, fallback: { ...caption, text: text.replace(/\D+/, '') } } : caption
  })

  const hops = [
    // The last hops choose first, and a cramped hop has only one place for its caption.
    ...shapes.route
      .toSorted((a, b) => Number(a.isCramped) - Number(b.isCramped))
      .map((hop) => ({ ...hop, finger: hop.reason })),
    ...messages.map((hop) => ({ ...hop, label: '', isCramped: false })),
  ].flatMap(({ curve, hop, finger, isCramped, label = '' }) => {
    const line = addLine(samplePointsOnCurve(curve))
    const anchors = anchorsAlong(line)
    const text = hop === undefined || shapes.route.length > MAX_CAPTIONS_OF_A_KIND ? label : `hop ${hop}`
    const caption = { text, tone: 'test', size: 15, anchors, gap: 8, isInward: true } as const
    if (label) return { text, tone: 'test', isMessage: true, anchors, line, fallback: caption } as const
    const captions = text && finger ? [{ ...caption, text: `${text}: ${finger}` }, caption] : [caption]
    return firstThatFits(captions.flatMap((one) => [{ ...one, clearance: isCramped ? 0 : HOP_CLEARANCE }, one]))
  })

  const fingers = shapes.fingers.toReversed().flatMap(({ label, curve, tone, isPastKey, from, to }) => {
    const line = addLine(samplePointsOnCurve(curve))
    // Two nodes that fall back on each other share one line, which needs only one label.
    if (from > to && shapes.fingers.some((other) => other.from === to && other.to === from)) return []
    const captionTone = FINGER_CAPTION_TONES[tone]
    const texts = isPastKey ? [`${label}: past the key`, label] : [label]
    const captions: CaptionRequest[] = texts.flatMap((text) => captionsOfLine(text, captionTone, line))
    if (label.startsWith('fingers')) {
      // Beside a short arrow, the label needs two lines, or has space only for the numbers.
      const numbers = captionsOfLine(label.replace('fingers ', ''), captionTone, line)
      captions.push(...numbers.map((caption) => ({ ...caption, heading: 'fingers' })))
      if (tone !== 'faint') captions.push(...numbers)
    }
    // On a small ring, the new finger must not be the only one without a label.
    if (tone === 'new') captions.push({ text: label, tone: captionTone, anchors: [ringPointAtId(layout, to)], gap: 28 })
    if (label === 'successor 1') {
      // The arrows to the other successors leave no space beside the first, but the outside of the ring is free.
      // The label of a longer arrow would seem to name a node that the arrow passes.
      const onRing = ringPointAtId(layout, ringIdAtPoint(layout, pointOnCurve(curve, 0.5)))
      captions.push({ text: label, tone: captionTone, anchors: [onRing], gap: 14 })
    }
    return firstThatFits(captions)
  })

  for (const { points } of [...shapes.pointers, ...paths]) addLine(points)
  // Each kind of pointer is labeled once, on the arrow that matters most.
  const pointers = CHORD_POINTER_NAMES.flatMap((name) => {
    const arrows = shapes.pointers.filter(({ kind, tone }) => kind === name && tone !== 'old')
    // If the sentence is about a wrong pointer, a label on a correct one would seem to name the wrong node.
    const hasWrong = arrows.some(({ tone }) => tone === 'wrong')
    const candidates = sort(arrows, ({ tone }) => POINTER_TONES_BY_IMPORTANCE.indexOf(tone))
      .filter(({ tone }) => !hasWrong || tone === 'wrong' || tone === 'new')
      .slice(0, MAX_CAPTIONS_OF_A_KIND)
      .flatMap(({ tone, points, isNested }): CaptionRequest[] => {
        const plainTone = name === 'successor' && tone === 'plain' ? 'selected' : 'muted'
        const captionTone = tone === 'new' ? 'changed' : tone === 'wrong' ? tone : plainTone
        // Outside the ring, the caption of a nested arrow would touch the arrow above it.
        if (isNested && tone === 'new') {
          // In a sector that also holds a message, the caption would be one text too many.
          if (interval && shapes.route.length > 0) return []
          const anchors = anchorsAlong(points).map((at) => ringPointAtId(layout, ringIdAtPoint(layout, at)))
          // Without the word "new", a caption this far from its arrow would seem to name a key on the ring.
          return [{ text: `new ${name}`, tone: captionTone, anchors, gap: 12, isInward: true }]
        }
        const captions = captionsOfLine(name, captionTone, points, name === 'predecessor')
        // A predecessor's arrow often crosses the shaded interval, where a caption's background would be a hole.
        const placeable = captions.filter((caption) => name === 'successor' || !('line' in caption))
        if (tone !== 'new') return placeable
        // The new pointer is the main event, so its caption may interrupt the old pointer.
        const line = shapes.pointers.find((old) => old.kind === name && old.tone === 'old')?.points
        const acrossOld = {
          text: name,
          heading: 'new',
          tone: captionTone,
          anchors: anchorsAlong(points),
          line,
        } as const
        return [...placeable, { ...acrossOld, gap: 6, isInward: true }]
      })
    return firstThatFits(candidates)
  })

  // On a small ring, the label of the reply in a kept sector fits only across its first edge.
  const edges = interval && interval.tone !== 'wrong' ? [...(interval.isKept ? [] : [interval.from]), interval.to] : []
  for (const id of edges) addLine(samplePointsOnSegment(centre, ringPointAtId(layout, id)))

  const pinned = measurements?.markers.find(({ isPinned }) => isPinned)
  const pinnedKey = pinned?.tone === 'key' && pinned.id
  const [targets, otherKeys] = [true, false].map((isTarget) => {
    const named = keys.filter(
      ({ key, tone }) =>
        tone !== 'faint' && tone !== 'identifier' && key !== pinnedKey && (tone === 'target') === isTarget,
    )
    if (named.length > MAX_CAPTIONS_OF_A_KIND) return []
    // The sector of a small ring has space for only one example of the keys that the step leaves alone.
    const isCrowded = interval !== undefined && layout.radius < MIN_RADIUS_FOR_ALL_KEYS * zoom
    const sorted = sort(named, ({ at }) => at.y)
    const examples = sorted.filter(({ tone }) => isCrowded && tone === 'plain')
    const labeled = withoutItems(sorted, examples)
    const captions = labeled.map(({ key, at, tone }, i): CaptionRequest => {
      const isLost = tone === 'unavailable'
      // Beside a node, the caption needs to move a little along the ring.
      const { x, y } = unitVectorTowardRingId(layout, key)
      const anchors = [0, 6, -6, 12, -12].map((shift) => ({ x: at.x - shift * y * zoom, y: at.y + shift * x * zoom }))
      const short = {
        text: `${key}`,
        tone: isLost ? 'wrong' : 'key',
        size: 13,
        anchors,
        gap: 11,
        isInward: isLost,
      } as const
      if (isTarget) return { ...short, text: `key ${key}`, size: 17, gap: 14, fallback: { ...short, gap: 24 } }
      return i === 0 ? { ...short, text: `key ${key}`, fallback: short } : short
    })
    return [...captions, ...firstThatFits(examples.map((key) => createCaptionBesideKey(key, layout)))]
  }) as [CaptionRequest[], CaptionRequest[]]

  const hasScale = areRingNodesDrawnAsDots(scene.snapshot.ids.length) && layout.radius >= MIN_RADIUS_FOR_SCALE
  const requests = [
    ...markers.filter(({ fallback }) => fallback),
    ...targets,
    ...(interval && interval.tone !== 'wrong' ? createIntervalCaption(interval, layout) : []),
    ...arcs,
    ...hops.toReversed(),
    ...fingers,
    ...pointers,
    ...otherKeys,
    ...(note ? [note] : []),
    ...markers.filter(({ fallback }) => !fallback),
    ...createDistortionCaption(layout),
    // The nodes of a small ring show their identifiers, so only the origin needs a label.
    ...createTickCaptions(scene, -1).filter(({ text }) => hasScale || text === '0'),
  ].filter(({ text }) => text !== '')

  const rects = [
    ...listNodeObstacles(shapes, zoom),
    ...messages.map((message) => getMessageRectBetweenSteps(message, zoom)),
    ...keys.map(({ at }) => rectCenteredAt(at, 10 * zoom)),
    // The caption of another finger must not seem to belong to the new one.
    ...shapes.fingers.flatMap(({ tone, curve }) => (tone === 'new' ? rectsAlongCurve(curve, 8 * zoom) : [])),
    ...paths.map(({ numberAt }) => rectCenteredAt(numberAt, 22 * zoom)),
    ...replicas.map(({ at, key }) => rectCenteredAt(at, 2 * estimateTextWidth(`${key}0`, 14 * zoom), 16 * zoom)),
  ]
  return placeRingCaptions(layout, requests, { rects, lines })
}

/** Returns the areas that the nodes and their labels cover. */
export function listNodeObstacles(
  { nodes, names, newcomer }: Pick<ChordRingShapes, 'nodes' | 'names' | 'newcomer'>,
  zoom: number,
): PixelRect[] {
  const labels = [...names, ...nodes.flatMap(({ id, labelAt }) => (labelAt ? { id, at: labelAt } : []))]
  return [
    ...[...nodes, ...(newcomer ? [newcomer] : [])].map(squareAroundRingNode),
    ...labels.map(({ id, at }) => rectCenteredAt(at, estimateTextWidth(`${id}`, 15 * zoom), 18 * zoom)),
  ]
}

/** Labels a key on the same line as its diamond, inside the ring, so that the label cannot belong to a neighbor. */
function createCaptionBesideKey({ key, at }: RingKeyShape, { centre, zoom }: RingLayout): CaptionRequest {
  const text = `key ${key}`
  const x = at.x + Math.sign(centre.x - at.x) * (13 + estimateTextWidth(text, 13) / 2) * Math.max(1, zoom)
  const anchors = [-3, 0, 3, 6].map((shift) => ({ x, y: at.y + Math.sign(centre.y - at.y) * shift }))
  return { text, tone: 'key', size: 13, anchors }
}

/** Labels an interval on its arc, inside its sector, or beside an edge of the sector. */
function createIntervalCaption(
  { from, to, notation, heading, tone }: ShadedInterval,
  layout: RingLayout,
): CaptionRequest[] {
  const [start, span] = [ringAngleAtId(layout, from), clockwiseAngle(layout, from, to)]
  const pointsInSector = (radiusShares: number[], spanShares: number[]) =>
    radiusShares.flatMap((share) =>
      spanShares.map((t) => ringPointAtAngle(layout, start + t * span, (share - 1) * layout.radius)),
    )
  const anchors = pointsInSector([0.62, 0.52, 0.7, 0.42], [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2])
  const size = layout.radius > 180 * layout.zoom ? 24 : 18
  const caption = { text: notation, heading, tone, size }
  const onEdges = [0.4, 0.25, 0.55, 0.1, 0].flatMap((share) =>
    [to, from].map((id) => ringPointAtId(layout, id, (share - 1) * layout.radius)),
  )
  const short = { text: notation, tone, size: 16 }
  const awayFromRing = pointsInSector([0.52, 0.56], [0.5, 0.62, 0.66, 0.38, 0.34])
  return firstThatFits([
    { ...caption, anchors },
    { ...caption, size: 18, anchors },
    // On a small ring, a caption beside a wide sector would be too far from its arc, so the notation alone goes inside.
    ...(span > Math.PI / 3 && size < 24 ? [{ ...short, anchors: [...awayFromRing, ...anchors] }] : []),
    { ...caption, anchors: onEdges, gap: 9 },
    { ...short, anchors },
    { ...short, anchors: onEdges, gap: 7 },
  ])
}

/** Warns that distances on the ring do not match the differences between identifiers. */
function createDistortionCaption(layout: RingLayout): CaptionRequest[] {
  const id = layout.spread?.compressedId
  if (id === undefined) return []
  const anchors = [0, 0.2, -0.2].map((turn) => ringPointAtAngle(layout, ringAngleAtId(layout, id) + turn))
  return [{ text: 'not to scale', tone: 'muted', size: 13, anchors, gap: 12, isInward: true }]
}

/** Labels every eighth tick of the ring, outside it (`side` is 1) or inside it (-1). */
export function createTickCaptions({ layout, pieces }: RingViewport, side: 1 | -1): CaptionRequest[] {
  return layOutRingTicks(layout, pieces).labeledIds.map((id) => {
    const halfWidth = (Math.abs(unitVectorTowardRingId(layout, id).x) * estimateTextWidth(`${id}`, 13)) / 2
    const anchor = ringPointAtId(layout, id, side * (19 + halfWidth) * Math.max(1, layout.zoom))
    return { text: `${id}`, tone: 'muted', size: 13, anchors: [anchor] }
  })
}

/** Returns a note such as "4 pointers changed during this run", which explains why those pointers are highlighted. */
export function createChangedPointersCaption(
  { changes, since }: RecentPointerChanges,
  { centre, radius }: RingLayout,
): CaptionRequest {
  return {
    heading: `${formatCount(changes.length, 'pointer')} changed`,
    text: { start: 'during this run', crash: 'since the crash', join: 'since you added a node' }[since],
    tone: 'changed',
    anchors: [0, 0.3, -0.3].map((share) => ({ x: centre.x, y: centre.y + share * radius })),
  }
}
