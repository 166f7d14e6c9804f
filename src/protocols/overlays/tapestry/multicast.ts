import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest } from '../../dht/pendingRequests.ts'
import type { OverlayContext } from '../facts.ts'
import type { OverlayMessageOf } from '../messages.ts'
import { EMPTY_LIST, startOverlayRequestTimeout } from '../peer.ts'
import { getIdDigitCount, sharedPrefixLength } from '../prefix/digits.ts'
import { findRoutingTablePosition, getRoutingTableEntry } from '../prefix/table.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import type { JoinMulticastState, TapestryNodeState } from './routing.ts'

/**
 * Starts this node's part of the multicast that announces a joining node. The multicast must reach all nodes that share
 * the first `level` digits with this node.
 *
 * This node forwards it to one node per routing table entry, in rows `level` and higher. When all of them have
 * acknowledged, it acknowledges to `parent`.
 */
export function startJoinMulticast(
  n: TapestryNodeState,
  newcomer: DhtId,
  level: number,
  parent: JoinMulticastState['parent'],
  ctx: OverlayContext,
): void {
  if (findMulticast(n, newcomer) !== undefined) return
  replaceMulticast(n, newcomer, { newcomer, parent, reached: [ctx.self] })
  const entries = isOverlayCodeLineEnabled(n.rules, 'insert.multicast') ? n.table.slice(level).flat() : []
  sendToChildren(n, newcomer, entries, ctx)
  finishIfAcknowledged(n, newcomer, ctx)
}

/** Sends the multicast to the first node of each routing table entry in `entries`, skipping the joining node. */
function sendToChildren(
  n: TapestryNodeState,
  newcomer: DhtId,
  entries: readonly (readonly DhtId[])[],
  ctx: OverlayContext,
): void {
  const children = entries.flatMap((entry) => entry.find((id) => id !== newcomer) ?? [])
  for (const child of children) {
    const level = sharedPrefixLength(ctx.self, child, n.rules) + 1
    // The child acknowledges only after its own children have replied or timed out. So this node's timeout must be
    // longer than the child's timeout.
    const timeouts = 2 * (getIdDigitCount(n.rules) - level) + 1
    ctx.send(child, {
      kind: 'multicast',
      newcomer,
      level,
      request: startOverlayRequestTimeout(n, child, { for: 'multicast', newcomer }, ctx, timeouts),
    })
  }
  if (children.length > 0) ctx.note?.({ kind: 'multicastSent', children })
}

export function handleTapestryMulticastAck(
  n: TapestryNodeState,
  { nodes, request }: OverlayMessageOf<'reached'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const waiting = endDhtRequest(n, request, ctx)
  if (waiting?.for !== 'multicast') return ctx.note?.({ kind: 'lateReplyIgnored', from, reply: 'reached' })
  const state = findMulticast(n, waiting.newcomer) as JoinMulticastState
  replaceMulticast(n, state.newcomer, { ...state, reached: [...state.reached, ...nodes] })
  ctx.note?.({ kind: 'multicastAckReceived', newcomer: state.newcomer, reached: nodes })
  finishIfAcknowledged(n, state.newcomer, ctx)
}

/** If a receiver of the multicast times out, sends the multicast to the next node in the same routing table entry. */
export function handleTapestryMulticastTimeout(
  n: TapestryNodeState,
  newcomer: DhtId,
  deadNode: DhtId,
  ctx: OverlayContext,
): void {
  const { row, digit } = findRoutingTablePosition(ctx.self, deadNode, n.rules)
  const entry = getRoutingTableEntry(n.table, row, digit)
  ctx.note?.({ kind: 'multicastTimedOut', to: deadNode })
  sendToChildren(n, newcomer, [entry.slice(entry.indexOf(deadNode) + 1)], ctx)
  finishIfAcknowledged(n, newcomer, ctx)
}

function finishIfAcknowledged(n: TapestryNodeState, newcomer: DhtId, ctx: OverlayContext): void {
  if (n.waiting?.some((item) => item.for === 'multicast' && item.newcomer === newcomer)) return
  const { parent, reached } = findMulticast(n, newcomer) as JoinMulticastState
  replaceMulticast(n, newcomer)
  if (parent !== null) {
    ctx.send(parent.id, { kind: 'reached', nodes: reached, request: parent.request })
    ctx.note?.({ kind: 'multicastAckSent', parent: parent.id })
  } else if (reached.length > 1) {
    ctx.send(newcomer, { kind: 'state', nodes: reached })
    ctx.note?.({ kind: 'multicastFinished', newcomer })
  }
}

const findMulticast = (n: TapestryNodeState, newcomer: DhtId): JoinMulticastState | undefined =>
  n.underWay?.find((item) => item.newcomer === newcomer)

function replaceMulticast(n: TapestryNodeState, newcomer: DhtId, ...state: JoinMulticastState[]): void {
  n.underWay = Object.freeze([...(n.underWay ?? EMPTY_LIST).filter((item) => item.newcomer !== newcomer), ...state])
}
