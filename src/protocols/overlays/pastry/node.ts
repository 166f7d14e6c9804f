import { withoutItem } from '../../../engine/text/collections.ts'
import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import type { OverlayContext } from '../facts.ts'
import { createQueryForwardingHandlers } from '../forwarding.ts'
import type { OverlayMessage } from '../messages.ts'
import { sharedPrefixLength } from '../prefix/digits.ts'
import { createRoutingTableHandlers } from '../prefix/repair.ts'
import { routingTableWithNode, routingTableWithoutNode } from '../prefix/table.ts'
import { getLeafSetRange, getPastryContacts, getPastryNextHop, type PastryNodeState, selectLeafSet } from './routing.ts'

export const pastryQueryHandlers = createQueryForwardingHandlers<PastryNodeState>({
  chooseNextHop(n, { errand, dead, path, origin }, ctx) {
    const hop = getPastryNextHop(n, ctx.self, errand.key, dead, path)
    ctx.noteDetail?.({ kind: 'pastryHopChosen', task: errand, hop, leafRange: getLeafSetRange(n), digits: n.rules })
    if (errand.do === 'join' && !hop.owner) {
      // Send the joining node the routing table rows that it can reuse. If its ID shares p leading digits with this
      // node's ID, these are rows 0 to p.
      const rows = n.table.slice(0, sharedPrefixLength(ctx.self, origin, n.rules) + 1)
      ctx.send(origin, { kind: 'state', nodes: rows.flat(2) })
      ctx.note?.({ kind: 'tableRowsSent', to: origin })
    }
    return hop
  },
  acceptJoin(n, { origin, request }, ctx) {
    ctx.send(origin, { kind: 'welcome', nodes: getPastryContacts(n), request })
    ctx.note?.({ kind: 'leafSetAndTableSent', to: origin })
  },
})

function isNewLeaf(n: PastryNodeState, self: DhtId, other: DhtId): boolean {
  const range = getLeafSetRange(n)
  return other !== self && (range === undefined || inOpenInterval(other, ...range)) && !n.leaves.includes(other)
}

function transferKeysToCloserNodes(n: PastryNodeState, ctx: OverlayContext): void {
  pastryQueryHandlers.transferKeys(n, (key) => !getPastryNextHop(n, ctx.self, key).owner, ctx)
}

export const pastryTableHandlers = createRoutingTableHandlers<PastryNodeState>({
  contacts: getPastryContacts,
  canAdd: (n, self, other) =>
    isNewLeaf(n, self, other) || routingTableWithNode(n.table, self, other, 1, n.rules) !== n.table,
  add(n, self, other) {
    const { table, leaves } = n
    if (isNewLeaf(n, self, other)) n.leaves = selectLeafSet(self, [...leaves, other], n.rules)
    n.table = routingTableWithNode(table, self, other, 1, n.rules)
    return n.table !== table || n.leaves !== leaves
  },
  remove(n, other) {
    n.leaves = Object.freeze(withoutItem(n.leaves, other))
    n.table = routingTableWithoutNode(n.table, other)
  },
  repairKeys: transferKeysToCloserNodes,
})

export function handlePastryMessage(
  n: PastryNodeState,
  message: OverlayMessage,
  from: DhtId,
  ctx: OverlayContext,
): void {
  switch (message.kind) {
    case 'state':
      return pastryTableHandlers.copyEntries(n, from, message.nodes, 'tableRows', ctx)
    case 'welcome':
      return pastryTableHandlers.completeJoin(n, message, from, 'leafSet', ctx)
    case 'arrived':
      if (pastryTableHandlers.addLiveContact(n, from, 'pastryArrival', ctx)) return transferKeysToCloserNodes(n, ctx)
      return ctx.note?.({ kind: 'nothingChanged' })
    case 'probe':
      return pastryTableHandlers.onProbe(n, message, from, ctx)
    case 'alive':
      return pastryTableHandlers.onProbeReply(n, message, from, ctx)
    default:
      return pastryQueryHandlers.receive(n, message, from, ctx)
  }
}
