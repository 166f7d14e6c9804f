import type { Behavior, Role } from '../../engine/kernel/role.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { type DhtOperation, FAILED_DHT_LOOKUP } from '../dht/lookupResults.ts'
import { type DhtRequestTimeout, dhtIdOfCurrentNode, endDhtRequest } from '../dht/pendingRequests.ts'
import type { OverlayContext, OverlayFact } from './facts.ts'
import type { OverlayCommand, OverlayMessage } from './messages.ts'
import type { OverlayAlgorithm } from './overlay.ts'
import { OVERLAYS_BY_NAME } from './overlaysByName.ts'
import { clearPendingOverlayWork, EMPTY_LIST, type OverlayKeyOperation, type OverlayPeer } from './peer.ts'
import type { OverlaySettings } from './settings.ts'

/** A node that has not joined ignores these messages, so their sender times out. */
const MEMBER_ONLY_MESSAGES: ReadonlySet<OverlayMessage['kind']> = new Set([
  'route',
  'update',
  'survey',
  'takeover',
  'probe',
  'multicast',
])

/** Returns the event handlers that the kernel runs for the nodes of an overlay. */
export function createOverlayBehavior(
  rules: OverlaySettings,
): Behavior<OverlayPeer, OverlayMessage, DhtRequestTimeout, OverlayCommand> {
  const overlay = OVERLAYS_BY_NAME[rules.overlay]
  const role: Role<OverlayPeer, OverlayMessage, DhtRequestTimeout, OverlayCommand, OverlayFact> = {
    onCommand(n, command, ctx) {
      if (command.do === 'join') join(overlay, n, command.via, ctx)
      else if (command.do === 'repair') repair(overlay, n, command.via, ctx)
      else startUserOperation(overlay, n, command, ctx)
    },
    onMessage(n, message, from, ctx) {
      if (n.isMember || !MEMBER_ONLY_MESSAGES.has(message.kind)) overlay.receive(n, message, from as DhtId, ctx)
      else ctx.note?.({ kind: 'refusedBeforeJoin', input: message })
    },
    onTimer(n, { request }, ctx) {
      const waiting = endDhtRequest(n, request, ctx)
      if (waiting !== undefined) overlay.onTimeout(n, waiting, ctx)
    },
    onRecover: clearPendingOverlayWork,
  }
  return { role: () => role, spawn: (_, command) => (command.do === 'join' ? overlay.initialState(rules) : undefined) }
}

/** A node that rejoins discards its routing tables but keeps its keys. */
function join(overlay: OverlayAlgorithm<OverlayPeer>, n: OverlayPeer, via: DhtId, ctx: OverlayContext): void {
  for (const { timer } of n.waiting ?? EMPTY_LIST) ctx.cancelTimer(timer)
  clearPendingOverlayWork(n)
  Object.assign(n, overlay.initialState(n.rules), { keys: n.keys })
  overlay.join(n, via, ctx)
}

function repair(
  overlay: OverlayAlgorithm<OverlayPeer>,
  n: OverlayPeer,
  via: DhtId | undefined,
  ctx: OverlayContext,
): void {
  if (!n.isMember) return ctx.note?.({ kind: 'refusedBeforeJoin', input: 'repair' })
  if (n.upkeep !== undefined) return ctx.note?.({ kind: 'repairAlreadyRunning' })
  ctx.note?.({ kind: 'repairStarted', overlay: n.rules.overlay })
  overlay.repair(n, via === undefined || via === ctx.self ? EMPTY_LIST : [via], ctx)
}

function startUserOperation(
  overlay: OverlayAlgorithm<OverlayPeer>,
  n: OverlayPeer,
  command: Extract<OverlayCommand, { key: DhtId }>,
  ctx: OverlayContext,
): void {
  const question: DhtOperation = { do: command.do, key: command.key, from: dhtIdOfCurrentNode(ctx) }
  const operation = ctx.begin(question)
  const item = command.do === 'put' ? { value: command.value, version: command.version ?? operation } : undefined
  const task: OverlayKeyOperation = { do: command.do, key: command.key, item, operation }
  if (n.isMember) return overlay.startTask(n, task, ctx)
  ctx.reply(operation, FAILED_DHT_LOOKUP)
  ctx.note?.({ kind: 'refusedBeforeJoin', input: task })
}
