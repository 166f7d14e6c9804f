import { type Behavior, messageInSentence, type Role, say } from '../../engine/kernel/role.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { type DhtOperation, FAILED_DHT_LOOKUP } from '../dht/lookupResults.ts'
import { type DhtRequestTimeout, dhtIdOfCurrentNode, endDhtRequest } from '../dht/pendingRequests.ts'
import {
  formatOverlayKeyOperation,
  formatOverlayMessage,
  type OverlayCommand,
  type OverlayContext,
  type OverlayMessage,
} from './messages.ts'
import { currentNodeInSentence } from './narrationText.ts'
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
  const role: Role<OverlayPeer, OverlayMessage, DhtRequestTimeout, OverlayCommand> = {
    onCommand(n, command, ctx) {
      if (command.do === 'join') join(overlay, n, command.via, ctx)
      else if (command.do === 'repair') repair(overlay, n, command.via, ctx)
      else startUserOperation(overlay, n, command, ctx)
    },
    onMessage(n, message, from, ctx) {
      if (n.isMember || !MEMBER_ONLY_MESSAGES.has(message.kind)) overlay.receive(n, message, from as DhtId, ctx)
      else explainNotJoined(formatOverlayMessage(message), ctx)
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
  if (!n.isMember) explainNotJoined('repair', ctx)
  else if (n.upkeep === undefined) overlay.repair(n, via === undefined || via === ctx.self ? EMPTY_LIST : [via], ctx)
  else
    ctx.announce?.({
      line: 'repair.probe',
      says: say`${currentNodeInSentence(ctx)} is already running repair()`,
      routine: true,
    })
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
  explainNotJoined(formatOverlayKeyOperation(task), ctx)
}

function explainNotJoined(operationName: string, ctx: OverlayContext): void {
  ctx.explain?.({
    line: 'join.ask',
    says: say`${currentNodeInSentence(ctx)} cannot run ${messageInSentence(operationName)}, because it has not joined yet`,
  })
}
