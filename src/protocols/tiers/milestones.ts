import { defineMilestones } from '../../engine/kernel/milestone.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { LEGACY_TIERS_MILESTONE_LABELS } from './releasedLabels.ts'

export const tiersMilestones = defineMilestones(
  {
    askShard: (web: Address, shard: Address) => `${web} queries shard ${shard}`,
    fanOut: (web: Address, shards: number) => `${web} queries ${shards} shards`,
    hedge: (web: Address) => `${web} sends hedged request`,
    retry: (web: Address) => `${web} retries`,
    askIndex: (web: Address) => `${web} queries the index`,
    awaitLastReply: () => 'One reply missing',
    propagate: (web: Address, version: number) => `${web} sends v${version} to replicas`,
    stall: (replica: Address) => `${replica} stalls`,
    clearCache: (replica: Address) => `${replica}’s cache is empty`,
    cacheMiss: (replica: Address) => `Cache miss at ${replica}`,
    receivePage: (user: Address, key: number) => `${user} receives page ${key}`,
    confirmUpdate: (user: Address) => `${user}’s update succeeds`,
    failUpdate: (user: Address) => `${user}’s update fails`,
    writeDatabase: (version: number) => `Database writes v${version}`,
    startRebuild: () => 'Batch job starts',
    publishIndex: () => 'Index rebuilt',
  },
  LEGACY_TIERS_MILESTONE_LABELS,
)
