import type { Address } from '../../engine/kernel/role.ts'
import type { ActivePseudocodeMutations } from '../../engine/scenario/codeMutations.ts'
import type { WebTiersConfig } from './config.ts'
import type { WebTiersHandlerContext, WebTiersRole } from './facts.ts'
import { type CacheReplicaState, NO_OP_WEB_TIERS_HANDLERS, type WebTiersRequestIdAndKey } from './messages.ts'
import { INDEX_NODE } from './names.ts'

/** Returns the role of a shard's replica: an in-memory cache with least-recently-used eviction. */
export function createCacheReplicaRole(
  { cacheSize }: WebTiersConfig,
  code: ActivePseudocodeMutations,
): WebTiersRole<CacheReplicaState> {
  function keep(replica: CacheReplicaState, key: number, version: number, ctx: WebTiersHandlerContext): void {
    if (version < (replica.versions[key] ?? 0) && code.has('keep.if')) {
      ctx.note?.({ kind: 'olderVersionIgnored', version })
      return
    }
    if (!touch(replica, key)) replica.cache.push(key)
    replica.versions[key] = version
    const evicted = replica.cache.length > cacheSize ? replica.cache.shift() : undefined
    if (evicted !== undefined) delete replica.versions[evicted]
    ctx.note?.({ kind: 'versionCached', key, version, evicted })
  }
  return {
    ...NO_OP_WEB_TIERS_HANDLERS,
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
      if (command.do === 'clear') return clearCache(replica, 'command', ctx)
      replica.isStalled = true
      ctx.note?.({ kind: 'stalled' })
    },
    onRecover: (replica, ctx) => clearCache(replica, 'crash', ctx),
  }
}

function clearCache(replica: CacheReplicaState, cause: 'command' | 'crash', ctx: WebTiersHandlerContext): void {
  replica.cache = []
  replica.versions = {}
  ctx.note?.({ kind: 'cacheEmptied', cause })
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

function handleGet(
  replica: CacheReplicaState,
  request: WebTiersRequestIdAndKey,
  web: Address,
  ctx: WebTiersHandlerContext,
): void {
  const { op, key } = request
  if (touch(replica, key)) {
    replica.hits++
    ctx.note?.({ kind: 'cacheHit', key })
    sendReply(replica, 'part', request, replica.versions[key] ?? 0, web, ctx)
    return
  }
  replica.misses++
  ctx.send(INDEX_NODE, { kind: 'find', op, key, shard: replica.shard, web, asker: ctx.self })
  ctx.note?.({ kind: 'cacheMiss', key })
}

function sendReply(
  replica: CacheReplicaState,
  kind: 'part' | 'ack',
  { op, key }: WebTiersRequestIdAndKey,
  version: number,
  web: Address,
  ctx: WebTiersHandlerContext,
): void {
  const message = { kind, op, key, version, shard: replica.shard, isStalled: replica.isStalled }
  replica.isStalled = false
  ctx.send(web, message)
  ctx.note?.({ kind: 'replicaReplied', message, web, isStalled: message.isStalled })
}
