import { type Address, callSegment, errorSegment, nodeSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import { fromMilliseconds } from '../../engine/kernel/time.ts'
import type { CodeVariant } from '../../engine/scenario/bends.ts'
import type { TiersConfig } from './config.ts'
import { label, type Open, PASSIVE, type TiersContext, type TiersRole, type WebState } from './messages.ts'
import { milestones } from './milestones.ts'
import { BALANCER, copiesOf, copyName, DATABASE, INDEX, shardsOf } from './names.ts'
import { TIMEOUT_ms } from './times.ts'

/** Returns the role of a web server. Its only state is its pending requests. */
export function webOf(config: TiersConfig, code: CodeVariant): TiersRole<WebState> {
  const hedges = config.hedge_ms > 0 && config.replicas > 1 && code.has('answer.hedge')
  const awaitsAcks = config.updates === 'wait' && code.has('update.wait')
  return {
    ...PASSIVE,
    onMessage(web, message, from, ctx) {
      if (!('op' in message)) return
      const open = web.open.find(({ op }) => op === message.op)
      if (open === undefined && 'turn' in message) {
        const { kind, ...asked } = message
        const begun: Open = { ...asked, do: kind, tries: 0, missing: [], version: null, timers: [] }
        if (kind === 'update') write(begun, ctx)
        else fanOut(begun, config, ctx)
        if (kind === 'request' && hedges) wake(begun, 'hedge', config.hedge_ms, ctx)
        wake(begun, 'timeout', TIMEOUT_ms, ctx)
        web.open.push(begun)
        return
      }
      const isPart = message.kind === 'part' || message.kind === 'row'
      const place = open?.missing.indexOf(isPart ? message.shard : from) ?? -1
      if (open === undefined || place < 0 || !('version' in message) || message.version === null) {
        ctx.explain?.({
          line: isPart ? 'answer.reply' : 'update.reply',
          says: say`Web server ${nodeSegment(ctx.self)} ignores ${callSegment(label(message))} from ${nodeSegment(from)}, because it is no longer waiting for this reply`,
        })
        return
      }
      // Remove the entry by moving the last one into its slot, which avoids shifting thousands of entries.
      open.missing[place] = open.missing.at(-1) as Address
      open.missing.pop()
      open.version = Math.min(open.version ?? message.version, message.version)
      if (message.kind === 'written') {
        const copies = spread(open, message.version, config, ctx)
        if (awaitsAcks) open.missing = copies
      } else tellArrival(open, from, ctx)
      if (open.missing.length === 0) reply(web, open, ctx)
    },
    onTimer(web, timer, ctx) {
      const open = web.open.find(({ op }) => 'op' in timer && op === timer.op)
      if (open === undefined) return
      const isRequest = open.do === 'request'
      if (timer.do === 'hedge') {
        ctx.announce?.({
          says: say`After ${config.hedge_ms} ms, web server ${lacking(open, ctx)}, so it makes a hedged request`,
          milestone: milestones.hedge(ctx.self),
        })
        askCopies(open, 'answer.hedge', config, ctx)
        return
      }
      ctx.explain?.({ says: say`${errorSegment('Timeout')}: web server ${lacking(open, ctx)}` })
      if (isRequest && open.tries < config.replicas && code.has('answer.retry')) {
        ctx.announce?.({ milestone: milestones.retry(ctx.self) })
        askCopies(open, 'answer.retry', config, ctx)
      } else if (isRequest && open.tries <= config.replicas && code.has('answer.index')) askIndex(open, config, ctx)
      else return reply(web, open, ctx)
      wake(open, 'timeout', TIMEOUT_ms, ctx)
    },
    onRecover(web, ctx) {
      web.open = []
      ctx.explain?.({
        says: say`Web server ${nodeSegment(ctx.self)} recovers. Any requests that it was handling are lost`,
      })
    },
  }
}

function wake(open: Open, why: 'hedge' | 'timeout', after_ms: number, ctx: TiersContext): void {
  open.timers.push(ctx.setTimer({ do: why, op: open.op }, fromMilliseconds(after_ms), 'foreground'))
}

function fanOut(open: Open, config: TiersConfig, ctx: TiersContext): void {
  open.missing = shardsOf(open.key, config)
  ctx.announce?.({
    says:
      open.missing.length > 1
        ? say`Web server ${nodeSegment(ctx.self)} reads the page from ${open.missing.length} shards in parallel`
        : say`Web server ${nodeSegment(ctx.self)} finds that page ${open.key} belongs to shard ${open.missing[0] as number}`,
    milestone:
      open.missing.length > 1
        ? milestones.fanOut(ctx.self, open.missing.length)
        : milestones.askShard(ctx.self, open.missing[0] as Address),
  })
  askCopies(open, 'answer.ask', config, ctx)
}

function askCopies(open: Open, line: string, { replicas }: TiersConfig, ctx: TiersContext): void {
  const copy = (open.turn + open.tries++) % replicas
  const message = { kind: 'ask', op: open.op, key: open.key } as const
  const asked = open.missing.map((shard) => copyName(shard as number, copy))
  for (const name of asked) ctx.send(name, message)
  ctx.explain?.({
    line,
    value: `${asked.length} sent`,
    sends: say`sends ${callSegment(label(message))} to ${asked.length > 1 ? `${open.tries > 1 ? 'another' : 'one'} replica of each shard` : say`replica ${nodeSegment(asked[0] as string)}`}`,
  })
}

function askIndex(open: Open, { replicas }: TiersConfig, ctx: TiersContext): void {
  const { op, key } = open
  open.tries = replicas + 1
  for (const shard of open.missing)
    ctx.send(INDEX, { kind: 'find', op, key, shard: shard as number, web: ctx.self, asker: ctx.self })
  ctx.announce?.({
    line: 'answer.index',
    sends: say`sends ${callSegment(`find(${key})`)} directly to the index in the second tier`,
    milestone: milestones.askIndex(ctx.self),
  })
}

function write(open: Open, ctx: TiersContext): void {
  open.missing = [DATABASE]
  ctx.send(DATABASE, { kind: 'write', op: open.op, key: open.key })
  ctx.explain?.({
    line: 'update.write',
    says: say`Web server ${nodeSegment(ctx.self)} starts the update by sending ${callSegment(`write(${open.key})`)} to the database`,
  })
}

/** Sends the new version to every replica of the page, and returns those replicas. */
function spread({ op, key }: Open, version: number, config: TiersConfig, ctx: TiersContext): string[] {
  const copies = shardsOf(key, config).flatMap((shard) => copiesOf(shard, config))
  const message = { kind: 'put', op, key, version } as const
  for (const copy of copies) ctx.send(copy, message)
  ctx.announce?.({
    line: 'update.put',
    value: `${copies.length} sent`,
    says: say`Web server ${nodeSegment(ctx.self)} updates the caches`,
    sends: say`sends ${callSegment(label(message))} to every replica of the page`,
    milestone: milestones.propagate(ctx.self, version),
  })
  return copies
}

function tellArrival(open: Open, from: Address, ctx: TiersContext): void {
  const left = open.missing.length
  ctx.explain?.({
    line: open.do === 'request' ? 'answer.wait' : 'update.wait',
    value: `${left} left`,
    says:
      left > 0
        ? say`Web server ${nodeSegment(ctx.self)} receives the reply from ${nodeSegment(from)} and is still waiting for ${whom(open)}`
        : say`Web server ${nodeSegment(ctx.self)} receives the reply from ${nodeSegment(from)} and now has all the replies that it needs`,
  })
  if (left === 1) ctx.announce?.({ milestone: milestones.awaitLastReply() })
}

function reply(web: WebState, open: Open, ctx: TiersContext): void {
  const { op, key, user, version, missing, timers } = open
  const isPage = open.do === 'request'
  const message = { kind: isPage ? 'page' : 'ok', op, key, user, version, missing: missing.length } as const
  for (const timer of timers) ctx.cancelTimer(timer)
  web.open = web.open.filter((one) => one.op !== op)
  ctx.send(BALANCER, message)
  ctx.explain?.({
    line: isPage ? 'answer.reply' : 'update.reply',
    sends: say`sends ${callSegment(label(message))} back to the user`,
  })
}

function whom({ do: verb, missing }: Open): string {
  if (missing.length > 1) return `${missing.length} ${verb === 'request' ? 'shards' : 'replicas'}`
  if (missing[0] === DATABASE) return 'the database'
  return `${verb === 'request' ? 'shard' : 'replica'} ${missing[0]}`
}

const lacking = (open: Open, ctx: TiersContext): Sentence =>
  say`${nodeSegment(ctx.self)} is still waiting for ${whom(open)}`
