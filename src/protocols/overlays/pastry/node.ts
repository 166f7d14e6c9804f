import { nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import { handleQueryMessage, type QueryForwarder, serveOverlayQuery, transferKeysToOwners } from '../forwarding.ts'
import type { OverlayContext, OverlayMessage } from '../messages.ts'
import { currentNodeInSentence, targetKeyOrIdInSentence } from '../narrationText.ts'
import { EMPTY_LIST, type OverlayKeyOperation } from '../peer.ts'
import { formatIdDigits, sharedPrefixLength } from '../prefix/digits.ts'
import {
  addLiveContact,
  announcePeerArrival,
  copyTableEntries,
  handleLivenessProbe,
  handleLivenessProbeReply,
  type RoutingTableMaintainer,
} from '../prefix/repair.ts'
import { withNodeInRoutingTable, withoutNodeInRoutingTable } from '../prefix/table.ts'
import {
  getLeafSetRange,
  getPastryContacts,
  getPastryNextHop,
  type PastryHop,
  type PastryNodeState,
  selectLeafSet,
} from './routing.ts'

export const queryForwarderForPastry: QueryForwarder<PastryNodeState> = {
  chooseNextHop(n, { errand, dead, path, origin }, ctx) {
    const hop = getPastryNextHop(n, dhtIdOfCurrentNode(ctx), errand.key, dead, path)
    if (ctx.explain !== undefined) explainHop(n, errand, hop, ctx)
    if (errand.do === 'join' && !hop.owner) {
      // Send the joining node the table rows that it can reuse. If both IDs share l leading digits, these are rows 0 to
      // l.
      const rows = n.table.slice(0, sharedPrefixLength(dhtIdOfCurrentNode(ctx), origin, n.rules) + 1)
      ctx.send(origin, { kind: 'state', nodes: rows.flat(2) })
      ctx.explain?.({ sends: say`sends table rows to node ${nodeInSentence(origin)}` })
    }
    return hop
  },
  deliver(n, query, ctx) {
    if (query.errand.do !== 'join') return serveOverlayQuery(n, query, ctx)
    ctx.send(query.origin, { kind: 'welcome', nodes: getPastryContacts(n), request: query.request })
    ctx.explain?.({ sends: say`sends its leaf set and routing table to node ${nodeInSentence(query.origin)}` })
  },
}

function explainHop(
  n: PastryNodeState,
  errand: OverlayKeyOperation,
  { next, owner, by }: PastryHop,
  ctx: OverlayContext,
): void {
  const range = getLeafSetRange(n)
  const l = sharedPrefixLength(errand.key, dhtIdOfCurrentNode(ctx), n.rules)
  const prefix = formatIdDigits(errand.key, n.rules).slice(0, l + 1)
  const target = targetKeyOrIdInSentence(errand)
  ctx.explain?.({
    line: 'route.inLeaves',
    value: range === undefined ? 'all nodes in L' : `${errand.key} ∈ [${range.join(', ')}]`,
    outcome: by === 'leaves',
  })
  if (by !== 'leaves') ctx.explain?.({ line: 'route.shl', value: `l = ${l}` })
  ctx.explain?.({ line: `route.${by}`, value: `${next}` })
  if (owner)
    return ctx.explain?.({
      line: 'route.deliver',
      says: say`${currentNodeInSentence(ctx)} knows no node that is numerically closer to ${target}`,
    })
  const says = {
    leaves: say`${currentNodeInSentence(ctx)} finds ${target} in the range of its leaf set, where node ${nodeInSentence(next)} is closest`,
    table: say`${currentNodeInSentence(ctx)} picks node ${nodeInSentence(next)} from routing table row ${l} to match the prefix “${prefix}” of ${target}`,
    rare: say`${currentNodeInSentence(ctx)} has no usable entry for prefix “${prefix}”, but node ${nodeInSentence(next)} is closer to ${target}`,
  }[by]
  ctx.explain?.({ says })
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
      return copyTableEntries(pastryTableMaintainer, n, from, message.nodes, 'join.rows', ctx)
    case 'welcome':
      endDhtRequest(n, message.request, ctx)
      copyTableEntries(pastryTableMaintainer, n, from, message.nodes, 'join.leaves', ctx)
      return announcePeerArrival(pastryTableMaintainer, n, ctx)
    case 'arrived':
      if (addLiveContact(pastryTableMaintainer, n, from, 'arrived.learn', ctx)) pastryTableMaintainer.repairKeys(n, ctx)
      else ctx.announce?.({ routine: true })
      return
    case 'probe':
      return handleLivenessProbe(pastryTableMaintainer, n, message, from, ctx)
    case 'alive':
      return handleLivenessProbeReply(pastryTableMaintainer, n, message, from, ctx)
    default:
      return handleQueryMessage(queryForwarderForPastry, n, message, from, ctx)
  }
}
