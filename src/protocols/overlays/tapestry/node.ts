import { createContextWithoutNarration } from '../../dht/forwardingContext.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { OverlayContext } from '../facts.ts'
import { createQueryForwardingHandlers } from '../forwarding.ts'
import type { OverlayMessage } from '../messages.ts'
import { getKeysStoredOnOverlayNode, type OverlayKeyOperation, storeOverlayKey } from '../peer.ts'
import { sharedPrefixLength } from '../prefix/digits.ts'
import { createRoutingTableHandlers } from '../prefix/repair.ts'
import { type PrefixRoutingTable, routingTableWithNode, routingTableWithoutNode } from '../prefix/table.ts'
import { handleTapestryMulticastAck, startJoinMulticast } from './multicast.ts'
import { chooseHopAndUpdateObjectPointers, sendObjectPointers, storeObjectPointers } from './objects.ts'
import type { TapestryNodeState } from './routing.ts'

export const tapestryQueryHandlers = createQueryForwardingHandlers<TapestryNodeState>({
  chooseNextHop: chooseHopAndUpdateObjectPointers,
  acceptJoin(n, { origin, request }, ctx) {
    ctx.send(origin, { kind: 'welcome', nodes: n.table.flat(2), request })
    ctx.note?.({ kind: 'surrogateReached' })
    insert(n, origin, ctx)
    // This node is the surrogate: the member at which the join was delivered. Notify all nodes that share at least as
    // many digits with the joining node as this node does. Each has an empty table entry that the joining node fills.
    startJoinMulticast(n, origin, sharedPrefixLength(ctx.self, origin, n.rules), null, ctx)
  },
})

const tableWith = (n: TapestryNodeState, self: DhtId, other: DhtId): PrefixRoutingTable =>
  routingTableWithNode(n.table, self, other, 1 + n.rules.backups, n.rules)

export const tapestryTableHandlers = createRoutingTableHandlers<TapestryNodeState>({
  contacts: (n) => n.table.flat(2),
  canAdd: (n, self, other) => tableWith(n, self, other) !== n.table,
  add(n, self, other) {
    const { table } = n
    n.table = tableWith(n, self, other)
    return n.table !== table
  },
  remove(n, other) {
    n.table = routingTableWithoutNode(n.table, other)
  },
  repairKeys(n, ctx) {
    const keys = getKeysStoredOnOverlayNode(n)
    for (const key of keys) tapestryQueryHandlers.start(n, { do: 'republish', key }, createContextWithoutNarration(ctx))
    if (keys.length > 0) ctx.note?.({ kind: 'objectsRepublished', keys })
  },
})

/** Starts a lookup, get or put. An object stays on the node that puts it, and only its location is published. */
export function startTapestryKeyOperation(
  n: TapestryNodeState,
  { item, ...errand }: OverlayKeyOperation,
  ctx: OverlayContext,
): void {
  if (item !== undefined) {
    storeOverlayKey(n, errand.key, item)
    ctx.note?.({ kind: 'objectPublished', key: errand.key, value: item.value })
  }
  tapestryQueryHandlers.start(n, errand, ctx)
}

function insert(n: TapestryNodeState, newcomer: DhtId, ctx: OverlayContext): boolean {
  const isAdded = tapestryTableHandlers.addLiveContact(n, newcomer, 'tapestryInsertion', ctx)
  if (isAdded) sendObjectPointers(n, newcomer, ctx)
  return isAdded
}

export function handleTapestryMessage(
  n: TapestryNodeState,
  message: OverlayMessage,
  from: DhtId,
  ctx: OverlayContext,
): void {
  switch (message.kind) {
    case 'welcome':
      return tapestryTableHandlers.completeJoin(n, message, from, 'surrogateTable', ctx)
    case 'state':
      return tapestryTableHandlers.copyEntries(n, from, message.nodes, 'multicast', ctx)
    case 'arrived':
      if (!insert(n, from, ctx)) ctx.note?.({ kind: 'nothingChanged' })
      return
    case 'multicast':
      insert(n, message.newcomer, ctx)
      return startJoinMulticast(n, message.newcomer, message.level, { id: from, request: message.request }, ctx)
    case 'reached':
      return handleTapestryMulticastAck(n, message, from, ctx)
    case 'pointers':
      return storeObjectPointers(n, message, from, ctx)
    case 'probe':
      return tapestryTableHandlers.onProbe(n, message, from, ctx)
    case 'alive':
      return tapestryTableHandlers.onProbeReply(n, message, from, ctx)
    default:
      return tapestryQueryHandlers.receive(n, message, from, ctx)
  }
}
