import { changedValueInSentence, messageInSentence, say } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import type { OverlayContext, OverlayMessageOf } from '../messages.ts'
import { overlayMilestones } from '../milestones.ts'
import {
  currentNodeInSentence,
  describeNoReply,
  explainLateReply,
  formatShortNodeList,
  overlayNodesInSentence,
} from '../narrationText.ts'
import { EMPTY_LIST, hasPendingRequestFor, type PendingOverlayRequest, registerPendingRequest } from '../peer.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import { transferKeysToZoneOwners } from './join.ts'
import {
  getAdvertisedCanNodeInfo,
  getCanNeighborIds,
  mergeAdvertisedNeighborInfo,
  removeReplacedNeighbors,
  sendCanZoneUpdate,
  setCanNeighbors,
  setCanZones,
} from './neighbors.ts'
import type { CanNodeState, NodeWithCanZones, ZoneRepairProgress } from './state.ts'
import { addAndMergeZone, anyZonesOverlap, anyZonesTouch, formatCanZone, totalVolumeOfZones } from './zones.ts'
import { CanZoneTree } from './zoneTree.ts'

/**
 * Starts a repair (Ratnasamy et al. 2001, section 2.3). The node probes its neighbors. If it finds an adjacent area
 * without a live owner, it probes more and more distant nodes to find the live nodes around that area. Each unowned
 * zone then goes to the adjacent node that owns the least space.
 *
 * The paper chooses the new owner with timers proportional to each node's space. Here, the repairing node knows all the
 * sizes and chooses directly.
 */
export function startCanZoneRepair(n: CanNodeState, besides: readonly DhtId[], ctx: OverlayContext, turns = 0): void {
  const hearsay = n.neighbours.flatMap(({ neighbours }) => neighbours)
  n.upkeep = Object.freeze({
    asked: [dhtIdOfCurrentNode(ctx)],
    alive: EMPTY_LIST,
    dead: EMPTY_LIST,
    hearsay,
    besides,
    hasRival: false,
    turns,
    vacant: EMPTY_LIST,
  })
  ctx.explain?.({
    line: 'repair.probe',
    says: say`${currentNodeInSentence(ctx)} runs repair() to check that its neighbors are alive`,
  })
  probe(n, [...getCanNeighborIds(n), ...besides], 'repair.probe', ctx)
  probeNextRing(n, ctx)
}

const getRepairState = (n: CanNodeState): ZoneRepairProgress => n.upkeep as ZoneRepairProgress

function updateRepairState(n: CanNodeState, found: Partial<ZoneRepairProgress>): void {
  n.upkeep = Object.freeze({ ...getRepairState(n), ...found })
}

function probe(n: CanNodeState, ids: readonly DhtId[], line: string, ctx: OverlayContext): void {
  const ring = [...new Set(ids)]
  if (ring.length === 0) return
  const view = getAdvertisedCanNodeInfo(n)
  updateRepairState(n, { asked: [...getRepairState(n).asked, ...ring] })
  for (const id of ring)
    ctx.send(id, { kind: 'survey', view, request: registerPendingRequest(n, id, { for: 'probe' }, ctx) })
  ctx.explain?.({
    line,
    value: formatShortNodeList(ring),
    sends: say`sends a ${messageInSentence('probe')} to ${overlayNodesInSentence(ring)}${line === 'repair.ring' ? ' farther away' : ''}`,
  })
}

function reply(n: CanNodeState, to: DhtId, request: number, ctx: OverlayContext): void {
  ctx.send(to, { kind: 'view', view: getAdvertisedCanNodeInfo(n), isRepairing: n.upkeep !== undefined, request })
}

export function handleCanProbe(
  n: CanNodeState,
  { view, request }: OverlayMessageOf<'survey'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  if (!mergeAdvertisedNeighborInfo(n, from, view, ctx)) ctx.announce?.({ routine: true })
  reply(n, from, request, ctx)
  ctx.explain?.({ sends: say`replies with its own zones and neighbors` })
}

export function handleCanProbeReply(
  n: CanNodeState,
  { view, isRepairing, request }: OverlayMessageOf<'view'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const waiting = endDhtRequest(n, request, ctx)
  if (waiting === undefined) return explainLateReply(from, 'repair.probe', ctx)
  const { alive, hearsay, hasRival, dead } = getRepairState(n)
  const { requests, zones } = n
  const hasChanged = mergeAdvertisedNeighborInfo(n, from, view, ctx)
  updateRepairState(n, {
    alive: [...alive.filter(({ id }) => id !== from), { id: from, zones: view.zones }],
    hearsay: [...hearsay, ...view.neighbours],
    hasRival: hasRival || (isRepairing && from < dhtIdOfCurrentNode(ctx)),
  })
  if (waiting.for === 'takeover') assignVacantZones(n, ctx)
  else probeNextRing(n, ctx)
  const hasRepaired = n.zones !== zones || (n.upkeep === undefined && dead.length > 0)
  if (!hasChanged && !hasRepaired && n.requests === requests) ctx.announce?.({ routine: true })
}

