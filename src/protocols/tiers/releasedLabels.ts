import type { Address } from '../../engine/kernel/role.ts'

/**
 * The milestone labels of an older version of the app (commit c050a76). Scenario files from that version refer to
 * milestones by these labels, so they must never change.
 */
export const LEGACY_TIERS_MILESTONE_LABELS = {
  askShard: (web: Address, shard: Address) => `${web} asks shard ${shard}`,
  fanOut: (web: Address, shards: number) => `${web} asks ${shards} shards`,
  hedge: (web: Address) => `${web} hedges`,
  retry: (web: Address) => `${web} tries again`,
  askIndex: (web: Address) => `${web} asks the index`,
  awaitLastReply: () => 'one is missing',
  propagate: (web: Address, version: number) => `${web} spreads v${version}`,
  stall: (replica: Address) => `${replica} stalls`,
  clearCache: (replica: Address) => `${replica} is cold`,
  cacheMiss: (replica: Address) => `${replica} misses`,
  receivePage: (user: Address, key: number) => `${user} has page ${key}`,
  confirmUpdate: (user: Address) => `${user} has its ok`,
  failUpdate: (user: Address) => `${user} has no ok`,
  writeDatabase: (version: number) => `db has v${version}`,
  startRebuild: () => 'a job runs',
  publishIndex: () => 'a new index',
}
