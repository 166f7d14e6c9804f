import { nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest, ownDhtId } from '../../dht/pendingRequests.ts'
import type { OverlayContext, OverlayMessageOf } from '../messages.ts'
import {
  describeNoReply,
  explainLateReply,
  formatShortNodeList,
  mentionOverlayNodes,
  mentionSelf,
} from '../narrationText.ts'
import { awaitOverlayReply, EMPTY_LIST } from '../peer.ts'
import { getIdDigitCount, sharedPrefixLength } from '../prefix/digits.ts'
import { getPrefixEntry, getPrefixSlot } from '../prefix/table.ts'
import { isOverlayLineEnabled } from '../settings.ts'
import type { TapestryMulticast, TapestryState } from './routing.ts'

/**
 * The acknowledged multicast, which announces a joining node to all nodes that share `level` digits with this node.
 * This node forwards it to one node for each longer prefix, and acknowledges it when all of them have acknowledged.
 */
export function startTapestryMulticast(
  n: TapestryState,
  newcomer: DhtId,
  level: number,
  parent: TapestryMulticast['parent'],
  ctx: OverlayContext,
): void {
  if (findMulticast(n, newcomer) !== undefined) return
  replaceMulticast(n, newcomer, { newcomer, parent, reached: [ownDhtId(ctx)] })
  const entries = isOverlayLineEnabled(n.rules, 'insert.multicast') ? n.table.slice(level).flat() : []
  sendToChildren(n, newcomer, entries, ctx)
  finishIfAcknowledged(n, newcomer, ctx)
}

/** Sends the multicast to the first node of each entry. */
function sendToChildren(
  n: TapestryState,
  newcomer: DhtId,
  entries: readonly (readonly DhtId[])[],
  ctx: OverlayContext,
): void {
  const children = entries.flatMap((entry) => entry.find((id) => id !== newcomer) ?? [])
  for (const child of children) {
    const level = sharedPrefixLength(ownDhtId(ctx), child, n.rules) + 1
    // Wait longer than the child waits for its own children.
    const timeouts = 2 * (getIdDigitCount(n.rules) - level) + 1
    ctx.send(child, {
      kind: 'multicast',
      newcomer,
      level,
      request: awaitOverlayReply(n, child, { for: 'multicast', newcomer }, ctx, timeouts),
    })
  }
  if (children.length > 0)
    ctx.explain?.({
      line: 'insert.multicast',
      value: formatShortNodeList(children),
      sends: say`multicasts to ${mentionOverlayNodes(children)}`,
    })
}

export function handleTapestryMulticastAck(
  n: TapestryState,
  { nodes, request }: OverlayMessageOf<'reached'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const waiting = endDhtRequest(n, request, ctx)
  if (waiting?.for !== 'multicast') return explainLateReply(from, 'insert.ack', ctx)
  const state = findMulticast(n, waiting.newcomer) as TapestryMulticast
  replaceMulticast(n, state.newcomer, { ...state, reached: [...state.reached, ...nodes] })
  ctx.explain?.({
    line: 'insert.ack',
    says: say`${mentionSelf(ctx)} learns that the multicast about node ${nodeSegment(state.newcomer)} has reached ${mentionOverlayNodes(nodes)}`,
  })
  finishIfAcknowledged(n, state.newcomer, ctx)
}

/** Resends the multicast to the next node in the same entry when a child times out. */
export function handleTapestryMulticastTimeout(
  n: TapestryState,
  newcomer: DhtId,
  deadNode: DhtId,
  ctx: OverlayContext,
): void {
  const { row, digit } = getPrefixSlot(ownDhtId(ctx), deadNode, n.rules)
  const entry = getPrefixEntry(n.table, row, digit)
  ctx.explain?.({ line: 'insert.multicast', says: describeNoReply(deadNode, ctx) })
  sendToChildren(n, newcomer, [entry.slice(entry.indexOf(deadNode) + 1)], ctx)
  finishIfAcknowledged(n, newcomer, ctx)
}

function finishIfAcknowledged(n: TapestryState, newcomer: DhtId, ctx: OverlayContext): void {
  if (n.waiting?.some((item) => item.for === 'multicast' && item.newcomer === newcomer)) return
  const { parent, reached } = findMulticast(n, newcomer) as TapestryMulticast
  replaceMulticast(n, newcomer)
  if (parent !== null) {
    ctx.send(parent.id, { kind: 'reached', nodes: reached, request: parent.request })
    ctx.explain?.({ line: 'insert.ack', sends: say`acknowledges the multicast to node ${nodeSegment(parent.id)}` })
  } else if (reached.length > 1) {
    ctx.send(newcomer, { kind: 'state', nodes: reached })
    ctx.explain?.({
      line: 'insert.ack',
      sends: say`tells node ${nodeSegment(newcomer)} which nodes the multicast reached`,
    })
  }
}

const findMulticast = (n: TapestryState, newcomer: DhtId): TapestryMulticast | undefined =>
  n.underWay?.find((item) => item.newcomer === newcomer)

function replaceMulticast(n: TapestryState, newcomer: DhtId, ...state: TapestryMulticast[]): void {
  n.underWay = Object.freeze([...(n.underWay ?? EMPTY_LIST).filter((item) => item.newcomer !== newcomer), ...state])
}
