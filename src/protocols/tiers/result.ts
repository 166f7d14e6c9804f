import type { UserOperation, World } from '../../engine/kernel/world.ts'
import type { CopyState, DatabaseState, IndexState, TiersState } from './messages.ts'
import { DATABASE, INDEX } from './names.ts'
import { answerOf, askedOf, isStale } from './properties.ts'

export function latencyOf({ invoked_us, returned_us }: UserOperation): number | null {
  return returned_us === undefined ? null : (returned_us - invoked_us) / 1000
}

export interface Counts {
  readonly hits: number
  readonly misses: number
  /** The number of requests to each shard, summed over its replicas. Shard 1 comes first. */
  readonly load: readonly number[]
  readonly databaseReads: number
  readonly refused: number
}

export function countsOf(world: World<TiersState>): Counts {
  const counts = { hits: 0, misses: 0, load: [] as number[] }
  for (const { shard, hits, misses } of copiesIn(world)) {
    counts.hits += hits
    counts.misses += misses
    counts.load[shard - 1] = (counts.load[shard - 1] ?? 0) + hits + misses
  }
  return {
    ...counts,
    databaseReads: (world.state(DATABASE) as DatabaseState).reads,
    refused: (world.state(INDEX) as IndexState).refused,
  }
}

function copiesIn(world: World<TiersState>): (CopyState & { name: string })[] {
  return world.addresses.flatMap((name) => {
    const state = world.state(name)
    return state?.role === 'copy' ? { ...state, name: String(name) } : []
  })
}

export function result(world: World<TiersState>): Record<string, unknown> {
  return {
    ...countsOf(world),
    copies: copiesIn(world).map(({ name, cache, versions, hits, misses }) => ({
      name,
      status: world.status(name),
      cached: cache.length,
      versions,
      hits,
      misses,
    })),
    operations: world.operations.map((one) => ({
      ...askedOf(one),
      user: one.node,
      version: null,
      missing: null,
      ...answerOf(one),
      latency_ms: latencyOf(one),
      stale: isStale(one),
    })),
  }
}
