import type { LabContents, LabPageEntry } from '../lab.ts'

/** The pages of the tiers lab that use formulas instead of a run. */
const tiersCalculatorPages: readonly LabPageEntry[] = [
  {
    id: 'rent',
    title: 'Own or rent',
    hint: 'Compare the cost of owning and renting machines; IaaS, PaaS and SaaS',
    drawThumbnail: async (...args) =>
      (await import('./pages/own-or-rent/LoadBars.tsx')).drawOwnOrRentThumbnail(...args),
    load: async () => (await import('./pages/own-or-rent/OwnOrRentPage.tsx')).OwnOrRentPage,
  },
  {
    id: 'deluge',
    title: 'Data growth',
    hint: 'Why big data needs a cluster: data grows faster than one machine',
    drawThumbnail: async (...args) =>
      (await import('./pages/data-growth/drawThumbnail.tsx')).drawDataGrowthThumbnail(...args),
    load: async () => (await import('./pages/data-growth/DataGrowthPage.tsx')).DataGrowthPage,
  },
  {
    id: 'stacks',
    title: 'Software stacks',
    hint: 'The layers of the Hadoop and Berkeley (BDAS) stacks',
    drawThumbnail: async (...args) =>
      (await import('./pages/software-stacks/drawThumbnail.tsx')).drawSoftwareStacksThumbnail(...args),
    load: async () => (await import('./pages/software-stacks/SoftwareStacksPage.tsx')).SoftwareStacksPage,
  },
]

export const tiersContents = (experiments: (hint: string) => LabPageEntry): LabContents => ({
  scenarios: [
    {
      name: 'tiers-fan-out',
      title: 'A request waits for the slowest of 8 shards',
      group: 'Fan-out',
      keywords: 'tail latency parallel',
      opensInKeySteps: true,
    },
    {
      name: 'tiers-hedged',
      title: 'A hedged request cuts tail latency',
      group: 'Fan-out',
      keywords: 'tail backup second copy',
      opensInKeySteps: true,
    },
    {
      name: 'tiers-hundred',
      title: 'Tail latency with 100 services',
      group: 'Fan-out',
      keywords: 'tail at scale dean barroso',
    },
    {
      name: 'tiers-update',
      title: 'An update waits for the slowest replica',
      group: 'Updates',
      keywords: 'slowest write ack',
    },
    {
      name: 'tiers-stale',
      title: 'A lost message causes a stale read',
      group: 'Updates',
      keywords: 'consistency invalidation',
      opensInKeySteps: true,
    },
    {
      name: 'tiers-request',
      title: 'A request passes through the tiers',
      group: 'Tiers and caches',
      keywords: 'cloud balancer index database background',
      opensInKeySteps: true,
    },
    {
      name: 'tiers-cold-cache',
      title: 'A cold cache makes requests slower',
      group: 'Tiers and caches',
      keywords: 'miss warm empty hit rate',
    },
    {
      name: 'tiers-hot-key',
      title: 'A hot key overloads one shard',
      group: 'Tiers and caches',
      keywords: 'skew zipf popularity load',
    },
    {
      name: 'tiers-lost-shard',
      title: 'Both replicas of a shard crash',
      group: 'Tiers and caches',
      keywords: 'crash timeout replica',
    },
  ],
  pages: [
    {
      id: 'slowest',
      title: 'The slowest of k servers',
      hint: 'Tail latency: the more servers a request needs, the more often it is slow',
      load: async () => (await import('./pages/slowest/SlowestServerPage.tsx')).SlowestServerPage,
    },
    ...tiersCalculatorPages,
    experiments('Measure tail latency, hit rate and load over thousands of requests'),
  ],
  firstInEmbed: 'tiers-request',
  blankScenario: 'tiers-new',
})
