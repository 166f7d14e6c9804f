import type { DhtId } from '../../dht/identifiers.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import type { OverlayContext } from '../facts.ts'
import type { ForwardedOverlayQuery } from '../peer.ts'
import type { CanNodeState } from './state.ts'
import { anyZoneContains, distanceToZones, idToTorusPoint } from './zones.ts'

/**
 * Greedy forwarding (Ratnasamy et al. 2001, section 2.1): returns the neighbor closest to the key's point. To get
 * around dead neighbors, a query goes to the closest neighbor that it has not visited, even if that neighbor is farther
 * from the point. Returns null at a dead end, or if the point's owner is a dead neighbor.
 */
export function findNextHopTowardPoint(
  n: CanNodeState,
  self: DhtId,
  key: DhtId,
  dead: readonly DhtId[],
  visited: readonly DhtId[],
): DhtNextHop | null {
  const point = idToTorusPoint(key, n.rules)
  if (anyZoneContains(n.zones, point)) return { next: self, owner: true }
  const holders = n.neighbours.filter(({ zones }) => anyZoneContains(zones, point))
  let next: DhtId | undefined
  let minDistance = Number.POSITIVE_INFINITY
  for (const { id, zones } of holders.length > 0 ? holders : n.neighbours) {
    const distance = distanceToZones(zones, point)
    if (distance >= minDistance || dead.includes(id) || visited.includes(id)) continue
    next = id
    minDistance = distance
  }
  return next === undefined ? null : { next, owner: false }
}

export function chooseGreedyHopAndEmitFact(
  n: CanNodeState,
  { errand, dead, path }: ForwardedOverlayQuery,
  ctx: OverlayContext,
): DhtNextHop | null {
  const hop = findNextHopTowardPoint(n, ctx.self, errand.key, dead, path)
  ctx.noteDetail?.({ kind: 'canHopChosen', task: errand, point: idToTorusPoint(errand.key, n.rules), hop })
  return hop
}
