import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import type { OverlayContext } from '../facts.ts'
import { handleQueryMessage, type QueryForwarder, serveOverlayQuery, transferKeysToOwners } from '../forwarding.ts'
import type { OverlayMessage } from '../messages.ts'
import { EMPTY_LIST } from '../peer.ts'
import { sharedPrefixLength } from '../prefix/digits.ts'
import {
  addLiveContact,
  announcePeerArrival,
  copyTableEntries,
  handleLivenessProbe,
  handleLivenessProbeReply,
  type RoutingTableMaintainer,
} from '../prefix/repair.ts'
import { withNodeInRoutingTable, withoutNodeInRoutingTable } from '../prefix/table.ts'
import { getLeafSetRange, getPastryContacts, getPastryNextHop, type PastryNodeState, selectLeafSet } from './routing.ts'

export const queryForwarderForPastry: QueryForwarder<PastryNodeState> = {
  chooseNextHop(n, { errand, dead, path, origin }, ctx) {
    const hop = getPastryNextHop(n, dhtIdOfCurrentNode(ctx), errand.key, dead, path)
    ctx.noteDetail?.({ kind: 'pastryHopChosen', task: errand, hop, leafRange: getLeafSetRange(n), digits: n.rules })
    if (errand.do === 'join' && !hop.owner) {
      // Send the joining node the table rows that it can reuse. If both IDs share l leading digits, these are rows 0 to
      // l.
      const rows = n.table.slice(0, sharedPrefixLength(dhtIdOfCurrentNode(ctx), origin, n.rules) + 1)
      ctx.send(origin, { kind: 'state', nodes: rows.flat(2) })
      ctx.note?.({ kind: 'tableRowsSent', to: origin })
    }
    return hop
  },
  deliver(n, query, ctx) {
    if (query.errand.do !== 'join') return serveOverlayQuery(n, query, ctx)
    ctx.send(query.origin, { kind: 'welcome', nodes: getPastryContacts(n), request: query.request })
    ctx.note?.({ kind: 'leafSetAndTableSent', to: query.origin })
  },
}

function isNewLeaf(n: PastryNodeState, self: DhtId, other: DhtId): boolean {
  const range = getLeafSetRange(n)
  return other !== self && (range === undefined || inOpenInterval(other, ...range)) && !n.leaves.includes(other)
}

export const pastryTableMaintainer: RoutingTableMaintainer<PastryNodeState> = {
  contacts: getPastryContacts,
  canAdd: (n, self, other) =>
    isNewLeaf(n, self, other) || withNodeInRoutingTable(n.table, self, other, 1, n.rules) !== n.table,
  add(n, self, other) {
    const { table, leaves } = n
    if (isNewLeaf(n, self, other)) n.leaves = selectLeafSet(self, [...leaves, other], n.rules)
    n.table = withNodeInRoutingTable(table, self, other, 1, n.rules)
    return n.table !== table || n.leaves !== leaves
  },
  remove(n, other) {
    n.leaves = Object.freeze(n.leaves.filter((id) => id !== other))
    n.table = withoutNodeInRoutingTable(n.table, other)
  },
  repairKeys(n, ctx) {
    transferKeysToOwners(
      queryForwarderForPastry,
      n,
      (one) => !getPastryNextHop(n, dhtIdOfCurrentNode(ctx), one, EMPTY_LIST, EMPTY_LIST).owner,
      ctx,
    )
  },
}

export function handlePastryMessage(
  n: PastryNodeState,
  message: OverlayMessage,
  from: DhtId,
  ctx: OverlayContext,
): void {
  switch (message.kind) {
    case 'state':
      return copyTableEntries(pastryTableMaintainer, n, from, message.nodes, 'tableRows', ctx)
    case 'welcome':
      endDhtRequest(n, message.request, ctx)
      copyTableEntries(pastryTableMaintainer, n, from, message.nodes, 'leafSet', ctx)
      return announcePeerArrival(pastryTableMaintainer, n, ctx)
    case 'arrived':
      if (addLiveContact(pastryTableMaintainer, n, from, 'pastryArrival', ctx)) pastryTableMaintainer.repairKeys(n, ctx)
      else ctx.note?.({ kind: 'nothingChanged' })
      return
    case 'probe':
      return handleLivenessProbe(pastryTableMaintainer, n, message, from, ctx)
    case 'alive':
      return handleLivenessProbeReply(pastryTableMaintainer, n, message, from, ctx)
    default:
      return handleQueryMessage(queryForwarderForPastry, n, message, from, ctx)
  }
}
