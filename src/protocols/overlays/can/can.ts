import { idsOfItems } from '../../../engine/text/collections.ts'
import { type DhtId, sortIdsAscending } from '../../dht/identifiers.ts'
import { sendOverlayJoinQuery } from '../forwarding.ts'
import type { OverlayAlgorithm } from '../overlay.ts'
import { createEmptyOverlayNodeState, EMPTY_LIST } from '../peer.ts'
import type { OverlaySettings } from '../settings.ts'
import { acceptZoneAndFinishJoin, queryHandlersForCan, transferKeysToZoneOwners } from './join.ts'
import { pseudocodeForCan } from './listing.ts'
import { getZoneNeighborIds, handleNeighborZoneUpdate } from './neighbors.ts'
import {
  handleZoneProbe,
  handleZoneProbeReply,
  handleZoneRepairTimeout,
  handleZoneTakeoverRequest,
  startZoneRepair,
} from './repair.ts'
import { findNextHopTowardPoint } from './routing.ts'
import type { CanNodeState, ZoneNeighbor, ZoneOwner } from './state.ts'
import { anyZonesOverlap, areZonesEqual, type CanZone, idToTorusPoint, splitZoneAroundPoint } from './zones.ts'
import { CanZoneTree } from './zoneTree.ts'

/**
 * CAN (Ratnasamy et al. 2001): a key is a point in a coordinate space and belongs to the node whose zone contains that
 * point.
 */
export const overlayAlgorithmForCan: OverlayAlgorithm<CanNodeState> = {
  title: 'CAN',
  listing: pseudocodeForCan,
  properties: ['ZonesTile', 'NeighboursAgree'],
  router: { nextHop: findNextHopTowardPoint, waits: true, remembersDead: true },
  readsAnyReplica: false,
  parameters: ({ dimensions }) => ({ dimensions: `d = ${dimensions}` }),
  initialState: (rules) => ({ ...createEmptyOverlayNodeState(rules), zones: EMPTY_LIST, neighbours: EMPTY_LIST }),
  computeTables,
  startTask: queryHandlersForCan.start,
  join: sendOverlayJoinQuery,
  repair: startZoneRepair,
  receive(n, message, from, ctx) {
    switch (message.kind) {
      case 'zone':
        return acceptZoneAndFinishJoin(n, message, from, ctx)
      case 'update':
        handleNeighborZoneUpdate(n, message, from, ctx)
        return transferKeysToZoneOwners(n, ctx, message.view.zones)
      case 'survey':
        return handleZoneProbe(n, message, from, ctx)
      case 'view':
        return handleZoneProbeReply(n, message, from, ctx)
      case 'takeover':
        return handleZoneTakeoverRequest(n, message, from, ctx)
      default:
        return queryHandlersForCan.receive(n, message, from, ctx)
    }
  },
  onTimeout(n, waiting, ctx) {
    if (waiting.for === 'hop' || waiting.for === 'answer') queryHandlersForCan.onTimeout(n, waiting, ctx)
    else handleZoneRepairTimeout(n, waiting, ctx)
  },
  contacts: getZoneNeighborIds,
  tables: (n) => ({ zones: n.zones, neighbours: getZoneNeighborIds(n) }),
  groundTruthInput: (n) => n.zones,
  groundTruth(members, rules) {
    const tree = CanZoneTree.of(
      Array.from(members, ([id, { zones }]) => ({ id, zones })),
      rules.dimensions,
    )
    return {
      ownerOf: (key) => sortIdsAscending(tree.findOwnedZone(idToTorusPoint(key, rules))?.holders ?? EMPTY_LIST)[0],
      violationsAt(n, self) {
        const isUntiled = tree
          .findAdjacent(n.zones)
          .some(
            ({ zone, holders }) =>
              holders.length === 0 || (holders.some((id) => id !== self) && anyZonesOverlap(n.zones, [zone])),
          )
        const knowsAll = getZoneNeighborIds(n).join() === tree.findNeighbors({ id: self, zones: n.zones }).join()
        const agrees =
          knowsAll && n.neighbours.every(({ id, zones }) => areZonesEqual(zones, members.get(id)?.zones ?? EMPTY_LIST))
        return [isUntiled && 'ZonesTile', !agrees && 'NeighboursAgree']
      },
    }
  },
}

/** Computes the zones and neighbors that result when the nodes join in the given order. */
function computeTables(ids: readonly DhtId[], rules: OverlaySettings): (id: DhtId) => Partial<CanNodeState> {
  const tree = CanZoneTree.of([], rules.dimensions)
  const holdings = new Map<DhtId, ZoneOwner>()
  const assignZone = (id: DhtId, zone: CanZone) => {
    tree.getOrCreateSubtree(zone).holders.push(id)
    holdings.set(id, { id, zones: Object.freeze([zone]) })
  }
  for (const id of ids) {
    const point = idToTorusPoint(id, rules)
    const subtree = tree.findOwnedZone(point)
    if (subtree === undefined) assignZone(id, tree.zone)
    else {
      const [given, kept] = splitZoneAroundPoint(subtree.zone, point)
      assignZone(subtree.holders.pop() as DhtId, kept)
      assignZone(id, given)
    }
  }
  const views = new Map<DhtId, ZoneNeighbor>()
  for (const [id, holding] of holdings) {
    views.set(id, {
      id,
      zones: holding.zones,
      version: 0,
      neighbours: tree.findNeighbors(holding).map((other) => holdings.get(other) as ZoneOwner),
    })
  }
  const viewOf = (id: DhtId) => views.get(id) as ZoneNeighbor
  return (id) => {
    const { zones, neighbours } = viewOf(id)
    return { zones, neighbours: Object.freeze(idsOfItems(neighbours).map(viewOf)) }
  }
}
