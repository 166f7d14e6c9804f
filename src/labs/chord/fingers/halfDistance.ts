import { pairs } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type RingLayout, ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import type { CaptionOptions } from '../layout/captionPlacement.ts'
import { layOutDistanceArcs, type MeasuringArc, type RingMeasurements } from '../layout/ringMeasurements.ts'
import type { ChordRingShapes } from '../layout/ringShapes.ts'
import { findLookupDistances } from '../model/lookupDistances.ts'
import { configOf, findMemberBefore, membersOf } from '../model/ringTruth.ts'
import type { ChordFrame } from '../typedRun.ts'

/**
 * Half the distance from a node of a lookup to the key's predecessor. With correct fingers, the node's hop covers it
 * (Stoica et al. 2003, theorem IV.2).
 */
export interface HalfDistance {
  readonly from: DhtId
  readonly predecessor: DhtId
  /** The clockwise distance from `from` to the predecessor. */
  readonly distance: number
  /** The position halfway to the predecessor, which can lie between two identifiers. */
  readonly halfway: number
  readonly isCovered: boolean
}

/** Returns the half distance of each hop that the request of the last step has chosen, if that request uses fingers. */
export function listHalfDistances(frame: ChordFrame): HalfDistance[] {
  const { bits, routing } = configOf(frame)
  const size = 2 ** bits
  const lookup = findLookupDistances(frame, size)
  const predecessor = lookup && findMemberBefore(membersOf(frame), lookup.key)
  if (lookup === undefined || predecessor === undefined || (lookup.routing ?? routing) !== 'finger') return []
  return pairs(lookup.nodes).flatMap(([node, next]) => {
    const remaining = (predecessor - node.id + size) % size
    // The predecessor's own hop only hands the request over, and a hop to a crashed node covers nothing.
    if (remaining === 0 || remaining >= node.distance || !isNodeUp(frame, next.id)) return []
    const halfway = (node.id + remaining / 2) % size
    return {
      from: node.id,
      predecessor,
      distance: remaining,
      halfway,
      isCovered: node.distance - next.distance >= remaining / 2,
    }
  })
}

/** Lays out the whole distances to the key's predecessor, for a figure that does not measure those to the key. */
export function layOutDistancesToPredecessor(halves: readonly HalfDistance[], layout: RingLayout): RingMeasurements {
  const nodes = halves.map(({ from, distance }) => ({ id: from, distance }))
  const { arcs } = layOutDistanceArcs({ key: halves[0]?.predecessor ?? 0, nodes }, layout)
  return { arcs: arcs.map((arc) => ({ ...arc, tone: 'muted', opacity: 1, width: 1.5 })), markers: [] }
}

/** The places for a label on the half of an arc, as fractions of that half before its end. */
const LABEL_POSITIONS = [0, 0.15, 0.3, 0.45, 0.6] as const

/** Outside a ring of dots, the labels of the nodes leave no space for an arc. */
const OFFSET_INSIDE_RING = -14

/**
 * Marks the half distance on each arc that measures a distance. Without such arcs, the latest half distance
 * is drawn inside the ring.
 */
export function addHalfDistances(
  { measurements, viewport: { layout } }: ChordRingShapes,
  halves: readonly HalfDistance[],
): RingMeasurements | undefined {
  const marks = (measurements ? halves : halves.slice(-1)).flatMap((half) => {
    const offset = measurements ? measurements.arcs.find(({ from }) => from === half.from)?.offset : OFFSET_INSIDE_RING
    return offset === undefined
      ? []
      : { ...half, offset, tone: half.isCovered ? ('message' as const) : ('changed' as const) }
  })
  const latest = marks.at(-1)
  if (latest === undefined) return measurements
  const arcs = marks.map(({ from, halfway, offset, tone, isCovered }): MeasuringArc => {
    const opacity = from === latest.from || !isCovered ? 1 : 0.6
    return { from, to: halfway, offset, tone, opacity, width: 5, isDashed: !isCovered }
  })
  const label = (options: typeof marks): CaptionOptions =>
    [`halfway to node ${latest.predecessor}`, 'halfway'].flatMap((text, version) =>
      options.flatMap(({ halfway, distance, offset, tone, isCovered }) => {
        const pointAt = (before: number) =>
          ringPointAtId(layout, (halfway - (before * distance) / 2 + layout.size) % layout.size, offset)
        const places = [
          { anchors: LABEL_POSITIONS.map(pointAt), gap: 10 },
          ...[12, 28].map((gap) => ({ anchors: [ringPointAtId(layout, halfway)], gap, isInward: true })),
        ]
        return places.map((place) => ({
          ...place,
          text,
          heading: isCovered ? undefined : ['hop falls short of', 'short of'][version],
          tone,
        }))
      }),
    )
  const atPredecessor = { tone: 'muted', anchors: [ringPointAtId(layout, latest.predecessor)], isInward: true } as const
  return {
    arcs: [...(measurements?.arcs ?? []), ...arcs],
    markers: measurements?.markers ?? [],
    ticks: marks.map(({ halfway, offset, tone }) => ({ id: halfway, offset, tone, length: 16 })),
    captions: [
      ...[false, true].map((kind) => label(marks.filter(({ isCovered }) => isCovered === kind).toReversed())),
      [26, 40].map((gap) => ({ ...atPredecessor, heading: 'the key’s', text: 'predecessor', gap })),
    ],
  }
}
