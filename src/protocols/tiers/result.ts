import type { UserOperation, World } from '../../engine/kernel/world.ts'
import type { CacheReplicaState, IndexServerState, TiersDatabaseState, TiersNodeState } from './messages.ts'
import { DATABASE_NODE, INDEX_NODE } from './names.ts'
import { getTiersRequest, getTiersResponse, wasPageJudgedStale } from './properties.ts'

export function getRequestLatency_ms({ invoked_us, returned_us }: UserOperation): number | null {
  return returned_us === undefined ? null : (returned_us - invoked_us) / 1000
}

export interface TiersCacheStats {
  readonly hits: number
  readonly misses: number
  /** The number of requests to each shard, summed over its replicas. Shard 1 comes first. */
  readonly load: readonly number[]
  readonly databaseReads: number
  readonly refused: number
}

export function getTiersCacheStats(world: World<TiersNodeState>): TiersCacheStats {
  const counts = { hits: 0, misses: 0, load: [] as number[] }
  for (const { shard, hits, misses } of listReplicas(world)) {
    counts.hits += hits
    counts.misses += misses
    counts.load[shard - 1] = (counts.load[shard - 1] ?? 0) + hits + misses
  }
  return {
    ...counts,
    databaseReads: (world.state(DATABASE_NODE) as TiersDatabaseState).reads,
    refused: (world.state(INDEX_NODE) as IndexServerState).refused,
  }
}

function listReplicas(world: World<TiersNodeState>): (CacheReplicaState & { name: string })[] {
  return world.addresses.flatMap((name) => {
    const state = world.state(name)
    return state?.role === 'copy' ? { ...state, name: String(name) } : []
  })
}

export function buildTiersResult(world: World<TiersNodeState>): Record<string, unknown> {
  return {
    ...getTiersCacheStats(world),
    copies: listReplicas(world).map(({ name, cache, versions, hits, misses }) => ({
      name,
      status: world.status(name),
      cached: cache.length,
      versions,
      hits,
      misses,
    })),
    operations: world.operations.map((operation) => ({
      ...getTiersRequest(operation),
      user: operation.node,
      version: null,
      missing: null,
      ...getTiersResponse(operation),
      latency_ms: getRequestLatency_ms(operation),
      stale: wasPageJudgedStale(operation),
    })),
  }
}
