import {
  type Address,
  changedValueInSentence,
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  say,
} from '../../engine/kernel/role.ts'
import type { CodeVariant } from '../../engine/scenario/codeMutations.ts'
import type { TiersConfig } from './config.ts'
import {
  type CacheReplicaState,
  formatTiersMessage,
  NO_OP_TIERS_HANDLERS,
  type TiersContext,
  type TiersRequestIdAndKey,
  type TiersRole,
} from './messages.ts'
import { tiersMilestones } from './milestones.ts'
import { INDEX_NODE } from './names.ts'

/** Returns the role of a shard's replica: an in-memory cache with least-recently-used eviction. */
export function createCacheReplicaRole({ cacheSize }: TiersConfig, code: CodeVariant): TiersRole<CacheReplicaState> {
  function keep(replica: CacheReplicaState, key: number, version: number, ctx: TiersContext): void {
    if (version < (replica.versions[key] ?? 0) && code.has('keep.if')) {
      ctx.explain?.({
        line: 'keep.if',
        says: say`Replica ${nodeInSentence(ctx.self)} does not cache version ${version}, because it already has a newer version`,
      })
      return
    }
    if (!touch(replica, key)) replica.cache.push(key)
    replica.versions[key] = version
    const evicted = replica.cache.length > cacheSize ? replica.cache.shift() : undefined
    if (evicted !== undefined) delete replica.versions[evicted]
    ctx.explain?.({
      line: evicted === undefined ? 'keep.store' : 'keep.evict',
      says:
        evicted === key
          ? say`Replica ${nodeInSentence(ctx.self)} cannot cache ${keyInSentence(key)}, because its cache size is 0`
          : say`Replica ${nodeInSentence(ctx.self)} ${changedValueInSentence(`caches version ${version}`)} of ${keyInSentence(key)}${evicted === undefined ? '' : say` and evicts the least recently used entry, ${keyInSentence(evicted)}`}`,
    })
  }
  return {
    ...NO_OP_TIERS_HANDLERS,
    onMessage(replica, message, from, ctx) {
      if (message.kind === 'ask') handleGet(replica, message, from, ctx)
      else if (message.kind === 'row') {
        if (code.has('ask.keep')) keep(replica, message.key, message.version, ctx)
        sendReply(replica, 'part', message, message.version, message.web, ctx)
      } else if (message.kind === 'put') {
        if (code.has('put.keep')) keep(replica, message.key, message.version, ctx)
        sendReply(replica, 'ack', message, message.version, from, ctx)
      }
    },
    onCommand(replica, command, ctx) {
      if (command.do === 'clear')
        return clearCache(
          replica,
          ctx,
          say`Replica ${nodeInSentence(ctx.self)} is cleared, so ${changedValueInSentence('its cache is now empty')}`,
        )
      replica.isStalled = true
      ctx.announce?.({
        says: say`Replica ${nodeInSentence(ctx.self)} is busy with other work, so ${changedValueInSentence('its next reply will be slow')}`,
        milestone: tiersMilestones.stall(ctx.self),
      })
    },
    onRecover: (replica, ctx) =>
      clearCache(
        replica,
        ctx,
        say`Replica ${nodeInSentence(ctx.self)} recovers from its crash with ${changedValueInSentence('an empty cache')}`,
      ),
  }
}

function clearCache(replica: CacheReplicaState, ctx: TiersContext, says: ReturnType<typeof say>): void {
  replica.cache = []
  replica.versions = {}
  ctx.announce?.({ says, milestone: tiersMilestones.clearCache(ctx.self) })
}

/** Marks a key as the most recently used. Returns false if the key is not cached. */
function touch({ cache }: CacheReplicaState, key: number): boolean {
  const index = cache.lastIndexOf(key)
  if (index >= 0 && index < cache.length - 1) {
    cache.splice(index, 1)
    cache.push(key)
  }
  return index >= 0
}

function handleGet(replica: CacheReplicaState, request: TiersRequestIdAndKey, web: Address, ctx: TiersContext): void {
  const { op, key } = request
  if (touch(replica, key)) {
    replica.hits++
    ctx.explain?.({
      line: 'ask.if',
      value: 'hit',
      outcome: false,
      says: say`Cache hit: replica ${nodeInSentence(ctx.self)} finds ${keyInSentence(key)} in memory`,
    })
    sendReply(replica, 'part', request, replica.versions[key] ?? 0, web, ctx)
    return
  }
  replica.misses++
  ctx.send(INDEX_NODE, { kind: 'find', op, key, shard: replica.shard, web, asker: ctx.self })
  ctx.announce?.({
    line: 'ask.find',
    says: say`Cache miss: replica ${nodeInSentence(ctx.self)} does not have ${keyInSentence(key)}`,
    sends: say`sends ${messageInSentence(`find(${key})`)} to the index in the second tier`,
    milestone: tiersMilestones.cacheMiss(ctx.self),
  })
}

function sendReply(
  replica: CacheReplicaState,
  kind: 'part' | 'ack',
  { op, key }: TiersRequestIdAndKey,
  version: number,
  web: Address,
  ctx: TiersContext,
): void {
  const message = { kind, op, key, version, shard: replica.shard, isStalled: replica.isStalled }
  replica.isStalled = false
  ctx.send(web, message)
  ctx.explain?.({
    line: kind === 'part' ? 'ask.return' : 'put.return',
    sends: say`sends ${messageInSentence(formatTiersMessage(message))} to web server ${nodeInSentence(web)}${message.isStalled ? ', but this reply will be slow' : ''}`,
  })
}
