import { nodeSegment, say } from '../../../engine/kernel/role.ts'
import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import { endDhtRequest, ownDhtId } from '../../dht/pendingRequests.ts'
import { handleQueryMessage, type QueryForwarder, serveOverlayQuery, transferKeysToOwners } from '../forwarding.ts'
import type { OverlayContext, OverlayMessage } from '../messages.ts'
import { mentionSelf, mentionTaskTarget } from '../narrationText.ts'
import { EMPTY_LIST, type OverlayTask } from '../peer.ts'
import { formatIdDigits, sharedPrefixLength } from '../prefix/digits.ts'
import {
  addLiveContact,
  announcePeerArrival,
  copyTableEntries,
  handlePrefixProbe,
  handlePrefixProbeReply,
  type RoutingTableMaintainer,
} from '../prefix/repair.ts'
import { withoutPrefixEntry, withPrefixEntry } from '../prefix/table.ts'
import {
  getLeafSetRange,
  getPastryContacts,
  getPastryNextHop,
  type PastryHop,
  type PastryState,
  selectLeafSet,
} from './routing.ts'

export const pastryForwarder: QueryForwarder<PastryState> = {
  chooseNextHop(n, { errand, dead, path, origin }, ctx) {
    const hop = getPastryNextHop(n, ownDhtId(ctx), errand.key, dead, path)
    if (ctx.explain !== undefined) explainHop(n, errand, hop, ctx)
    if (errand.do === 'join' && !hop.owner) {
      // This node's rows are valid for the joining node up to the length of their shared prefix.
      const rows = n.table.slice(0, sharedPrefixLength(ownDhtId(ctx), origin, n.rules) + 1)
      ctx.send(origin, { kind: 'state', nodes: rows.flat(2) })
      ctx.explain?.({ sends: say`sends table rows to node ${nodeSegment(origin)}` })
    }
    return hop
  },
  deliver(n, query, ctx) {
    if (query.errand.do !== 'join') return serveOverlayQuery(n, query, ctx)
    ctx.send(query.origin, { kind: 'welcome', nodes: getPastryContacts(n), request: query.request })
    ctx.explain?.({ sends: say`sends its leaf set and routing table to node ${nodeSegment(query.origin)}` })
  },
}

function explainHop(n: PastryState, errand: OverlayTask, { next, owner, by }: PastryHop, ctx: OverlayContext): void {
  const range = getLeafSetRange(n)
  const l = sharedPrefixLength(errand.key, ownDhtId(ctx), n.rules)
  const prefix = formatIdDigits(errand.key, n.rules).slice(0, l + 1)
  const target = mentionTaskTarget(errand)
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
      says: say`${mentionSelf(ctx)} knows no node that is numerically closer to ${target}`,
    })
  const says = {
    leaves: say`${mentionSelf(ctx)} finds ${target} in the range of its leaf set, where node ${nodeSegment(next)} is closest`,
    table: say`${mentionSelf(ctx)} picks node ${nodeSegment(next)} from routing table row ${l} to match the prefix “${prefix}” of ${target}`,
    rare: say`${mentionSelf(ctx)} has no usable entry for prefix “${prefix}”, but node ${nodeSegment(next)} is closer to ${target}`,
  }[by]
  ctx.explain?.({ says })
}

function isNewLeaf(n: PastryState, self: DhtId, other: DhtId): boolean {
  const range = getLeafSetRange(n)
  return other !== self && (range === undefined || inOpenInterval(other, ...range)) && !n.leaves.includes(other)
}

export const pastryTableMaintainer: RoutingTableMaintainer<PastryState> = {
  contacts: getPastryContacts,
  canAdd: (n, self, other) =>
    isNewLeaf(n, self, other) || withPrefixEntry(n.table, self, other, 1, n.rules) !== n.table,
  add(n, self, other) {
    const { table, leaves } = n
    if (isNewLeaf(n, self, other)) n.leaves = selectLeafSet(self, [...leaves, other], n.rules)
    n.table = withPrefixEntry(table, self, other, 1, n.rules)
    return n.table !== table || n.leaves !== leaves
  },
  remove(n, other) {
    n.leaves = Object.freeze(n.leaves.filter((id) => id !== other))
    n.table = withoutPrefixEntry(n.table, other)
  },
  repairKeys(n, ctx) {
    transferKeysToOwners(
      pastryForwarder,
      n,
      (one) => !getPastryNextHop(n, ownDhtId(ctx), one, EMPTY_LIST, EMPTY_LIST).owner,
      ctx,
    )
  },
}

export function handlePastryMessage(n: PastryState, message: OverlayMessage, from: DhtId, ctx: OverlayContext): void {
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
      return handlePrefixProbe(pastryTableMaintainer, n, message, from, ctx)
    case 'alive':
      return handlePrefixProbeReply(pastryTableMaintainer, n, message, from, ctx)
    default:
      return handleQueryMessage(pastryForwarder, n, message, from, ctx)
  }
}
