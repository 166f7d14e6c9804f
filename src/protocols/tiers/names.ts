import { MOST, type TiersConfig, USERS } from './config.ts'

export const BALANCER = 'lb'
export const WEBS = ['w1', 'w2', 'w3'] as const
export const INDEX = 'index'
export const DATABASE = 'db'
export const JOBS = 'jobs'

export const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1)

/** Precomputed, because a load test looks up a name millions of times. */
const COPIES = upTo(MOST.shards).map((shard) => 'abc'.split('').map((letter) => shard + letter))

/** Shards are numbered from 1, and their replicas from 0. */
export const copyName = (shard: number, copy: number): string => COPIES[shard - 1]?.[copy] as string

export const copiesOf = (shard: number, { replicas }: TiersConfig): string[] =>
  COPIES[shard - 1]?.slice(0, replicas) ?? []

export const allCopies = (config: TiersConfig): string[] =>
  upTo(config.shards).flatMap((shard) => copiesOf(shard, config))

export const allNodes = (config: TiersConfig): string[] => [
  ...USERS,
  BALANCER,
  ...WEBS,
  ...allCopies(config),
  INDEX,
  DATABASE,
  JOBS,
]

/** Returns the shards that store the parts of a page: k consecutive shards, starting at shard i for page i. */
export function shardsOf(key: number, { shards, fanOut }: TiersConfig): number[] {
  return upTo(fanOut).map((i) => ((key + i - 2) % shards) + 1)
}

export function hasPart(shard: number, key: number, { shards, fanOut }: TiersConfig): boolean {
  return (((shard - key) % shards) + shards) % shards < fanOut
}
