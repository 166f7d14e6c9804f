import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { RingLayout } from '../../dht/ring/ringGeometry.ts'
import type { FingerRow } from '../model/fingerRows.ts'
import type { FingerHighlight, FingerTableModel } from '../model/fingerTable.ts'
import { getDistanceOpacity, type LookupDistances } from '../model/lookupDistances.ts'
import type { CaptionRequest } from './captionPlacement.ts'

/** A clockwise arc outside the ring that measures a distance between two identifiers. */
interface MeasuringArc {
  readonly from: DhtId
  readonly to: DhtId
  /** The distance from the ring, in pixels. */
  readonly offset: number
  readonly tone: CaptionRequest['tone']
  readonly opacity: number
  readonly text: string
  /** The identifier at which the arc started one hop earlier. The arc shrinks from there. */
  readonly previousFrom?: DhtId | undefined
}

/** A dot outside the ring that marks an identifier. */
interface IdentifierMarker {
  readonly id: DhtId
  readonly offset: number
  readonly tone: CaptionRequest['tone']
  readonly text: string
  /** A smaller line above the text. */
  readonly heading?: string
  /** Whether a line connects the marker to the ring. */
  readonly isPinned: boolean
}

/** The measurements around the ring: either the distances of a lookup, or the starts of a node's fingers. */
export interface RingMeasurements {
  readonly arcs: readonly MeasuringArc[]
  readonly markers: readonly IdentifierMarker[]
}

/** The distances of the arcs from the ring, in pixels before zoom. Only the latest three hops get an arc. */
const ARC_OFFSETS = [29, 36.5, 44] as const

/** Lays out one arc from each of the latest nodes of a lookup to its key. The shortest arc is the outermost. */
export function layOutDistanceArcs({ key, nodes }: LookupDistances, { zoom }: RingLayout): RingMeasurements {
  const shown = nodes.filter(({ distance }) => distance > 0).slice(-ARC_OFFSETS.length)
  const arcs = shown.map(({ id, distance }, i): MeasuringArc => {
    const hopsAgo = shown.length - 1 - i
    return {
      from: id,
      to: key,
      offset: (ARC_OFFSETS[i] as number) * zoom,
      tone: 'key',
      opacity: getDistanceOpacity(hopsAgo),
      text: `distance ${distance}`,
      previousFrom: hopsAgo === 0 ? shown[i - 1]?.id : undefined,
    }
  })
  const offset = arcs.at(-1)?.offset ?? ARC_OFFSETS[0] * zoom
  return { arcs, markers: [{ id: key, offset, tone: 'key', text: `key ${key}`, isPinned: true }] }
}

export const FINGER_HIGHLIGHT_TONES = { changed: 'changed', used: 'test', selected: 'selected' } as const

/**
 * Lays out a ruler from a node to the start of the highlighted finger, or else of the last finger. The earlier starts
 * are labeled with their distances from the node, which double each time.
 */
export function layOutFingerStarts(
  { owner, rows }: FingerTableModel,
  highlight: FingerHighlight | undefined,
  { zoom }: RingLayout,
): RingMeasurements {
  const offset = (ARC_OFFSETS[0] + 3) * zoom
  const last = highlight?.last ?? rows.length - 1
  const tone = highlight ? FINGER_HIGHLIGHT_TONES[highlight.tone] : 'muted'
  const markers = rows.slice(0, last + 1).map(({ i, start }): IdentifierMarker => {
    const marker = { id: start, offset, tone, isPinned: i === last } as const
    return i === last
      ? { ...marker, heading: `${owner} + ${2 ** i}`, text: `start ${start}` }
      : { ...marker, text: `+${2 ** i}` }
  })
  const to = (rows[last] as FingerRow).start
  return {
    arcs: [{ from: owner, to, offset, tone, opacity: highlight ? 0.5 : 0.22, text: '' }],
    markers: markers.toReversed(),
  }
}
