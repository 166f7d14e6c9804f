import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import type { CanState } from '../../../../protocols/overlays/can/state.ts'
import { type CanZone, getCanPoint } from '../../../../protocols/overlays/can/zones.ts'
import { curveSection } from '../../../../scene/geometry.ts'
import { bowed, boxPath, diamondPath, trimmed } from '../../drawing/curves.ts'
import { centreOf, roundTorus, spotIn, zoneBox } from '../../drawing/torus.ts'
import { metBy, nameOf, pillOf } from './nodes.ts'
import type { Sketcher } from './sketch.ts'

/** With more zones than this, the borders are drawn thinner, so that they do not obscure the lookup path. */
const OUTLINED = 64

/**
 * Lays out CAN as a square of zones. In a large network a label would cover several hops, so the start zone is outlined
 * instead.
 */
export const zonesSketch: Sketcher = (trip, step, { width, height }, isNamed) => {
  const { workload, testbed, responsible } = trip
  const side = Math.min(width, height) - 2
  const square = { x: (width - side) / 2, y: (height - side) / 2, width: side, height: side }
  // No takeover happens on this page, so each node has exactly one zone.
  const boxOf = (id: DhtId) => zoneBox(square, (testbed.tables.get(id) as CanState).zones[0] as CanZone)
  const middle = (id: DhtId) => centreOf(boxOf(id))
  const outline = (ids: Iterable<DhtId>) => Array.from(ids, (id) => boxPath(boxOf(id))).join('')
  const met = metBy(trip, step)
  const named = isNamed ? [...testbed.tables.keys()] : []
  const extent = (id: DhtId) => (met.includes(id) ? { width: 20, height: 20 } : { width: 14, height: 12 })
  return {
    shapes: [
      { kind: 'vacant', path: outline(testbed.failed) },
      { kind: workload.nodes > OUTLINED ? 'mesh' : 'line', path: outline(testbed.tables.keys()) },
      { kind: 'chosen', path: isNamed ? '' : outline([trip.from]) },
      { kind: 'owned', path: outline(responsible === undefined ? [] : [responsible]) },
      { kind: 'key', path: diamondPath(spotIn(square, getCanPoint(trip.key, workload)), 6) },
    ],
    arrows: trip.queries.map((leg) => {
      const from = middle(leg.from)
      const { pieces } = roundTorus(square, from, middle(leg.to), (to) =>
        isNamed ? trimmed(bowed(from, to, 0), extent(leg.from), extent(leg.to)) : bowed(from, to, 0),
      )
      return { leg, curves: pieces.map(({ curve, start, end }) => curveSection(curve, start, end)) }
    }),
    words: named.filter((id) => !met.includes(id)).map((id) => nameOf(trip, id, middle(id))),
    pills: named
      .filter((id) => met.includes(id))
      .map((id) => ({ ...pillOf(id, middle(id), 19), width: Math.min(24, boxOf(id).width) })),
  }
}
