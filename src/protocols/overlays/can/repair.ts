import { distinctItems, idsOfItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest } from '../../dht/pendingRequests.ts'
import type { OverlayContext, OverlayProbeReason } from '../facts.ts'
import type { OverlayMessageOf } from '../messages.ts'
import { EMPTY_LIST, hasPendingRequestFor, type PendingOverlayRequest, startOverlayRequestTimeout } from '../peer.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import { transferKeysToZoneOwners } from './join.ts'
import {
  applyZoneAdvertisement,
  createZoneAdvertisement,
  getZoneNeighborIds,
  removeNeighborsAfterZoneTakeover,
  sendZoneUpdate,
  setNeighborsFromTouchingZones,
  setOwnedZones,
} from './neighbors.ts'
import type { CanNodeState, ZoneOwner, ZoneRepairProgress } from './state.ts'
import { addZoneAndMergeSiblings, anyZonesOverlap, anyZonesTouch, totalVolumeOfZones } from './zones.ts'
import { CanZoneTree } from './zoneTree.ts'

/**
 * Starts a repair (Ratnasamy et al. 2001, section 2.3). The node probes its neighbors. If it finds an adjacent area
 * without a live owner, it probes more and more distant nodes to find the live nodes around that area. Each unowned
 * zone then goes to the adjacent node that owns the least space.
 *
 * The paper chooses the new owner with timers proportional to each node's space. Here, the repairing node knows all the
 * sizes and chooses directly.
 */
export function startZoneRepair(n: CanNodeState, besides: readonly DhtId[], ctx: OverlayContext, turns = 0): void {
  const hearsay = n.neighbours.flatMap(({ neighbours }) => neighbours)
  n.upkeep = Object.freeze({
    asked: [ctx.self],
    alive: EMPTY_LIST,
    dead: EMPTY_LIST,
    hearsay,
    besides,
    hasRival: false,
    turns,
    vacant: EMPTY_LIST,
  })
  probe(n, [...getZoneNeighborIds(n), ...besides], 'known', ctx)
  probeNextRing(n, ctx)
}

const getRepairState = (n: CanNodeState): ZoneRepairProgress => n.upkeep as ZoneRepairProgress

function updateRepairState(n: CanNodeState, found: Partial<ZoneRepairProgress>): void {
  n.upkeep = Object.freeze({ ...getRepairState(n), ...found })
}

function probe(n: CanNodeState, ids: readonly DhtId[], reason: OverlayProbeReason, ctx: OverlayContext): void {
  const ring = distinctItems(ids)
  if (ring.length === 0) return
  const view = createZoneAdvertisement(n)
  updateRepairState(n, { asked: [...getRepairState(n).asked, ...ring] })
  for (const id of ring)
    ctx.send(id, { kind: 'survey', view, request: startOverlayRequestTimeout(n, id, { for: 'probe' }, ctx) })
  ctx.note?.({ kind: 'probesSent', to: ring, reason })
}

function reply(n: CanNodeState, to: DhtId, request: number, ctx: OverlayContext): void {
  ctx.send(to, { kind: 'view', view: createZoneAdvertisement(n), isRepairing: n.upkeep !== undefined, request })
}

export function handleZoneProbe(
  n: CanNodeState,
  { view, request }: OverlayMessageOf<'survey'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  if (!applyZoneAdvertisement(n, from, view, ctx)) ctx.note?.({ kind: 'nothingChanged' })
  reply(n, from, request, ctx)
  ctx.note?.({ kind: 'canProbeAnswered' })
}

export function handleZoneProbeReply(
  n: CanNodeState,
  { view, isRepairing, request }: OverlayMessageOf<'view'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const waiting = endDhtRequest(n, request, ctx)
  if (waiting === undefined) return ctx.note?.({ kind: 'lateReplyIgnored', from, reply: 'view' })
  const { alive, hearsay, hasRival, dead } = getRepairState(n)
  const { requests, zones } = n
  const hasChanged = applyZoneAdvertisement(n, from, view, ctx)
  updateRepairState(n, {
    alive: [...alive.filter(({ id }) => id !== from), { id: from, zones: view.zones }],
    hearsay: [...hearsay, ...view.neighbours],
    hasRival: hasRival || (isRepairing && from < ctx.self),
  })
  if (waiting.for === 'takeover') assignVacantZones(n, ctx)
  else probeNextRing(n, ctx)
  const hasRepaired = n.zones !== zones || (n.upkeep === undefined && dead.length > 0)
  if (!hasChanged && !hasRepaired && n.requests === requests) ctx.note?.({ kind: 'nothingChanged' })
}

