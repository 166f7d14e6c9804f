import type { ProtocolBehavior, Role } from '../../engine/kernel/role.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { type DhtOperation, FAILED_DHT_LOOKUP } from '../dht/lookupResults.ts'
import { type DhtRequestTimeout, endDhtRequest } from '../dht/pendingRequests.ts'
import type { OverlayContext, OverlayFact } from './facts.ts'
import type { OverlayCommand, OverlayMessage } from './messages.ts'
import { OVERLAYS_BY_NAME } from './overlaysByName.ts'
import { clearPendingOverlayWork, EMPTY_LIST, type OverlayNodeState } from './peer.ts'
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

export type OverlayBehavior = ProtocolBehavior<OverlayNodeState, OverlayMessage, DhtRequestTimeout, OverlayCommand>

/** Returns the event handlers that the kernel runs for the nodes of an overlay. */
export function createOverlayBehavior(rules: OverlaySettings): OverlayBehavior {
  const overlay = OVERLAYS_BY_NAME[rules.overlay]
  const role: Role<OverlayNodeState, OverlayMessage, DhtRequestTimeout, OverlayCommand, OverlayFact> = {
    onCommand(n, command, ctx: OverlayContext) {
      if (command.do === 'join') join(n, command.via, ctx)
      else if (command.do === 'repair') repair(n, command.via, ctx)
      else startUserOperation(n, command, ctx)
    },
    onMessage(n, message, from: DhtId, ctx: OverlayContext) {
      if (n.isMember || !MEMBER_ONLY_MESSAGES.has(message.kind)) overlay.receive(n, message, from, ctx)
      else ctx.note?.({ kind: 'refusedBeforeJoin', input: message })
    },
    onTimer(n, { request }, ctx: OverlayContext) {
      const waiting = endDhtRequest(n, request, ctx)
      if (waiting !== undefined) overlay.onTimeout(n, waiting, ctx)
    },
    onRecover: clearPendingOverlayWork,
  }

  /** A node that rejoins discards its routing tables but keeps its keys. */
  function join(n: OverlayNodeState, via: DhtId, ctx: OverlayContext): void {
    for (const { timer } of n.waiting ?? EMPTY_LIST) ctx.cancelTimer(timer)
    clearPendingOverlayWork(n)
    Object.assign(n, overlay.initialState(n.rules), { keys: n.keys })
    overlay.join(n, via, ctx)
  }

  function repair(n: OverlayNodeState, via: DhtId | undefined, ctx: OverlayContext): void {
    if (!n.isMember) return ctx.note?.({ kind: 'refusedBeforeJoin', input: 'repair' })
    if (n.upkeep !== undefined) return ctx.note?.({ kind: 'repairAlreadyRunning' })
    ctx.note?.({ kind: 'repairStarted', overlay: n.rules.overlay })
    overlay.repair(n, via === undefined || via === ctx.self ? EMPTY_LIST : [via], ctx)
  }

  function startUserOperation(
    n: OverlayNodeState,
    command: Extract<OverlayCommand, { key: DhtId }>,
    ctx: OverlayContext,
  ): void {
    const { do: verb, key } = command
    const operation = ctx.begin({ do: verb, key, from: ctx.self } satisfies DhtOperation)
    const item = command.do === 'put' ? { value: command.value, version: command.version ?? operation } : undefined
    const task = { do: verb, key, item, operation }
    if (n.isMember) return overlay.startTask(n, task, ctx)
    ctx.reply(operation, FAILED_DHT_LOOKUP)
    ctx.note?.({ kind: 'refusedBeforeJoin', input: task })
  }

  return { role: () => role, spawn: (_, command) => (command.do === 'join' ? overlay.initialState(rules) : undefined) }
}
