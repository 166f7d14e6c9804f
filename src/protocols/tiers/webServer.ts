import {
  type Address,
  errorInSentence,
  messageInSentence,
  nodeInSentence,
  type Sentence,
  say,
} from '../../engine/kernel/role.ts'
import { fromMilliseconds } from '../../engine/kernel/time.ts'
import type { CodeVariant } from '../../engine/scenario/codeMutations.ts'
import type { TiersConfig } from './config.ts'
import { WEB_SERVER_TIMEOUT_ms } from './latencies.ts'
import {
  formatTiersMessage,
  NO_OP_TIERS_HANDLERS,
  type PendingWebRequest,
  type TiersContext,
  type TiersRole,
  type WebServerState,
} from './messages.ts'
import { tiersMilestones } from './milestones.ts'
import {
  DATABASE_NODE,
  getShardReplicaName,
  getShardReplicas,
  getShardsStoringPage,
  INDEX_NODE,
  LOAD_BALANCER_NODE,
} from './names.ts'

/** Returns the role of a web server. Its only state is its pending requests. */
export function createWebServerRole(config: TiersConfig, code: CodeVariant): TiersRole<WebServerState> {
  const hedges = config.hedge_ms > 0 && config.replicas > 1 && code.has('answer.hedge')
  const awaitsAcks = config.updates === 'wait' && code.has('update.wait')
  return {
    ...NO_OP_TIERS_HANDLERS,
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
        ctx.explain?.({
          line: isPart ? 'answer.reply' : 'update.reply',
          says: say`Web server ${nodeInSentence(ctx.self)} ignores ${messageInSentence(formatTiersMessage(message))} from ${nodeInSentence(from)}, because it is no longer waiting for this reply`,
        })
        return
      }
      // Remove the entry by moving the last one into its slot, which avoids shifting thousands of entries.
      pending.missing[index] = pending.missing.at(-1) as Address
      pending.missing.pop()
      pending.version = Math.min(pending.version ?? message.version, message.version)
      if (message.kind === 'written') {
        const replicaNames = propagateUpdate(pending, message.version, config, ctx)
        if (awaitsAcks) pending.missing = replicaNames
      } else explainReply(pending, from, ctx)
      if (pending.missing.length === 0) reply(web, pending, ctx)
    },
    onTimer(web, timer, ctx) {
      const pending = web.open.find(({ op }) => 'op' in timer && op === timer.op)
      if (pending === undefined) return
      const isRequest = pending.do === 'request'
      if (timer.do === 'hedge') {
        ctx.announce?.({
          says: say`After ${config.hedge_ms} ms, web server ${describeWaiting(pending, ctx)}, so it makes a hedged request`,
          milestone: tiersMilestones.hedge(ctx.self),
        })
        queryReplicas(pending, 'answer.hedge', config, ctx)
        return
      }
      ctx.explain?.({ says: say`${errorInSentence('Timeout')}: web server ${describeWaiting(pending, ctx)}` })
      if (isRequest && pending.tries < config.replicas && code.has('answer.retry')) {
        ctx.announce?.({ milestone: tiersMilestones.retry(ctx.self) })
        queryReplicas(pending, 'answer.retry', config, ctx)
      } else if (isRequest && pending.tries <= config.replicas && code.has('answer.index'))
        queryIndex(pending, config, ctx)
      else return reply(web, pending, ctx)
      startTimer(pending, 'timeout', WEB_SERVER_TIMEOUT_ms, ctx)
    },
    onRecover(web, ctx) {
      web.open = []
      ctx.explain?.({
        says: say`Web server ${nodeInSentence(ctx.self)} recovers. Any requests that it was handling are lost`,
      })
    },
  }
}

function startTimer(
  pending: PendingWebRequest,
  timerKind: 'hedge' | 'timeout',
  after_ms: number,
  ctx: TiersContext,
): void {
  pending.timers.push(ctx.setTimer({ do: timerKind, op: pending.op }, fromMilliseconds(after_ms), 'foreground'))
}

function fanOut(pending: PendingWebRequest, config: TiersConfig, ctx: TiersContext): void {
  pending.missing = getShardsStoringPage(pending.key, config)
  ctx.announce?.({
    says:
      pending.missing.length > 1
        ? say`Web server ${nodeInSentence(ctx.self)} reads the page from ${pending.missing.length} shards in parallel`
        : say`Web server ${nodeInSentence(ctx.self)} finds that page ${pending.key} belongs to shard ${pending.missing[0] as number}`,
    milestone:
      pending.missing.length > 1
        ? tiersMilestones.fanOut(ctx.self, pending.missing.length)
        : tiersMilestones.askShard(ctx.self, pending.missing[0] as Address),
  })
  queryReplicas(pending, 'answer.ask', config, ctx)
}

