import { range } from 'd3-array'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordRoutingMethod } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { curveToSvgPath, type Point, pointOnCurve } from '../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { clockwiseAngle, ringAngleAtId, ringPointAtAngle } from '../../../scene/graphics/ringGeometry.ts'
import {
  curveAcrossRing,
  distanceFromRingToFigureEdge,
  ringMessageCurve,
  smoothPathThrough,
} from '../../dht/ring/ringPointers.ts'
import type { VisibleLookupPaths } from '../model/lookupComparison.ts'
import { getLookupLineStyle, type SameKeyLookupPair } from '../model/lookupComparison.ts'
import { samplePointsOnCurve } from './captionPlacement.ts'

const SAMPLES = 24

/** Half the height of a hop's number label, including its outline. */
const HOP_NUMBER_HALF_HEIGHT = 11

/**
 * Lays out a clockwise hop outside the ring between nodes of radius `rFrom` and `rTo`. Longer hops arch higher. `crest`
 * is the outermost point, where the hop's number appears.
 */
function layOutHopArcOutsideRing(layout: RingLayout, from: number, to: number, rFrom: number, rTo: number) {
  const { radius } = layout
  const span = clockwiseAngle(layout, from, to)
  const start = ringAngleAtId(layout, from)
  const cut = (r: number) => Math.min((0.75 * r) / radius, span / 4) / span
  const [first, last] = [cut(rFrom + 1), 1 - cut(rTo + 5)]
  const tallest = Math.max(rFrom, rTo) + (20 + 12 * Math.min(1, span / (Math.PI / 3)))
  // Limit the height so that the hop's number stays inside the figure.
  const height = Math.min(tallest, distanceFromRingToFigureEdge(layout, start + span / 2) - HOP_NUMBER_HALF_HEIGHT)
  const at = (t: number) => {
    const lift = Math.sin(Math.PI * t) ** 0.7
    const foot = 0.7 * (rFrom * (1 - t) + rTo * t)
    return ringPointAtAngle(layout, start + span * (first + (last - first) * t), foot + (height - foot) * lift)
  }
  const points = range(SAMPLES + 1).map((i) => at(i / SAMPLES))
  return { points, crest: at(0.5) }
}

/** A numbered hop of a lookup. */
export interface NumberedLookupHopArrow {
  readonly name: string
  readonly number: number
  readonly path: string
  /** Points along the path, for collision tests. */
  readonly points: readonly Point[]
  readonly numberAt: Point
  /** Whether a message's label or a node lies on the number, which is then not drawn. */
  readonly isNumberCovered?: boolean
  readonly side: 'inside' | 'outside'
  /** The routing method whose line style the hop has. The list and the plot beside the ring use the same styles. */
  readonly routing: ChordRoutingMethod
}

/** Only this many hops of a lookup are drawn, because more hop numbers would cover the ring. */
const MAX_DRAWN_HOPS = 24
/** The position of the hop number on a long curve. It avoids the middle, where the finger's label is. */
const NUMBER_POSITION = 0.34
/**
 * When two iterative lookups are compared, the arrows of the second bend this far toward the ring's center (0 to 1).
 */
const SECOND_LOOKUP_DEPTH = 0.62

/** Lays out the paths of the compared lookups: the first inside the ring and the second outside. */
export function layOutLookupPaths(
  comparison: SameKeyLookupPair,
  layout: RingLayout,
  radiusOf: (id: DhtId) => number,
  mode: ChordConfig['mode'],
  shown: VisibleLookupPaths,
): NumberedLookupHopArrow[] {
  const { lookups, from } = comparison
  return lookups.flatMap((lookup, index) => {
    const { path, operation, routing } = lookup
    if (lookups.length === 2 && shown !== 'both' && shown !== (['first', 'second'] as const)[index]) return []
    const isFingerStyle = index === 0 && (lookups.length === 2 || routing === 'finger')
    return path.slice(1, MAX_DRAWN_HOPS + 1).map((to, i): NumberedLookupHopArrow => {
      // In an iterative lookup, the starting node contacts each node itself.
      const start = mode === 'iterative' ? from : (path[i] as DhtId)

      const common = { name: `${operation} ${i + 1}`, number: i + 1, routing: getLookupLineStyle(comparison, lookup) }
      const [rFrom, rTo] = [radiusOf(start), radiusOf(to)]
      if (!isFingerStyle && mode !== 'iterative') {
        const { points, crest } = layOutHopArcOutsideRing(layout, start, to, rFrom, rTo)
        return { ...common, side: 'outside', points, path: smoothPathThrough(points), numberAt: crest }
      }
      const curve = isFingerStyle
        ? curveAcrossRing(layout, start, to, rFrom, rTo)
        : ringMessageCurve(layout, start, to, rFrom, rTo, SECOND_LOOKUP_DEPTH)
      const span = clockwiseAngle(layout, start, to)
      const isShort = Math.min(span, 2 * Math.PI - span) < Math.PI / 3
      const numberAt = pointOnCurve(curve, isShort ? 0.5 : NUMBER_POSITION)
      return { ...common, side: 'inside', points: samplePointsOnCurve(curve), path: curveToSvgPath(curve), numberAt }
    })
  })
}
