import { min } from 'd3-array'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { ringAngleAtId } from '../../../scene/graphics/ringGeometry.ts'
import type { Tone } from '../../../scene/graphics/tones.ts'
import { distanceFromRingToFigureEdge } from '../../dht/ring/ringPointers.ts'
import type { FingerRow } from '../model/fingerRows.ts'
import type { FingerHighlight, FingerTableModel } from '../model/fingerTable.ts'
import { getDistanceOpacity, type LookupDistances } from '../model/lookupDistances.ts'
import type { CaptionOptions } from './captionPlacement.ts'

/** A clockwise arc outside the ring that measures a distance between two identifiers. */
export interface MeasuringArc {
  readonly from: DhtId
  readonly to: DhtId
  /** The distance from the ring. */
  readonly offset: number
  readonly tone: Tone
  readonly opacity: number
  readonly width?: number
  readonly isDashed?: boolean
  /** The distance that the arc's caption names. */
  readonly distance?: number
  /** The identifier at which the arc started one hop earlier. The arc shrinks from there. */
  readonly previousFrom?: DhtId | undefined
}

/** A dot outside the ring that marks an identifier. */
export interface IdentifierMarker {
  readonly id: DhtId
  readonly offset: number
  readonly tone: Tone
  readonly text: string
  /** A smaller line above the text. */
  readonly heading?: string
  /** Whether a line connects the marker to the ring. */
  readonly isPinned: boolean
}

/** A short line across the ring or across an arc. */
interface MeasuringTick extends Pick<IdentifierMarker, 'id' | 'offset' | 'tone'> {
  readonly length: number
}

/** The measurements around the ring: the distances of a lookup, or the starts of fingers. */
export interface RingMeasurements {
  readonly arcs: readonly MeasuringArc[]
  readonly markers: readonly IdentifierMarker[]
  readonly ticks?: readonly MeasuringTick[]
  /** The labels of the ticks. */
  readonly captions?: readonly CaptionOptions[]
}

/** The distances of the arcs from the ring. Only the latest three hops get an arc. */
const ARC_OFFSETS = [29, 36.5, 44] as const

/** A large ring has a wider margin, so its arcs keep more distance from the nodes and from each other. */
const getArcOffset = (index: number, { radius }: RingLayout): number =>
  (ARC_OFFSETS[index] as number) + (radius > 200 ? 4 + 4 * index : 0)

/** Lays out one arc from each of the latest nodes of a lookup to its key. The shortest arc is the outermost. */
export function layOutDistanceArcs({ key, nodes }: LookupDistances, layout: RingLayout): RingMeasurements {
  const shown = nodes.filter(({ distance }) => distance > 0).slice(-ARC_OFFSETS.length)
  const arcs = shown.map(({ id, distance }, i): MeasuringArc => {
    const hopsAgo = shown.length - 1 - i
    return {
      from: id,
      to: key,
      offset: getArcOffset(i, layout),
      tone: 'key',
      opacity: getDistanceOpacity(hopsAgo),
      distance,
      previousFrom: hopsAgo === 0 ? shown[i - 1]?.id : undefined,
    }
  })
  const offset = arcs.at(-1)?.offset ?? getArcOffset(0, layout)
  return { arcs, markers: [{ id: key, offset, tone: 'key', text: `key ${key}`, isPinned: true }] }
}

/**
 * Lays out why a hop halves the distance: the jump of the chosen finger falls short of the key, and the jump of the next
 * finger, which is twice as long, passes it.
 */
export function layOutHalvingArcs({ owner, rows, search, highlight }: FingerTableModel, layout: RingLayout) {
  const [chosen, longer] = rows.slice(highlight?.last)
  if (!search || highlight?.tone !== 'used' || !chosen || !longer) return undefined
  const distance = (search.key - owner + layout.size) % layout.size
  // A finger is also skipped if its jump falls short but its node lies past the key. These arcs cannot explain that.
  if (2 ** longer.i <= distance) return undefined
  const ends: readonly Pick<IdentifierMarker, 'id' | 'tone' | 'text'>[] = [
    { id: chosen.start, tone: 'message', text: `jump ${2 ** chosen.i}` },
    { id: search.key, tone: 'key', text: `distance ${distance}` },
    { id: longer.start, tone: 'changed', text: `jump ${2 ** longer.i}: too far` },
  ]
  // The shortest arc is the outermost, so that no arc runs through a label.
  const markers = ends.map((end, i) => ({ ...end, offset: getArcOffset(2 - i, layout), isPinned: true }))
  const arcs = markers.map(({ id, offset, tone }) => ({ from: owner, to: id, offset, tone, opacity: 1 }))
  return { arcs, markers }
}

const FINGER_HIGHLIGHT_TONES = { changed: 'changed', used: 'message', selected: 'strong' } as const

/** The starts of shorter jumps would merge into one dot. */
const MIN_JUMP_LENGTH = 8

/** The largest distance between two nested arcs, and the space that a label needs outside them. */
const RULER = { maxStep: 11, minStep: 5, label: 22 } as const

/**
 * Lays out one arc from a node to each start of its fingers, the shortest outermost, so that the doubling is visible.
 * Near the edge of the figure, the arcs merge into one ruler. The arcs grow in number while the node fills its table.
 */
export function layOutFingerStarts(
  { owner, rows }: FingerTableModel,
  highlight: FingerHighlight | undefined,
  layout: RingLayout,
): RingMeasurements {
  const { radius, size } = layout
  const innermost = getArcOffset(0, layout)
  const isLong = ({ i }: FingerRow) => (2 * Math.PI * (radius + innermost) * 2 ** i) / size >= MIN_JUMP_LENGTH
  const levelOf = (i: number) => rows.length - 1 - i
  const spaceAt = (id: number) =>
    distanceFromRingToFigureEdge(layout, ringAngleAtId(layout, id)) - innermost - RULER.label
  const nested = rows.slice(0, -1).filter(isLong)
  const fit = min(nested, ({ i }) => Math.min(...[0, 0.5, 1].map((t) => spaceAt(owner + t * 2 ** i))) / levelOf(i)) ?? 0
  const step = fit < RULER.minStep ? 0 : Math.min(fit, RULER.maxStep)
  const known = rows.filter(({ i, after }) => after !== undefined || i <= (highlight?.last ?? -1))
  const shown = (known.length > 0 ? known : rows).filter((row) => isLong(row) || row.i === highlight?.last)
  const tone = highlight ? FINGER_HIGHLIGHT_TONES[highlight.tone] : 'changed'
  const markers = shown.toReversed().map(({ i, start: id }): IdentifierMarker => {
    const marker = { id, tone, offset: innermost + step * Math.min(levelOf(i), nested.length) }
    return i === highlight?.last
      ? { ...marker, isPinned: true, heading: `${owner} + ${2 ** i}`, text: `start ${id}` }
      : { ...marker, isPinned: false, text: `+${2 ** i}` }
  })
  const arcs = (step > 0 ? markers : markers.slice(0, 1)).map(({ id, offset, isPinned }) => ({
    from: owner,
    to: id,
    offset,
    tone,
    opacity: isPinned && step > 0 ? 1 : 0.35,
  }))
  return { arcs, markers }
}

/** Whether the ruler shows a node's jumps. They are distances, so they have the color of a lookup's distances. */
export const hasFingerRuler = (measurements: RingMeasurements | undefined): boolean =>
  measurements?.arcs[0]?.tone === 'changed' && measurements.markers.length > 0
