import { inclusiveIntegerRange } from '../../engine/text/collections.ts'
import { WEB_TIERS_LIMITS, WEB_TIERS_USERS, type WebTiersConfig } from './config.ts'

export const LOAD_BALANCER_NODE = 'lb'
export const WEB_SERVER_NODES = ['w1', 'w2', 'w3'] as const
export const INDEX_NODE = 'index'
export const DATABASE_NODE = 'db'
export const BACKGROUND_JOBS_NODE = 'jobs'

export const integersFromOneTo = (count: number): readonly number[] => inclusiveIntegerRange(1, count)

/**
 * The replicas' names, such as "3a", by shard. They are precomputed because a load test looks them up millions of
 * times.
 */
const REPLICA_NAMES = integersFromOneTo(WEB_TIERS_LIMITS.shards).map((shard) =>
  'abc'.split('').map((letter) => shard + letter),
)

/** Returns a replica's name, such as "3a". Shards are numbered from 1, and their replicas from 0. */
export const getShardReplicaName = (shard: number, replicaIndex: number): string =>
  REPLICA_NAMES[shard - 1]?.[replicaIndex] as string

export const getShardReplicas = (shard: number, { replicas }: WebTiersConfig): string[] =>
  REPLICA_NAMES[shard - 1]?.slice(0, replicas) ?? []

export const getAllCacheReplicas = (config: WebTiersConfig): string[] =>
  integersFromOneTo(config.shards).flatMap((shard) => getShardReplicas(shard, config))

export const getAllWebTiersNodes = (config: WebTiersConfig): string[] => [
  ...WEB_TIERS_USERS,
  LOAD_BALANCER_NODE,
  ...WEB_SERVER_NODES,
  ...getAllCacheReplicas(config),
  INDEX_NODE,
  DATABASE_NODE,
  BACKGROUND_JOBS_NODE,
]

/**
 * Returns the shards that store the parts of a page. They are `fanOut` consecutive shards, starting at the page's
 * number and wrapping around. With 8 shards and a fan-out of 3, page 7 is on shards 7, 8 and 1.
 */
export function getShardsStoringPage(key: number, { shards, fanOut }: WebTiersConfig): number[] {
  return integersFromOneTo(fanOut).map((i) => ((key + i - 2) % shards) + 1)
}

export function doesShardStorePartOfPage(shard: number, key: number, { shards, fanOut }: WebTiersConfig): boolean {
  return (((shard - key) % shards) + shards) % shards < fanOut
}
