import type { RunResultSnapshot } from '../engine/run/runFacts.ts'

/** Computes the results that a page shows for a URL state. A lecture's headlines are checked against these results. */
export type PageFacts = (urlState: string) => Promise<RunResultSnapshot>

/** The pages that a lecture can show, as `LAB/PAGE`. Each loads on demand. */
export const PAGE_FACT_LOADERS: Readonly<Record<string, () => Promise<PageFacts>>> = {
  // Chord and the other DHTs
  'chord/directory': async () => (await import('./chord/pages/directory/facts.ts')).computeDirectoryPageFacts,
  'chord/lookup-success': async () => (await import('./chord/pages/lookup-success/facts.ts')).computeLookupSuccessFacts,
  'overlays/compare': async () => (await import('./overlays/pages/compare/facts.ts')).computeDhtComparisonFacts,

  // Mesos
  'mesos/design': async () => (await import('./mesos/pages/design/facts.ts')).getMesosDesignFacts,
  'mesos/four': async () => (await import('./mesos/pages/schedulers/facts.ts')).getSchedulersPageFacts,
  'mesos/grain': async () => (await import('./mesos/pages/schedulers/facts.ts')).getGranularityPageFacts,
  'mesos/sharing': async () => (await import('./mesos/pages/sharing/facts.ts')).getClusterSharingFacts,

  // MapReduce
  'mapreduce/blocks': async () => (await import('./mapreduce/pages/blocks/storedFile.ts')).computeStoredFileFacts,
  'mapreduce/scale-out': async () => (await import('./mapreduce/pages/scale-out/jobTimes.ts')).computeScaleOutFacts,
  'mapreduce/scan': async () => (await import('./mapreduce/pages/scan/facts.ts')).computeSequentialAccessFacts,

  // Cloud computing and concurrency
  'threads/divide': async () => (await import('./threads/pages/divide-and-conquer/facts.ts')).divideAndConquerFacts,
  'tiers/deluge': async () => (await import('./tiers/pages/data-growth/facts.ts')).dataGrowthFacts,
  'tiers/rent': async () => (await import('./tiers/pages/own-or-rent/facts.ts')).ownOrRentFacts,
  'tiers/stacks': async () => (await import('./tiers/pages/software-stacks/facts.ts')).softwareStacksFacts,
}
