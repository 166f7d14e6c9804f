import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Id } from '../../dht/identifiers.ts'
import { endWait, idOf } from '../../dht/requests.ts'
import { type Forwarder, moveKeys, serve } from '../forwarding.ts'
import type { Message, PeerContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import type { Query } from '../peer.ts'
import { runs } from '../rules.ts'
import { me, tellLate } from '../words.ts'
import { neighbourIds, sendUpdate, setZones, viewOf } from './neighbours.ts'
import { towardsPoint } from './routing.ts'
import type { CanState } from './state.ts'
import { AXES, anyHolds, halvesFor, holds, pointOf, type Zone, zoneText } from './zones.ts'

export const canForwarder: Forwarder<CanState> = {
  chooseNextHop: towardsPoint,
  deliver: (n, query, ctx) => (query.errand.do === 'join' ? split(n, query, ctx) : serve(n, query, ctx)),
}

/**
 * Handles a join that has reached its point by giving the new node half of the zone. A node with several zones gives
 * away the whole zone instead.
 */
function split(n: CanState, { origin, request }: Query, ctx: PeerContext): void {
  const point = pointOf(origin, n.rules)
  const whole = n.zones.find((one) => holds(one, point)) as Zone
  const [zone, ...kept] =
    n.zones.length === 1 ? halvesFor(whole, point) : [whole, ...n.zones.filter((one) => one !== whole)]
  const around = n.neighbours.filter(({ id }) => id !== origin)
  setZones(n, kept, [
    ...around,
    { id: origin, zones: [zone], version: 0, neighbours: around.map(({ id, zones }) => ({ id, zones })) },
  ])
  ctx.send(origin, { kind: 'zone', zone, neighbours: [...around, { id: idOf(ctx), ...viewOf(n) }], request })
  const deed = zone === whole ? 'gives up one of its zones' : 'splits its zone in half'
  if (zone !== whole) ctx.explain?.({ line: 'split.halve', value: AXES[whole.code.length % n.rules.dimensions] })
  ctx.announce?.({
    line: 'split.give',
    value: `${origin}`,
    says: say`It ${changeSegment(deed)}`,
    sends: say`gives ${zone === whole ? 'that zone' : 'one half'} to node ${nodeSegment(origin)}`,
    milestone: zone === whole ? milestones.handOverZone(idOf(ctx)) : milestones.splitZone(idOf(ctx)),
  })
  if (runs(n.rules, 'split.update'))
    sendUpdate(
      n,
      around.map(({ id }) => id),
      'split.update',
      ctx,
    )
}

export function zoneGiven(
  n: CanState,
  { zone, neighbours, request }: Message<'zone'>,
  from: Id,
  ctx: PeerContext,
): void {
  endWait(n, request, ctx)
  if (n.isMember) return tellLate(from, 'join.zone', ctx)
  n.isMember = true
  setZones(n, [zone], neighbours)
  ctx.announce?.({
    line: 'join.zone',
    says: say`${me(ctx)} ${changeSegment('now owns the zone')} ${zoneText(zone)}`,
    milestone: milestones.receiveZone(idOf(ctx)),
  })
  if (runs(n.rules, 'join.announce')) sendUpdate(n, [...neighbourIds(n), from], 'join.announce', ctx)
}

/**
 * Transfers the keys that lie outside the node's zones to their owners. If `into` is given, transfers only the keys in
 * those zones.
 */
export function handOnKeys(n: CanState, ctx: PeerContext, into?: readonly Zone[]): void {
  const isForeign = (one: Id) => {
    const point = pointOf(one, n.rules)
    return !anyHolds(n.zones, point) && (into === undefined || anyHolds(into, point))
  }
  moveKeys(canForwarder, n, isForeign, ctx)
}
