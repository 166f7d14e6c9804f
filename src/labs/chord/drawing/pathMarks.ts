import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordRouting } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { curveToSvgPath, type Point, pointOnCurve } from '../../../scene/geometry.ts'
import { clockwiseAngle, type RingLayout } from '../../../scene/ring.ts'
import { layOutOuterHop } from '../../../scene/ringPaths.ts'
import { fingerCurve, ringMessageCurve } from '../../../scene/ringPointers.ts'
import type { ShownPaths } from '../pathLayers.ts'
import type { Comparison } from '../picture/lookups.ts'

/** A numbered hop of a lookup. */
export interface PathMark {
  readonly name: string
  readonly number: number
  readonly path: string
  readonly numberAt: Point
  readonly side: 'inside' | 'outside'
  /** The routing method. Each method has its own line style, which the list and the plot beside the ring also use. */
  readonly routing: ChordRouting
}

/** Further hops are not drawn, because their numbers would cover the ring. */
const MOST_HOPS = 24
/** The position of the hop number on a long curve. It avoids the middle, where the finger's label is. */
const OFF_MIDDLE = 0.34
/** How deep into the ring the requests of a second iterative lookup curve. */
const SECOND_DEPTH = 0.62

/** Lays out the paths of the compared lookups: the first inside the ring and the second outside. */
export function pathMarks(
  { lookups, from }: Comparison,
  layout: RingLayout,
  radiusOf: (id: DhtId) => number,
  mode: ChordConfig['mode'],
  shown: ShownPaths,
): PathMark[] {
  return lookups.flatMap(({ path, operation, routing }, which) => {
    if (lookups.length === 2 && shown !== 'both' && shown !== (['first', 'second'] as const)[which]) return []
    const isFirst = which === 0 && lookups.length === 2
    const side = isFirst || (which === 0 && routing === 'finger') ? 'inside' : 'outside'
    return path.slice(1, MOST_HOPS + 1).map((to, i): PathMark => {
      // In an iterative lookup, the starting node contacts each node itself.
      const start = mode === 'iterative' ? from : (path[i] as DhtId)
      const isInside = side === 'inside' || mode === 'iterative'
      const rest = {
        name: `${operation} ${i + 1}`,
        number: i + 1,
        routing,
      }
      const [rFrom, rTo] = [radiusOf(start), radiusOf(to)]
      if (!isInside) {
        const { path: way, crest } = layOutOuterHop(layout, start, to, rFrom, rTo)
        return { ...rest, side: 'outside', path: way, numberAt: crest }
      }
      const curve =
        side === 'inside'
          ? fingerCurve(layout, start, to, rFrom, rTo)
          : ringMessageCurve(layout, start, to, rFrom, rTo, SECOND_DEPTH)
      const span = clockwiseAngle(layout, start, to)
      const isShort = Math.min(span, 2 * Math.PI - span) < Math.PI / 3
      const numberAt = pointOnCurve(curve, isShort ? 0.5 : OFF_MIDDLE)
      return { ...rest, side: 'inside', path: curveToSvgPath(curve), numberAt }
    })
  })
}
