import { nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Id } from '../../dht/identifiers.ts'
import { idOf } from '../../dht/requests.ts'
import type { Hop } from '../../dht/walk.ts'
import type { PeerContext } from '../messages.ts'
import type { Query } from '../peer.ts'
import { me, sought } from '../words.ts'
import type { CanState } from './state.ts'
import { anyHolds, distanceTo, pointOf, pointText } from './zones.ts'

/**
 * Greedy forwarding (Ratnasamy et al. 2001, section 2.1): returns the neighbor closest to the key's point. To get
 * around dead neighbors, a query goes to the closest neighbor that it has not visited, even if that neighbor is farther
 * from the point. Returns null at a dead end, or if the point's owner is a dead neighbor.
 */
export function canHop(n: CanState, self: Id, key: Id, dead: readonly Id[], before: readonly Id[]): Hop | null {
  const point = pointOf(key, n.rules)
  if (anyHolds(n.zones, point)) return { next: self, owner: true }
  const holders = n.neighbours.filter(({ zones }) => anyHolds(zones, point))
  let next: Id | undefined
  let least = Number.POSITIVE_INFINITY
  for (const { id, zones } of holders.length > 0 ? holders : n.neighbours) {
    const distance = distanceTo(zones, point)
    if (distance >= least || dead.includes(id) || before.includes(id)) continue
    next = id
    least = distance
  }
  return next === undefined ? null : { next, owner: false }
}

export function towardsPoint(n: CanState, { errand, dead, path }: Query, ctx: PeerContext): Hop | null {
  const hop = canHop(n, idOf(ctx), errand.key, dead, path)
  if (ctx.explain === undefined) return hop
  const point = pointOf(errand.key, n.rules)
  const target = sought(errand)
  ctx.explain({ line: 'route.if', value: pointText(point), outcome: hop?.owner === true })
  if (hop?.owner) ctx.explain({ line: 'route.deliver', says: say`${me(ctx)} owns the zone that contains ${target}` })
  else if (hop === null)
    ctx.explain({
      line: 'route.nearest',
      value: 'none',
      says: say`${me(ctx)} has no more neighbors to try on the way to ${target}`,
    })
  else
    ctx.explain({
      line: 'route.nearest',
      value: `${hop.next}`,
      says: say`${me(ctx)} picks its neighbor ${nodeSegment(hop.next)}, whose zone is closest to ${target}`,
    })
  return hop
}