export function handleZoneRepairTimeout(n: CanNodeState, waiting: PendingOverlayRequest, ctx: OverlayContext): void {
  const { alive, dead, besides, turns } = getRepairState(n)
  if (waiting.for === 'turn') {
    ctx.note?.({ kind: 'repairStarted', overlay: 'can' })
    return startZoneRepair(n, besides, ctx, turns + 1)
  }
  updateRepairState(n, { dead: [...dead, waiting.to], alive: alive.filter(({ id }) => id !== waiting.to) })
  ctx.note?.({ kind: 'canProbeTimedOut', to: waiting.to })
  probeNextRing(n, ctx)
}

const getKnownOwners = (n: CanNodeState, ctx: OverlayContext): ZoneOwner[] => [
  { id: ctx.self, zones: n.zones },
  ...getRepairState(n).alive,
]

/**
 * Starts the next round of probes, once every probe of the current round has been answered or has timed out. The next
 * round goes to the nodes that replies have mentioned, if they border this node or lie in the unowned area.
 */
function probeNextRing(n: CanNodeState, ctx: OverlayContext): void {
  if (hasPendingRequestFor(n, 'probe')) return
  const { asked, besides, hasRival, turns } = getRepairState(n)
  const hole = CanZoneTree.of(getKnownOwners(n, ctx), n.rules.dimensions).findVacantArea(n.zones)
  if (hole.length > 0 && hasRival) {
    // Another node is repairing the same area. This node waits, so that the zones are not assigned twice. It waits
    // longer each time, because the other node may need a long time for a large area.
    startOverlayRequestTimeout(n, ctx.self, { for: 'turn' }, ctx, 4 * (turns + 1) ** 2)
    return ctx.note?.({ kind: 'repairPostponed' })
  }
  const done = new Set(asked)
  const hearsay = getRepairState(n).hearsay.filter(({ id }) => !done.has(id))
  const ring = hearsay.filter(
    ({ zones }) => besides.length > 0 || anyZonesTouch(zones, n.zones) || anyZonesOverlap(zones, hole),
  )
  updateRepairState(n, {
    hearsay,
    vacant: ring.length === 0 && isOverlayCodeLineEnabled(n.rules, 'repair.takeover') ? hole : EMPTY_LIST,
  })
  if (ring.length > 0) probe(n, idsOfItems(ring), 'fartherAway', ctx)
  else assignVacantZones(n, ctx)
}

/**
 * Finds a new owner for each zone that has none. It handles one zone at a time, starting with those next to this node.
 */
function assignVacantZones(n: CanNodeState, ctx: OverlayContext): void {
  const { vacant, dead } = getRepairState(n)
  const [zone, ...later] = vacant
  if (zone === undefined) return finishRepair(n, ctx)
  updateRepairState(n, { vacant: later })
  const around = getKnownOwners(n, ctx).filter(({ zones }) => anyZonesTouch(zones, [zone]))
  const [newOwner] = around.toSorted((a, b) => totalVolumeOfZones(a.zones) - totalVolumeOfZones(b.zones) || a.id - b.id)
  const vacancy = { zone, around: idsOfItems(around), dead }
  if (newOwner === undefined) return assignVacantZones(n, ctx)
  ctx.send(newOwner.id, {
    kind: 'takeover',
    vacancy,
    request: startOverlayRequestTimeout(n, newOwner.id, { for: 'takeover' }, ctx),
  })
  ctx.note?.({ kind: 'takeoverRequested', zone, newOwner: newOwner.id })
}

export function handleZoneTakeoverRequest(
  n: CanNodeState,
  { vacancy, request }: OverlayMessageOf<'takeover'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const { zone, around, dead } = vacancy
  const live = n.neighbours.filter(({ id }) => !dead.includes(id))
  if ([n, ...live].some(({ zones }) => anyZonesOverlap(zones, [zone]))) {
    ctx.note?.({ kind: 'takeoverRefused', zone })
  } else {
    setOwnedZones(n, addZoneAndMergeSiblings(n.zones, zone))
    removeNeighborsAfterZoneTakeover(n, dead, [zone])
    ctx.note?.({ kind: 'zoneTakenOver', zone })
    sendZoneUpdate(n, [...idsOfItems(live), ...around], 'takeover', ctx, { dead })
  }
  if (from !== ctx.self) reply(n, from, request, ctx)
  else if (endDhtRequest(n, request, ctx) !== undefined) assignVacantZones(n, ctx)
}

function finishRepair(n: CanNodeState, ctx: OverlayContext): void {
  const { dead } = getRepairState(n)
  delete n.upkeep
  const deadNeighbors = getZoneNeighborIds(n).filter((id) => dead.includes(id))
  if (deadNeighbors.length > 0 && isOverlayCodeLineEnabled(n.rules, 'repair.forget')) {
    setNeighborsFromTouchingZones(
      n,
      n.neighbours.filter(({ id }) => !deadNeighbors.includes(id)),
    )
    ctx.note?.({ kind: 'deadNeighborsRemoved', dead: deadNeighbors })
  }
  transferKeysToZoneOwners(n, ctx)
}