export function handleCanZoneRepairTimeout(n: CanNodeState, waiting: PendingOverlayRequest, ctx: OverlayContext): void {
  const { alive, dead, besides, turns } = getRepairState(n)
  if (waiting.for === 'turn') return startCanZoneRepair(n, besides, ctx, turns + 1)
  updateRepairState(n, { dead: [...dead, waiting.to], alive: alive.filter(({ id }) => id !== waiting.to) })
  ctx.explain?.({ line: 'repair.probe', value: `${waiting.to} timed out`, says: describeNoReply(waiting.to, ctx) })
  probeNextRing(n, ctx)
}

const getKnownOwners = (n: CanNodeState, ctx: OverlayContext): NodeWithCanZones[] => [
  { id: dhtIdOfCurrentNode(ctx), zones: n.zones },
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
    // Two nodes that repair the same area would assign its zones twice, so this node waits. Each wait is longer,
    // because repairing a large area takes time.
    registerPendingRequest(n, dhtIdOfCurrentNode(ctx), { for: 'turn' }, ctx, 4 * (turns + 1) ** 2)
    return ctx.explain?.({ line: 'repair.wait', says: say`It waits, because another node is repairing the same area` })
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
  if (ring.length > 0)
    probe(
      n,
      ring.map(({ id }) => id),
      'repair.ring',
      ctx,
    )
  else assignVacantZones(n, ctx)
}

/** Assigns the vacant zones one at a time, from the edge of the unowned area inward. */
function assignVacantZones(n: CanNodeState, ctx: OverlayContext): void {
  const { vacant, dead } = getRepairState(n)
  const [zone, ...later] = vacant
  if (zone === undefined) return finishRepair(n, ctx)
  updateRepairState(n, { vacant: later })
  const around = getKnownOwners(n, ctx).filter(({ zones }) => anyZonesTouch(zones, [zone]))
  const [newOwner] = around.toSorted((a, b) => totalVolumeOfZones(a.zones) - totalVolumeOfZones(b.zones) || a.id - b.id)
  const vacancy = { zone, around: around.map(({ id }) => id), dead }
  if (newOwner === undefined) return assignVacantZones(n, ctx)
  ctx.send(newOwner.id, {
    kind: 'takeover',
    vacancy,
    request: registerPendingRequest(n, newOwner.id, { for: 'takeover' }, ctx),
  })
  ctx.explain?.({
    line: 'repair.takeover',
    value: `${newOwner.id}`,
    says:
      newOwner.id === ctx.self
        ? say`But zone ${formatCanZone(zone)} has no owner, so ${overlayNodesInSentence([newOwner.id])}, its smallest neighbor, will take over`
        : say`But zone ${formatCanZone(zone)} has no owner, so its smallest neighbor, ${overlayNodesInSentence([newOwner.id])}, is asked to take over`,
  })
}

export function handleCanTakeover(
  n: CanNodeState,
  { vacancy, request }: OverlayMessageOf<'takeover'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const { zone, around, dead } = vacancy
  const live = n.neighbours.filter(({ id }) => !dead.includes(id))
  if ([n, ...live].some(({ zones }) => anyZonesOverlap(zones, [zone]))) {
    ctx.explain?.({
      line: 'takeover.take',
      says: say`${currentNodeInSentence(ctx)} does not take over zone ${formatCanZone(zone)}, because that zone already has an owner`,
    })
  } else {
    setCanZones(n, addAndMergeZone(n.zones, zone))
    removeReplacedNeighbors(n, dead, [zone])
    ctx.announce?.({
      line: 'takeover.take',
      says: say`${currentNodeInSentence(ctx)} ${changedValueInSentence('takes over')} the zone ${formatCanZone(zone)}`,
      milestone: overlayMilestones.takeOverZone(dhtIdOfCurrentNode(ctx)),
    })
    sendCanZoneUpdate(n, [...live.map(({ id }) => id), ...around], 'takeover.update', ctx, { dead })
  }
  if (from !== ctx.self) reply(n, from, request, ctx)
  else if (endDhtRequest(n, request, ctx) !== undefined) assignVacantZones(n, ctx)
}

function finishRepair(n: CanNodeState, ctx: OverlayContext): void {
  const { dead } = getRepairState(n)
  delete n.upkeep
  const deadNeighbors = getCanNeighborIds(n).filter((id) => dead.includes(id))
  if (deadNeighbors.length > 0 && isOverlayCodeLineEnabled(n.rules, 'repair.forget')) {
    setCanNeighbors(
      n,
      n.neighbours.filter(({ id }) => !deadNeighbors.includes(id)),
    )
    ctx.explain?.({
      line: 'repair.forget',
      value: formatShortNodeList(deadNeighbors),
      says: say`It ${changedValueInSentence('removes')} ${overlayNodesInSentence(deadNeighbors)} from its neighbors`,
    })
  }
  transferKeysToZoneOwners(n, ctx)
}
