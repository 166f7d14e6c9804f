import { callSegment, changeSegment, say } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest, ownDhtId } from '../../dht/pendingRequests.ts'
import type { OverlayContext, OverlayMessageOf } from '../messages.ts'
import { overlayMilestones } from '../milestones.ts'
import {
  describeNoReply,
  explainLateReply,
  formatShortNodeList,
  mentionOverlayNodes,
  mentionSelf,
} from '../narrationText.ts'
import { awaitOverlayReply, EMPTY_LIST, hasPendingRequestFor, type PendingOverlayRequest } from '../peer.ts'
import { isOverlayLineEnabled } from '../settings.ts'
import { transferCanKeys } from './join.ts'
import {
  getCanNeighborIds,
  getCanNodeView,
  mergeNeighborView,
  removeReplacedNeighbors,
  sendCanUpdate,
  setCanNeighbors,
  setCanZones,
} from './neighbors.ts'
import type { CanRepairState, CanState, CanZoneOwner } from './state.ts'
import { addAndMergeZone, anyZonesOverlap, anyZonesTouch, formatCanZone, getZonesVolume } from './zones.ts'
import { CanZoneTree } from './zoneTree.ts'

/**
 * Starts a repair (Ratnasamy et al. 2001, section 2.3). A node that finds an unowned area next to it runs an expanding
 * ring search for the live nodes around that area. Each unowned zone goes to its neighbor with the smallest volume.
 *
 * The paper selects that neighbor with timers proportional to volume. Here the searching node knows all volumes and
 * selects the neighbor directly.
 */
export function startCanRepair(n: CanState, besides: readonly DhtId[], ctx: OverlayContext, turns = 0): void {
  const hearsay = n.neighbours.flatMap(({ neighbours }) => neighbours)
  n.upkeep = Object.freeze({
    asked: [ownDhtId(ctx)],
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
    says: say`${mentionSelf(ctx)} runs repair() to check that its neighbors are alive`,
  })
  probe(n, [...getCanNeighborIds(n), ...besides], 'repair.probe', ctx)
  probeNextRing(n, ctx)
}

const getRepairState = (n: CanState): CanRepairState => n.upkeep as CanRepairState

function updateRepairState(n: CanState, found: Partial<CanRepairState>): void {
  n.upkeep = Object.freeze({ ...getRepairState(n), ...found })
}

function probe(n: CanState, ids: readonly DhtId[], line: string, ctx: OverlayContext): void {
  const ring = [...new Set(ids)]
  if (ring.length === 0) return
  const view = getCanNodeView(n)
  updateRepairState(n, { asked: [...getRepairState(n).asked, ...ring] })
  for (const id of ring)
    ctx.send(id, { kind: 'survey', view, request: awaitOverlayReply(n, id, { for: 'probe' }, ctx) })
  ctx.explain?.({
    line,
    value: formatShortNodeList(ring),
    sends: say`sends a ${callSegment('probe')} to ${mentionOverlayNodes(ring)}${line === 'repair.ring' ? ' farther away' : ''}`,
  })
}

function reply(n: CanState, to: DhtId, request: number, ctx: OverlayContext): void {
  ctx.send(to, { kind: 'view', view: getCanNodeView(n), isRepairing: n.upkeep !== undefined, request })
}

export function handleCanProbe(
  n: CanState,
  { view, request }: OverlayMessageOf<'survey'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  if (!mergeNeighborView(n, from, view, ctx)) ctx.announce?.({ routine: true })
  reply(n, from, request, ctx)
  ctx.explain?.({ sends: say`replies with its own zones and neighbors` })
}

export function handleCanProbeReply(
  n: CanState,
  { view, isRepairing, request }: OverlayMessageOf<'view'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const waiting = endDhtRequest(n, request, ctx)
  if (waiting === undefined) return explainLateReply(from, 'repair.probe', ctx)
  const { alive, hearsay, hasRival, dead } = getRepairState(n)
  const { requests, zones } = n
  const hasChanged = mergeNeighborView(n, from, view, ctx)
  updateRepairState(n, {
    alive: [...alive.filter(({ id }) => id !== from), { id: from, zones: view.zones }],
    hearsay: [...hearsay, ...view.neighbours],
    hasRival: hasRival || (isRepairing && from < ownDhtId(ctx)),
  })
  if (waiting.for === 'takeover') assignVacantZones(n, ctx)
  else probeNextRing(n, ctx)
  const hasRepaired = n.zones !== zones || (n.upkeep === undefined && dead.length > 0)
  if (!hasChanged && !hasRepaired && n.requests === requests) ctx.announce?.({ routine: true })
}

export function handleCanRepairTimeout(n: CanState, waiting: PendingOverlayRequest, ctx: OverlayContext): void {
  const { alive, dead, besides, turns } = getRepairState(n)
  if (waiting.for === 'turn') return startCanRepair(n, besides, ctx, turns + 1)
  updateRepairState(n, { dead: [...dead, waiting.to], alive: alive.filter(({ id }) => id !== waiting.to) })
  ctx.explain?.({ line: 'repair.probe', value: `${waiting.to} timed out`, says: describeNoReply(waiting.to, ctx) })
  probeNextRing(n, ctx)
}

