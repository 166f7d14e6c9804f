import type { Address } from '../../engine/kernel/role.ts'
import type { WebTiersFact } from '../../protocols/tiers/facts.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'

const milestones = defineMilestones({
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
})

export const webTiersTimelineMarks: TimelineMarksByFactKind<WebTiersFact> = {
  responseReceived: ({ message, key, missing }, self) =>
    message.kind === 'page'
      ? milestones.receivePage(self, key)
      : missing > 0
        ? milestones.failUpdate(self)
        : milestones.confirmUpdate(self),
  pageLocated: ({ shards }, self) =>
    shards.length > 1 ? milestones.fanOut(self, shards.length) : milestones.askShard(self, shards[0] as Address),
  replicasQueried: ({ cause }, self) => (cause === 'ask' ? undefined : milestones[cause](self)),
  indexQueried: (_, self) => milestones.askIndex(self),
  updatePropagated: ({ version }, self) => milestones.propagate(self, version),
  replyCounted: ({ missing }) => (missing.count === 1 ? milestones.awaitLastReply() : undefined),
  cacheMiss: (_, self) => milestones.cacheMiss(self),
  cacheEmptied: (_, self) => milestones.clearCache(self),
  stalled: (_, self) => milestones.stall(self),
  indexSwitched: () => milestones.publishIndex(),
  rowWritten: ({ version }) => milestones.writeDatabase(version),
  rebuildStarted: () => milestones.startRebuild(),
}
