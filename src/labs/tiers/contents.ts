import type { LabContents, PageEntry } from '../lab.ts'
import { computedPages } from './pages.ts'

export const contents = (experiments: (hint: string) => PageEntry): LabContents => ({
  scenarios: [
    {
      name: 'tiers-request',
      title: 'A request passes through the tiers',
      group: 'Tiers',
      keywords: 'cloud balancer index database background',
    },
    {
      name: 'tiers-hot-key',
      title: 'A hot key overloads one shard',
      group: 'Caches',
      keywords: 'skew zipf popularity load',
    },
    {
      name: 'tiers-cold-cache',
      title: 'A cold cache makes requests slower',
      group: 'Caches',
      keywords: 'miss warm empty hit rate',
    },
    {
      name: 'tiers-lost-shard',
      title: 'Both replicas of a shard crash',
      group: 'Caches',
      keywords: 'crash timeout replica',
    },
    {
      name: 'tiers-stale',
      title: 'A lost message causes a stale read',
      group: 'Caches',
      keywords: 'consistency invalidation',
    },
    {
      name: 'tiers-fan-out',
      title: 'A request waits for the slowest of 8 shards',
      group: 'Fan-out',
      keywords: 'tail latency parallel',
    },
    {
      name: 'tiers-hundred',
      title: 'Tail latency with 100 services',
      group: 'Fan-out',
      keywords: 'tail at scale dean barroso',
    },
    {
      name: 'tiers-hedged',
      title: 'A hedged request cuts tail latency',
      group: 'Fan-out',
      keywords: 'tail backup second copy',
    },
    {
      name: 'tiers-update',
      title: 'An update waits for the slowest replica',
      group: 'Fan-out',
      keywords: 'slowest write ack',
    },
  ],
  pages: [
    ...computedPages,
    experiments('Measure tail latency, hit rate and load over thousands of requests'),
  ],
  blank: 'tiers-new',
})
