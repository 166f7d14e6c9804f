import { changedValueInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import { type QueryForwarder, serveOverlayQuery, transferKeysToOwners } from '../forwarding.ts'
import type { OverlayContext, OverlayMessageOf } from '../messages.ts'
import { overlayMilestones } from '../milestones.ts'
import { currentNodeInSentence, explainLateReply } from '../narrationText.ts'
import type { OverlayQuery } from '../peer.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import { getAdvertisedCanNodeInfo, getCanNeighborIds, sendCanZoneUpdate, setCanZones } from './neighbors.ts'
import { chooseCanNextHop } from './routing.ts'
import type { CanNodeState } from './state.ts'
import {
  anyZoneContains,
  CAN_AXES,
  type CanZone,
  formatCanZone,
  idToCanPoint,
  splitZoneAroundPoint,
  zoneContains,
} from './zones.ts'

export const queryForwarderForCan: QueryForwarder<CanNodeState> = {
  chooseNextHop: chooseCanNextHop,
  deliver: (n, query, ctx) =>
    query.errand.do === 'join' ? splitZone(n, query, ctx) : serveOverlayQuery(n, query, ctx),
}

/**
 * Handles a join request at the node that owns the new node's point. This node gives the new node the half of its zone
 * that contains the point. If this node owns several zones, it gives away the whole zone that contains the point.
 */
function splitZone(n: CanNodeState, { origin, request }: OverlayQuery, ctx: OverlayContext): void {
  const point = idToCanPoint(origin, n.rules)
  const whole = n.zones.find((zone) => zoneContains(zone, point)) as CanZone
  const [zone, ...kept] =
    n.zones.length === 1 ? splitZoneAroundPoint(whole, point) : [whole, ...n.zones.filter((zone) => zone !== whole)]
  const otherNeighbors = n.neighbours.filter(({ id }) => id !== origin)
  setCanZones(n, kept, [
    ...otherNeighbors,
    { id: origin, zones: [zone], version: 0, neighbours: otherNeighbors.map(({ id, zones }) => ({ id, zones })) },
  ])
  ctx.send(origin, {
    kind: 'zone',
    zone,
    neighbours: [...otherNeighbors, { id: dhtIdOfCurrentNode(ctx), ...getAdvertisedCanNodeInfo(n) }],
    request,
  })
  const actionText = zone === whole ? 'gives up one of its zones' : 'splits its zone in half'
  if (zone !== whole) ctx.explain?.({ line: 'split.halve', value: CAN_AXES[whole.code.length % n.rules.dimensions] })
  ctx.announce?.({
    line: 'split.give',
    value: `${origin}`,
    says: say`It ${changedValueInSentence(actionText)}`,
    sends: say`gives ${zone === whole ? 'that zone' : 'one half'} to node ${nodeInSentence(origin)}`,
    milestone:
      zone === whole
        ? overlayMilestones.handOverZone(dhtIdOfCurrentNode(ctx))
        : overlayMilestones.splitZone(dhtIdOfCurrentNode(ctx)),
  })
  if (isOverlayCodeLineEnabled(n.rules, 'split.update'))
    sendCanZoneUpdate(
      n,
      otherNeighbors.map(({ id }) => id),
      'split.update',
      ctx,
    )
}

export function handleZoneGrantedOnJoin(
  n: CanNodeState,
  { zone, neighbours, request }: OverlayMessageOf<'zone'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  endDhtRequest(n, request, ctx)
  if (n.isMember) return explainLateReply(from, 'join.zone', ctx)
  n.isMember = true
  setCanZones(n, [zone], neighbours)
  ctx.announce?.({
    line: 'join.zone',
    says: say`${currentNodeInSentence(ctx)} ${changedValueInSentence('now owns the zone')} ${formatCanZone(zone)}`,
    milestone: overlayMilestones.receiveZone(dhtIdOfCurrentNode(ctx)),
  })
  if (isOverlayCodeLineEnabled(n.rules, 'join.announce'))
    sendCanZoneUpdate(n, [...getCanNeighborIds(n), from], 'join.announce', ctx)
}

/**
 * Transfers the keys that lie outside the node's zones to their owners. If `into` is given, transfers only the keys in
 * those zones.
 */
export function transferKeysToZoneOwners(n: CanNodeState, ctx: OverlayContext, into?: readonly CanZone[]): void {
  const isForeign = (one: DhtId) => {
    const point = idToCanPoint(one, n.rules)
    return !anyZoneContains(n.zones, point) && (into === undefined || anyZoneContains(into, point))
  }
  transferKeysToOwners(queryForwarderForCan, n, isForeign, ctx)
}