const getKnownOwners = (n: CanState, ctx: OverlayContext): CanZoneOwner[] => [
  { id: ownDhtId(ctx), zones: n.zones },
  ...getRepairState(n).alive,
]

/**
 * Once all probes of a ring have been answered or timed out, probes the next ring: the reported nodes that border this
 * node or lie in the unowned area.
 */
function probeNextRing(n: CanState, ctx: OverlayContext): void {
  if (hasPendingRequestFor(n, 'probe')) return
  const { asked, besides, hasRival, turns } = getRepairState(n)
  const hole = CanZoneTree.of(getKnownOwners(n, ctx), n.rules.dimensions).findVacantArea(n.zones)
  if (hole.length > 0 && hasRival) {
    // Two nodes that repair the same area would assign its zones twice, so this node waits. Each wait is longer,
    // because repairing a large area takes time.
    awaitOverlayReply(n, ownDhtId(ctx), { for: 'turn' }, ctx, 4 * (turns + 1) ** 2)
    return ctx.explain?.({
      line: 'repair.wait',
      says: say`It waits, because another node is repairing the same area`,
    })
  }
  const done = new Set(asked)
  const hearsay = getRepairState(n).hearsay.filter(({ id }) => !done.has(id))
  const ring = hearsay.filter(
    ({ zones }) => besides.length > 0 || anyZonesTouch(zones, n.zones) || anyZonesOverlap(zones, hole),
  )
  updateRepairState(n, {
    hearsay,
    vacant: ring.length === 0 && isOverlayLineEnabled(n.rules, 'repair.takeover') ? hole : EMPTY_LIST,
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
function assignVacantZones(n: CanState, ctx: OverlayContext): void {
  const { vacant, dead } = getRepairState(n)
  const [zone, ...later] = vacant
  if (zone === undefined) return finishRepair(n, ctx)
  updateRepairState(n, { vacant: later })
  const around = getKnownOwners(n, ctx).filter(({ zones }) => anyZonesTouch(zones, [zone]))
  const [newOwner] = around.toSorted((a, b) => getZonesVolume(a.zones) - getZonesVolume(b.zones) || a.id - b.id)
  const vacancy = { zone, around: around.map(({ id }) => id), dead }
  if (newOwner === undefined) return assignVacantZones(n, ctx)
  ctx.send(newOwner.id, {
    kind: 'takeover',
    vacancy,
    request: awaitOverlayReply(n, newOwner.id, { for: 'takeover' }, ctx),
  })
  ctx.explain?.({
    line: 'repair.takeover',
    value: `${newOwner.id}`,
    says:
      newOwner.id === ctx.self
        ? say`But zone ${formatCanZone(zone)} has no owner, so ${mentionOverlayNodes([newOwner.id])}, its smallest neighbor, will take over`
        : say`But zone ${formatCanZone(zone)} has no owner, so its smallest neighbor, ${mentionOverlayNodes([newOwner.id])}, is asked to take over`,
  })
}

export function handleCanTakeover(
  n: CanState,
  { vacancy, request }: OverlayMessageOf<'takeover'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const { zone, around, dead } = vacancy
  const live = n.neighbours.filter(({ id }) => !dead.includes(id))
  if ([n, ...live].some(({ zones }) => anyZonesOverlap(zones, [zone]))) {
    ctx.explain?.({
      line: 'takeover.take',
      says: say`${mentionSelf(ctx)} does not take over zone ${formatCanZone(zone)}, because that zone already has an owner`,
    })
  } else {
    setCanZones(n, addAndMergeZone(n.zones, zone))
    removeReplacedNeighbors(n, dead, [zone])
    ctx.announce?.({
      line: 'takeover.take',
      says: say`${mentionSelf(ctx)} ${changeSegment('takes over')} the zone ${formatCanZone(zone)}`,
      milestone: overlayMilestones.takeOverZone(ownDhtId(ctx)),
    })
    sendCanUpdate(n, [...live.map(({ id }) => id), ...around], 'takeover.update', ctx, { dead })
  }
  if (from !== ctx.self) reply(n, from, request, ctx)
  else if (endDhtRequest(n, request, ctx) !== undefined) assignVacantZones(n, ctx)
}

function finishRepair(n: CanState, ctx: OverlayContext): void {
  const { dead } = getRepairState(n)
  delete n.upkeep
  const deadNeighbors = getCanNeighborIds(n).filter((id) => dead.includes(id))
  if (deadNeighbors.length > 0 && isOverlayLineEnabled(n.rules, 'repair.forget')) {
    setCanNeighbors(
      n,
      n.neighbours.filter(({ id }) => !deadNeighbors.includes(id)),
    )
    ctx.explain?.({
      line: 'repair.forget',
      value: formatShortNodeList(deadNeighbors),
      says: say`It ${changeSegment('removes')} ${mentionOverlayNodes(deadNeighbors)} from its neighbors`,
    })
  }
  transferCanKeys(n, ctx)
}
