import { type Address, callSegment, changeSegment, keySegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { CodeVariant } from '../../engine/scenario/bends.ts'
import type { TiersConfig } from './config.ts'
import { type About, type CopyState, label, PASSIVE, type TiersContext, type TiersRole } from './messages.ts'
import { milestones } from './milestones.ts'
import { INDEX } from './names.ts'

/** Returns the role of a shard's replica: an in-memory cache with least-recently-used eviction. */
export function copyOf({ cacheSize }: TiersConfig, code: CodeVariant): TiersRole<CopyState> {
  function keep(copy: CopyState, key: number, version: number, ctx: TiersContext): void {
    if (version < (copy.versions[key] ?? 0) && code.has('keep.if')) {
      ctx.explain?.({
        line: 'keep.if',
        says: say`Replica ${nodeSegment(ctx.self)} does not cache version ${version}, because it already has a newer version`,
      })
      return
    }
    if (!touch(copy, key)) copy.cache.push(key)
    copy.versions[key] = version
    const evicted = copy.cache.length > cacheSize ? copy.cache.shift() : undefined
    if (evicted !== undefined) delete copy.versions[evicted]
    ctx.explain?.({
      line: evicted === undefined ? 'keep.store' : 'keep.evict',
      says:
        evicted === key
          ? say`Replica ${nodeSegment(ctx.self)} cannot cache ${keySegment(key)}, because its cache size is 0`
          : say`Replica ${nodeSegment(ctx.self)} ${changeSegment(`caches version ${version}`)} of ${keySegment(key)}${evicted === undefined ? '' : say` and evicts the least recently used entry, ${keySegment(evicted)}`}`,
    })
  }
  return {
    ...PASSIVE,
    onMessage(copy, message, from, ctx) {
      if (message.kind === 'ask') asked(copy, message, from, ctx)
      else if (message.kind === 'row') {
        if (code.has('ask.keep')) keep(copy, message.key, message.version, ctx)
        answer(copy, 'part', message, message.version, message.web, ctx)
      } else if (message.kind === 'put') {
        if (code.has('put.keep')) keep(copy, message.key, message.version, ctx)
        answer(copy, 'ack', message, message.version, from, ctx)
      }
    },
    onCommand(copy, command, ctx) {
      if (command.do === 'clear')
        return forget(
          copy,
          ctx,
          say`Replica ${nodeSegment(ctx.self)} is cleared, so ${changeSegment('its cache is now empty')}`,
        )
      copy.isStalled = true
      ctx.announce?.({
        says: say`Replica ${nodeSegment(ctx.self)} is busy with other work, so ${changeSegment('its next reply will be slow')}`,
        milestone: milestones.stall(ctx.self),
      })
    },
    onRecover: (copy, ctx) =>
      forget(
        copy,
        ctx,
        say`Replica ${nodeSegment(ctx.self)} recovers from its crash with ${changeSegment('an empty cache')}`,
      ),
  }
}

function forget(copy: CopyState, ctx: TiersContext, says: ReturnType<typeof say>): void {
  copy.cache = []
  copy.versions = {}
  ctx.announce?.({
    says,
    milestone: milestones.clearCache(ctx.self),
  })
}

/** Marks a key as the most recently used. Returns false if the key is not cached. */
function touch({ cache }: CopyState, key: number): boolean {
  const place = cache.lastIndexOf(key)
  if (place >= 0 && place < cache.length - 1) {
    cache.splice(place, 1)
    cache.push(key)
  }
  return place >= 0
}

function asked(copy: CopyState, about: About, web: Address, ctx: TiersContext): void {
  const { op, key } = about
  if (touch(copy, key)) {
    copy.hits++
    ctx.explain?.({
      line: 'ask.if',
      value: 'hit',
      outcome: false,
      says: say`Cache hit: replica ${nodeSegment(ctx.self)} finds ${keySegment(key)} in memory`,
    })
    answer(copy, 'part', about, copy.versions[key] ?? 0, web, ctx)
    return
  }
  copy.misses++
  ctx.send(INDEX, { kind: 'find', op, key, shard: copy.shard, web, asker: ctx.self })
  ctx.announce?.({
    line: 'ask.find',
    says: say`Cache miss: replica ${nodeSegment(ctx.self)} does not have ${keySegment(key)}`,
    sends: say`sends ${callSegment(`find(${key})`)} to the index in the second tier`,
    milestone: milestones.cacheMiss(ctx.self),
  })
}

function answer(
  copy: CopyState,
  kind: 'part' | 'ack',
  { op, key }: About,
  version: number,
  web: Address,
  ctx: TiersContext,
): void {
  const message = { kind, op, key, version, shard: copy.shard, isStalled: copy.isStalled }
  copy.isStalled = false
  ctx.send(web, message)
  ctx.explain?.({
    line: kind === 'part' ? 'ask.return' : 'put.return',
    sends: say`sends ${callSegment(label(message))} to web server ${nodeSegment(web)}${message.isStalled ? ', but this reply will be slow' : ''}`,
  })
}