function queryReplicas(pending: PendingWebRequest, line: string, { replicas }: TiersConfig, ctx: TiersContext): void {
  const replica = (pending.turn + pending.tries++) % replicas
  const message = { kind: 'ask', op: pending.op, key: pending.key } as const
  const asked = pending.missing.map((shard) => getShardReplicaName(shard as number, replica))
  for (const name of asked) ctx.send(name, message)
  ctx.explain?.({
    line,
    value: `${asked.length} sent`,
    sends: say`sends ${messageInSentence(formatTiersMessage(message))} to ${asked.length > 1 ? `${pending.tries > 1 ? 'another' : 'one'} replica of each shard` : say`replica ${nodeInSentence(asked[0] as string)}`}`,
  })
}

function queryIndex(pending: PendingWebRequest, { replicas }: TiersConfig, ctx: TiersContext): void {
  const { op, key } = pending
  pending.tries = replicas + 1
  for (const shard of pending.missing)
    ctx.send(INDEX_NODE, { kind: 'find', op, key, shard: shard as number, web: ctx.self, asker: ctx.self })
  ctx.announce?.({
    line: 'answer.index',
    sends: say`sends ${messageInSentence(`find(${key})`)} directly to the index in the second tier`,
    milestone: tiersMilestones.askIndex(ctx.self),
  })
}

function write(pending: PendingWebRequest, ctx: TiersContext): void {
  pending.missing = [DATABASE_NODE]
  ctx.send(DATABASE_NODE, { kind: 'write', op: pending.op, key: pending.key })
  ctx.explain?.({
    line: 'update.write',
    says: say`Web server ${nodeInSentence(ctx.self)} starts the update by sending ${messageInSentence(`write(${pending.key})`)} to the database`,
  })
}

/** Sends the new version to every replica of the page, and returns those replicas. */
function propagateUpdate(
  { op, key }: PendingWebRequest,
  version: number,
  config: TiersConfig,
  ctx: TiersContext,
): string[] {
  const replicaNames = getShardsStoringPage(key, config).flatMap((shard) => getShardReplicas(shard, config))
  const message = { kind: 'put', op, key, version } as const
  for (const replica of replicaNames) ctx.send(replica, message)
  ctx.announce?.({
    line: 'update.put',
    value: `${replicaNames.length} sent`,
    says: say`Web server ${nodeInSentence(ctx.self)} updates the caches`,
    sends: say`sends ${messageInSentence(formatTiersMessage(message))} to every replica of the page`,
    milestone: tiersMilestones.propagate(ctx.self, version),
  })
  return replicaNames
}

function explainReply(pending: PendingWebRequest, from: Address, ctx: TiersContext): void {
  const left = pending.missing.length
  ctx.explain?.({
    line: pending.do === 'request' ? 'answer.wait' : 'update.wait',
    value: `${left} left`,
    says:
      left > 0
        ? say`Web server ${nodeInSentence(ctx.self)} receives the reply from ${nodeInSentence(from)} and is still waiting for ${describePendingReplies(pending)}`
        : say`Web server ${nodeInSentence(ctx.self)} receives the reply from ${nodeInSentence(from)} and now has all the replies that it needs`,
  })
  if (left === 1) ctx.announce?.({ milestone: tiersMilestones.awaitLastReply() })
}

function reply(web: WebServerState, pending: PendingWebRequest, ctx: TiersContext): void {
  const { op, key, user, version, missing, timers } = pending
  const isPage = pending.do === 'request'
  const message = { kind: isPage ? 'page' : 'ok', op, key, user, version, missing: missing.length } as const
  for (const timer of timers) ctx.cancelTimer(timer)
  web.open = web.open.filter((item) => item.op !== op)
  ctx.send(LOAD_BALANCER_NODE, message)
  ctx.explain?.({
    line: isPage ? 'answer.reply' : 'update.reply',
    sends: say`sends ${messageInSentence(formatTiersMessage(message))} back to the user`,
  })
}

function describePendingReplies({ do: verb, missing }: PendingWebRequest): string {
  if (missing.length > 1) return `${missing.length} ${verb === 'request' ? 'shards' : 'replicas'}`
  if (missing[0] === DATABASE_NODE) return 'the database'
  return `${verb === 'request' ? 'shard' : 'replica'} ${missing[0]}`
}

const describeWaiting = (pending: PendingWebRequest, ctx: TiersContext): Sentence =>
  say`${nodeInSentence(ctx.self)} is still waiting for ${describePendingReplies(pending)}`
