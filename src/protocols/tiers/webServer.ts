import type { Address } from '../../engine/kernel/role.ts'
import { millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { ActivePseudocodeMutations } from '../../engine/scenario/codeMutations.ts'
import type { WebTiersConfig } from './config.ts'
import type { AwaitedRepliesOfWebRequest, WebTiersHandlerContext, WebTiersRole } from './facts.ts'
import { WEB_SERVER_TIMEOUT_ms } from './latencies.ts'
import { NO_OP_WEB_TIERS_HANDLERS, type PendingWebRequest, type WebServerState } from './messages.ts'
import {
  DATABASE_NODE,
  getShardReplicaName,
  getShardReplicas,
  getShardsStoringPage,
  INDEX_NODE,
  LOAD_BALANCER_NODE,
} from './names.ts'

/** Returns the role of a web server. Its only state is its pending requests. */
export function createWebServerRole(
  config: WebTiersConfig,
  code: ActivePseudocodeMutations,
): WebTiersRole<WebServerState> {
  const hedges = config.hedge_ms > 0 && config.replicas > 1 && code.has('answer.hedge')
  const awaitsAcks = config.updates === 'wait' && code.has('update.wait')
  return {
    ...NO_OP_WEB_TIERS_HANDLERS,
    onMessage(web, message, from, ctx) {
      if (!('op' in message)) return
      const pending = web.open.find(({ op }) => op === message.op)
      if (pending === undefined && 'turn' in message) {
        const { kind, ...asked } = message
        const newRequest: PendingWebRequest = { ...asked, do: kind, tries: 0, missing: [], version: null, timers: [] }
        if (kind === 'update') write(newRequest, ctx)
        else fanOut(newRequest, config, ctx)
        if (kind === 'request' && hedges) startTimer(newRequest, 'hedge', config.hedge_ms, ctx)
        startTimer(newRequest, 'timeout', WEB_SERVER_TIMEOUT_ms, ctx)
        web.open.push(newRequest)
        return
      }
      const isPart = message.kind === 'part' || message.kind === 'row'
      const index = pending?.missing.indexOf(isPart ? message.shard : from) ?? -1
      if (pending === undefined || index < 0 || !('version' in message) || message.version === null) {
        ctx.note?.({ kind: 'replyIgnored', message, from })
        return
      }
      // Remove the entry by moving the last one into its slot, which avoids shifting thousands of entries.
      pending.missing[index] = pending.missing.at(-1) as Address
      pending.missing.pop()
      pending.version = Math.min(pending.version ?? message.version, message.version)
      if (message.kind === 'written') {
        const replicaNames = propagateUpdate(pending, message.version, config, ctx)
        if (awaitsAcks) pending.missing = replicaNames
      } else ctx.note?.({ kind: 'replyCounted', from, missing: missingRepliesOf(pending) })
      if (pending.missing.length === 0) reply(web, pending, ctx)
    },
    onTimer(web, timer, ctx) {
      const pending = web.open.find(({ op }) => 'op' in timer && op === timer.op)
      if (pending === undefined) return
      const isRequest = pending.do === 'request'
      if (timer.do === 'hedge') {
        ctx.note?.({ kind: 'hedgeDue', after_ms: config.hedge_ms, missing: missingRepliesOf(pending) })
        queryReplicas(pending, 'hedge', config, ctx)
        return
      }
      ctx.note?.({ kind: 'timedOut', missing: missingRepliesOf(pending) })
      if (isRequest && pending.tries < config.replicas && code.has('answer.retry')) {
        queryReplicas(pending, 'retry', config, ctx)
      } else if (isRequest && pending.tries <= config.replicas && code.has('answer.index'))
        queryIndex(pending, config, ctx)
      else return reply(web, pending, ctx)
      startTimer(pending, 'timeout', WEB_SERVER_TIMEOUT_ms, ctx)
    },
    onRecover(web, ctx) {
      web.open = []
      ctx.note?.({ kind: 'webServerRecovered' })
    },
  }
}

function startTimer(
  pending: PendingWebRequest,
  timerKind: 'hedge' | 'timeout',
  after_ms: number,
  ctx: WebTiersHandlerContext,
): void {
  pending.timers.push(
    ctx.setTimer({ do: timerKind, op: pending.op }, millisecondsToMicroseconds(after_ms), 'foreground'),
  )
}

function fanOut(pending: PendingWebRequest, config: WebTiersConfig, ctx: WebTiersHandlerContext): void {
  pending.missing = getShardsStoringPage(pending.key, config)
  ctx.note?.({ kind: 'pageLocated', key: pending.key, shards: [...pending.missing] })
  queryReplicas(pending, 'ask', config, ctx)
}

function queryReplicas(
  pending: PendingWebRequest,
  cause: 'ask' | 'hedge' | 'retry',
  { replicas }: WebTiersConfig,
  ctx: WebTiersHandlerContext,
): void {
  const replica = (pending.turn + pending.tries++) % replicas
  const message = { kind: 'ask', op: pending.op, key: pending.key } as const
  const asked = pending.missing.map((shard) => getShardReplicaName(shard as number, replica))
  for (const name of asked) ctx.send(name, message)
  ctx.note?.({ kind: 'replicasQueried', message, replicas: [...asked], cause, tries: pending.tries })
}

function queryIndex(pending: PendingWebRequest, { replicas }: WebTiersConfig, ctx: WebTiersHandlerContext): void {
  const { op, key } = pending
  pending.tries = replicas + 1
  for (const shard of pending.missing)
    ctx.send(INDEX_NODE, { kind: 'find', op, key, shard: shard as number, web: ctx.self, asker: ctx.self })
  ctx.note?.({ kind: 'indexQueried', key })
}

function write(pending: PendingWebRequest, ctx: WebTiersHandlerContext): void {
  pending.missing = [DATABASE_NODE]
  ctx.send(DATABASE_NODE, { kind: 'write', op: pending.op, key: pending.key })
  ctx.note?.({ kind: 'writeSent', key: pending.key })
}

/** Sends the new version to every replica of the page, and returns those replicas. */
function propagateUpdate(
  { op, key }: PendingWebRequest,
  version: number,
  config: WebTiersConfig,
  ctx: WebTiersHandlerContext,
): string[] {
  const replicaNames = getShardsStoringPage(key, config).flatMap((shard) => getShardReplicas(shard, config))
  const message = { kind: 'put', op, key, version } as const
  for (const replica of replicaNames) ctx.send(replica, message)
  ctx.note?.({ kind: 'updatePropagated', message, version, replicaCount: replicaNames.length })
  return replicaNames
}

function reply(web: WebServerState, pending: PendingWebRequest, ctx: WebTiersHandlerContext): void {
  const { op, key, user, version, missing, timers } = pending
  const isPage = pending.do === 'request'
  const message = { kind: isPage ? 'page' : 'ok', op, key, user, version, missing: missing.length } as const
  for (const timer of timers) ctx.cancelTimer(timer)
  web.open = web.open.filter((item) => item.op !== op)
  ctx.send(LOAD_BALANCER_NODE, message)
  ctx.note?.({ kind: 'responseSent', message })
}

const missingRepliesOf = ({ do: verb, missing }: PendingWebRequest): AwaitedRepliesOfWebRequest => ({
  verb,
  count: missing.length,
  next: missing[0],
})
