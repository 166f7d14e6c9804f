import { type DhtId, sortIdsAscending } from '../../../../protocols/dht/identifiers.ts'
import { distance, formatSvgPoint, lerp, pointBeforeEnd } from '../../../../scene/geometry.ts'
import { type RingLayout, ringPointOf } from '../../../../scene/ring.ts'
import { diamondPath, trimmed } from '../../drawing/curves.ts'
import { circlePath, crossPath, metBy, NO_EXTENT, nameOf, pillOf } from './nodes.ts'
import type { Sketcher } from './sketch.ts'

/** More dots than this would merge into a second ring, so larger networks show only the nodes on the lookup path. */
const DOTTED = 64
const OUTSIDE = 20
const LABEL_GAP = 23

/**
 * Lays out Chord. Hops are drawn inside the ring. Node labels are outside, where they do not hide the short final hops.
 */
export const ringSketch: Sketcher = (trip, step, { width, height }, isNamed) => {
  const { workload, testbed, queries } = trip
  const size = 2 ** workload.bits
  const centre = { x: width / 2, y: height / 2 }
  const margin = isNamed ? OUTSIDE + 7 : 8
  const ring: RingLayout = {
    centre,
    radius: Math.min(width / 2 - margin, height / 2 - margin - 4),
    size,
    zoom: 1,
  }
  const on = (id: DhtId) => ringPointOf(ring, id)
  const named = isNamed ? sortIdsAscending(testbed.tables.keys()) : []
  const places = spread(named, (LABEL_GAP * size) / (2 * Math.PI * (ring.radius + OUTSIDE)))
  const beside = (id: DhtId) => ringPointOf(ring, places[named.indexOf(id)] as number, OUTSIDE)
  const ids = workload.nodes <= DOTTED ? [...testbed.tables.keys()] : [trip.from, ...queries.map(({ to }) => to)]
  const met = metBy(trip, step)
  return {
    shapes: [
      { kind: 'band', path: circlePath(centre, ring.radius) },
      {
        kind: 'line',
        path: named
          .map((id) => `M${formatSvgPoint(on(id))}L${formatSvgPoint(pointBeforeEnd(on(id), beside(id), 10))}`)
          .join(''),
      },
      { kind: 'chosen', path: circlePath(on(trip.from), 6) },
      { kind: 'dot', path: ids.map((id) => (testbed.failed.has(id) ? '' : circlePath(on(id), 3))).join('') },
      { kind: 'cross', path: ids.map((id) => (testbed.failed.has(id) ? crossPath(on(id)) : '')).join('') },
      { kind: 'key', path: diamondPath(on(trip.key), 6) },
    ],
    arrows: queries.map((leg) => {
      const [from, to] = [on(leg.from), on(leg.to)]
      const control = pointBeforeEnd(centre, lerp(from, to, 0.5), Math.min(44, 12 + distance(from, to)))
      return { leg, curves: [trimmed({ from, control, to }, NO_EXTENT, { width: 6, height: 6 })] }
    }),
    words: named.filter((id) => !met.includes(id)).map((id) => nameOf(trip, id, beside(id))),
    pills: named.filter((id) => met.includes(id)).map((id) => pillOf(id, beside(id), 19)),
  }
}

/** Pushes ascending positions apart until adjacent positions are about `gap` apart. */
function spread(ids: readonly DhtId[], gap: number): number[] {
  const places = [...ids]
  for (let round = 0; round < 2 * ids.length; round++) {
    for (let i = 1; i < places.length; i++) {
      const [low, high] = [places[i - 1] as number, places[i] as number]
      const push = Math.max(0, gap - (high - low)) / 2
      places.splice(i - 1, 2, low - push, high + push)
    }
  }
  return places
}
