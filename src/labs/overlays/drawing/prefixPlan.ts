import { least } from 'd3-array'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { PixelRect } from '../../../scene/geometry.ts'
import { distance, lerp } from '../../../scene/geometry.ts'
import type { RingLayout } from '../../../scene/ring.ts'
import { ringAngleOf, ringPointAtAngle } from '../../../scene/ring.ts'
import type { Picture } from '../picture/picture.ts'
import { trimmed } from './curves.ts'
import type { PeerMark, Plan } from './plan.ts'
import { keptApart, NARROW, peerMark } from './plan.ts'
import { centreOf } from './torus.ts'

export interface PrefixPlan extends Plan {
  readonly ring: RingLayout
  /**
   * Maps an ID to its drawn position on the ring. Nodes that would touch are moved apart, and the IDs between them
   * shift accordingly.
   */
  readonly spread: (id: number) => number
  /** The nodes that are drawn only as ticks, because there are too many to give each a shape. */
  readonly crowd: readonly DhtId[]
}

/** @param inset The margin around the ring, in pixels. */
export function prefixPlan(
  { allIds, ids, featured, rules, frame, focusedNode, request }: Picture,
  room: PixelRect,
  inset = 36,
): PrefixPlan {
  const size = 2 ** rules.bits
  const isLong = rules.bits > 16
  const radius = Math.max(30, Math.min(room.width - (isLong ? 36 : 0), room.height) / 2 - inset)
  const ring = { centre: centreOf(room), radius, size, zoom: 1 }
  const height = radius >= 135 && allIds.length <= 20 && size <= 1024 ? 30 : 22
  const gap = ((peerMark(allIds.at(-1) as DhtId, ring.centre, height).width + 4) / (2 * Math.PI * radius)) * size
  const hasRoom = gap * allIds.length <= size
  const spread = hasRoom ? spreading(allIds, gap, size) : (id: number) => id
  const spotOf = (id: DhtId) => ringPointAtAngle(ring, ringAngleOf(ring, spread(id)))
  const talking = frame.inFlight.flatMap(({ from, to }) => [from, to] as DhtId[])
  // On a crowded ring, long labels would hide the short final hops. The table shows these IDs instead.
  const named = new Set(hasRoom ? allIds : isLong ? [request?.origin ?? focusedNode] : featured)
  const marks = keptApart(
    Array.from(new Set([...featured, ...(hasRoom ? allIds : talking)]), (id) => ({
      ...peerMark(id, spotOf(id), height),
      isNamed: named.has(id),
    })),
  )
  return {
    ring,
    spread,
    marks,
    crowd: ids.filter((id) => !marks.has(id)),
    area: { x: ring.centre.x - radius, y: ring.centre.y - radius, width: 2 * radius, height: 2 * radius },
    pathBetween(from, to, bend) {
      const inward = ({ at }: PeerMark) => lerp(at, ring.centre, 0.42 + 0.32 * bend)
      // Between adjacent nodes the curve would be a narrow spike, so widen it into a loop.
      const apart = Math.max(0, (40 / Math.max(1, distance(inward(from), inward(to))) - 1) / 2)
      return trimmed(
        {
          from: from.at,
          control: lerp(inward(from), inward(to), -apart),
          control2: lerp(inward(to), inward(from), -apart),
          to: to.at,
        },
        from,
        to,
      )
    },
    nodeAt(point) {
      const nearest = least(ids, (id) => distance(spotOf(id), point))
      return nearest !== undefined && distance(spotOf(nearest), point) <= 22 ? nearest : undefined
    },
  }
}

const ROUNDS = 120

/** Pushes adjacent nodes on a circle apart until they are `gap` apart. Returns the mapping from ID to position. */
function spreading(sorted: readonly DhtId[], gap: number, size: number): (id: number) => number {
  const { length } = sorted
  const around = (list: readonly number[], i: number) => (list.at(i % length) as number) + Math.floor(i / length) * size
  let places = sorted
  for (let turn = 0; turn < ROUNDS; turn++) {
    const old = places
    const lack = (i: number) => Math.max(0, gap - (around(old, i + 1) - around(old, i)))
    places = old.map((place, i) => place + 0.45 * (lack(i - 1) - lack(i)))
  }
  return (id) => {
    const i = sorted.findLastIndex((one) => one <= id)
    const part = (id - around(sorted, i)) / (around(sorted, i + 1) - around(sorted, i))
    return around(places, i) + part * (around(places, i + 1) - around(places, i))
  }
}

/**
 * Divides the available space into the ring, the routing table and the query path. If space is short, the table and the
 * path share one box.
 */
export function prefixRooms(room: PixelRect): { ring: PixelRect; table: PixelRect; way: PixelRect } {
  const { x, y, width, height } = room
  if (width < NARROW && height > width * 0.7) {
    const under = { x, y: y + height - 136, width, height: 136 }
    return { ring: { ...room, height: height - under.height }, table: under, way: under }
  }
  const left = { ...room, width: Math.min(440, width * 0.47) }
  const ring = { ...room, x: x + left.width + 12, width: width - left.width - 12 }
  if (height < 300) return { ring, table: left, way: left }
  return {
    ring,
    table: { ...left, height: height / 2 - 8 },
    way: { ...left, y: y + height / 2 + 6, height: height / 2 - 6 },
  }
}
