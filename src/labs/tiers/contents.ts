import type { LabContentsDefinition } from '../lab.ts'

export const webTiersContents: LabContentsDefinition = {
  pages: [
    {
      id: 'slowest',
      title: 'The slowest of k servers',
      hint: 'Tail latency: the more servers a request needs, the more often it is slow',
      load: async () => (await import('./pages/slowest/SlowestServerPage.tsx')).SlowestServerPage,
    },
    {
      id: 'rent',
      title: 'Own or rent',
      hint: 'Compare the cost of owning and renting machines; IaaS, PaaS and SaaS',
      loadThumbnail: async () => (await import('./pages/own-or-rent/LoadBars.tsx')).drawOwnOrRentThumbnail,
      load: async () => (await import('./pages/own-or-rent/OwnOrRentPage.tsx')).OwnOrRentPage,
    },
    {
      id: 'deluge',
      title: 'Data growth',
      hint: 'Why big data needs a cluster: data grows faster than one machine',
      loadThumbnail: async () => (await import('./pages/data-growth/drawThumbnail.tsx')).drawDataGrowthThumbnail,
      load: async () => (await import('./pages/data-growth/DataGrowthPage.tsx')).DataGrowthPage,
    },
    {
      id: 'stacks',
      title: 'Software stacks',
      hint: 'The layers of the Hadoop and Berkeley (BDAS) stacks',
      loadThumbnail: async () =>
        (await import('./pages/software-stacks/drawThumbnail.tsx')).drawSoftwareStacksThumbnail,
      load: async () => (await import('./pages/software-stacks/SoftwareStacksPage.tsx')).SoftwareStacksPage,
    },
  ],
  experimentsHint: 'Measure tail latency, hit rate and load over thousands of requests',
  blankScenario: 'tiers-new',
}
