import { idsOfItems, withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest } from '../../dht/pendingRequests.ts'
import type { OverlayContext } from '../facts.ts'
import { createQueryForwardingHandlers } from '../forwarding.ts'
import type { OverlayMessageOf } from '../messages.ts'
import type { ForwardedOverlayQuery } from '../peer.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import { createZoneAdvertisement, getZoneNeighborIds, sendZoneUpdate, setOwnedZones } from './neighbors.ts'
import { chooseGreedyHopAndEmitFact } from './routing.ts'
import type { CanNodeState } from './state.ts'
import { anyZoneContains, type CanZone, idToTorusPoint, splitZoneAroundPoint, zoneContains } from './zones.ts'

export const queryHandlersForCan = createQueryForwardingHandlers({
  chooseNextHop: chooseGreedyHopAndEmitFact,
  acceptJoin: splitZone,
})

/**
 * Handles a join request at the node that owns the new node's point. This node gives the new node the half of its zone
 * that contains the point. If this node owns several zones, it gives away the whole zone that contains the point.
 */
function splitZone(n: CanNodeState, { origin, request }: ForwardedOverlayQuery, ctx: OverlayContext): void {
  const point = idToTorusPoint(origin, n.rules)
  const whole = n.zones.find((zone) => zoneContains(zone, point)) as CanZone
  const [zone, ...kept] =
    n.zones.length === 1 ? splitZoneAroundPoint(whole, point) : [whole, ...withoutItem(n.zones, whole)]
  const otherNeighbors = n.neighbours.filter(({ id }) => id !== origin)
  setOwnedZones(n, kept, [
    ...otherNeighbors,
    { id: origin, zones: [zone], version: 0, neighbours: otherNeighbors.map(({ id, zones }) => ({ id, zones })) },
  ])
  ctx.send(origin, {
    kind: 'zone',
    zone,
    neighbours: [...otherNeighbors, { id: ctx.self, ...createZoneAdvertisement(n) }],
    request,
  })
  const splitAxis = zone === whole ? undefined : whole.code.length % n.rules.dimensions
  ctx.note?.({ kind: 'zoneGiven', to: origin, splitAxis })
  if (isOverlayCodeLineEnabled(n.rules, 'split.update')) sendZoneUpdate(n, idsOfItems(otherNeighbors), 'split', ctx)
}

export function acceptZoneAndFinishJoin(
  n: CanNodeState,
  { zone, neighbours, request }: OverlayMessageOf<'zone'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  endDhtRequest(n, request, ctx)
  if (n.isMember) return ctx.note?.({ kind: 'lateReplyIgnored', from, reply: 'zone' })
  n.isMember = true
  setOwnedZones(n, [zone], neighbours)
  ctx.note?.({ kind: 'zoneReceived', zone })
  if (isOverlayCodeLineEnabled(n.rules, 'join.announce'))
    sendZoneUpdate(n, [...getZoneNeighborIds(n), from], 'join', ctx)
}

/**
 * Transfers the keys that lie outside the node's zones to their owners. If `into` is given, transfers only the keys in
 * those zones.
 */
export function transferKeysToZoneOwners(n: CanNodeState, ctx: OverlayContext, into?: readonly CanZone[]): void {
  const isForeign = (one: DhtId) => {
    const point = idToTorusPoint(one, n.rules)
    return !anyZoneContains(n.zones, point) && (into === undefined || anyZoneContains(into, point))
  }
  queryHandlersForCan.transferKeys(n, isForeign, ctx)
}
