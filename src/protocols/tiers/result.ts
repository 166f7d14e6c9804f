import type { UserOperation, World } from '../../engine/kernel/world.ts'
import type { CacheReplicaState, IndexServerState, WebTiersDatabaseState, WebTiersNodeState } from './messages.ts'
import { DATABASE_NODE, INDEX_NODE } from './names.ts'
import { getWebTiersRequest, getWebTiersResponse, wasStaleRead } from './properties.ts'

export function getRequestLatency_ms({ invoked_us, returned_us }: UserOperation): number | null {
  return returned_us === undefined ? null : (returned_us - invoked_us) / 1000
}

export interface WebTiersCacheStats {
  readonly hits: number
  readonly misses: number
  /** The number of requests to each shard, summed over its replicas. Shard 1 comes first. */
  readonly load: readonly number[]
  readonly databaseReads: number
  readonly refused: number
}

export function getWebTiersCacheStats(world: World<WebTiersNodeState>): WebTiersCacheStats {
  const counts = { hits: 0, misses: 0, load: [] as number[] }
  for (const { shard, hits, misses } of listReplicas(world)) {
    counts.hits += hits
    counts.misses += misses
    counts.load[shard - 1] = (counts.load[shard - 1] ?? 0) + hits + misses
  }
  return {
    ...counts,
    databaseReads: (world.state(DATABASE_NODE) as WebTiersDatabaseState).reads,
    refused: (world.state(INDEX_NODE) as IndexServerState).refused,
  }
}

function listReplicas(world: World<WebTiersNodeState>): (CacheReplicaState & { name: string })[] {
  return world.addresses.flatMap((name) => {
    const state = world.state(name)
    return state?.role === 'copy' ? { ...state, name: String(name) } : []
  })
}

export function buildWebTiersResult(world: World<WebTiersNodeState>): Record<string, unknown> {
  return {
    ...getWebTiersCacheStats(world),
    copies: listReplicas(world).map(({ name, cache, versions, hits, misses }) => ({
      name,
      status: world.status(name),
      cached: cache.length,
      versions,
      hits,
      misses,
    })),
    operations: world.operations.map((operation) => ({
      ...getWebTiersRequest(operation),
      user: operation.node,
      version: null,
      missing: null,
      ...getWebTiersResponse(operation),
      latency_ms: getRequestLatency_ms(operation),
      stale: wasStaleRead(operation),
    })),
  }
}
