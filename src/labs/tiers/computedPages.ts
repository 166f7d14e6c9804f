import type { LabPageEntry } from '../lab.ts'

/** The pages of the tiers lab that use formulas instead of a run. */
export const tiersCalculatorPages: readonly LabPageEntry[] = [
  {
    id: 'rent',
    title: 'Own or rent',
    hint: 'Compare the cost of owning and renting machines; IaaS, PaaS and SaaS',
    load: async () => (await import('./pages/own-or-rent/OwnOrRentPage.tsx')).OwnOrRentPage,
    loadKeySteps: async () => (await import('./pages/own-or-rent/keySteps.ts')).ownOrRentKeySteps,
  },
  {
    id: 'deluge',
    title: 'Data growth',
    hint: 'Why big data needs a cluster: data grows faster than one machine',
    load: async () => (await import('./pages/data-growth/DataGrowthPage.tsx')).DataGrowthPage,
    loadKeySteps: async () => (await import('./pages/data-growth/keySteps.ts')).dataGrowthKeySteps,
  },
  {
    id: 'stacks',
    title: 'Software stacks',
    hint: 'The layers of the Hadoop and Berkeley (BDAS) stacks',
    load: async () => (await import('./pages/software-stacks/SoftwareStacksPage.tsx')).SoftwareStacksPage,
    loadKeySteps: async () => (await import('./pages/software-stacks/keySteps.ts')).softwareStacksKeySteps,
  },
]
