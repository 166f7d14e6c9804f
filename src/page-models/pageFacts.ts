import type { RunResultSnapshot } from '../engine/run/runFacts.ts'

/** Computes the results that a page shows for a URL state. A lecture's headlines are checked against these results. */
export type PageResultsCalculator = (urlState: string) => Promise<RunResultSnapshot>

/** The pages that a lecture can show, as `LAB/PAGE`. Each loads on demand. */
export const PAGE_RESULTS_CALCULATOR_LOADERS: Readonly<Record<string, () => Promise<PageResultsCalculator>>> = {
  // Chord and the other DHTs
  'chord/directory': async () => (await import('./chord/directory/facts.ts')).computeDirectoryPageFacts,
  'chord/lookup-success': async () => (await import('./chord/lookup-success/facts.ts')).computeLookupSuccessFacts,
  'overlays/compare': async () => (await import('./overlays/compare/facts.ts')).computeDhtComparisonFacts,

  // Mesos
  'mesos/design': async () => (await import('./mesos/design/facts.ts')).getMesosDesignFacts,
  'mesos/four': async () => (await import('./mesos/schedulers/facts.ts')).getSchedulersPageFacts,
  'mesos/grain': async () => (await import('./mesos/schedulers/facts.ts')).getGranularityPageFacts,
  'mesos/sharing': async () => (await import('./mesos/sharing/facts.ts')).getClusterSharingFacts,

  // MapReduce
  'mapreduce/blocks': async () => (await import('./mapreduce/blocks/storedFile.ts')).computeHdfsFilePageResults,
  'mapreduce/scale-out': async () => (await import('./mapreduce/scale-out/jobTimes.ts')).computeScaleOutPageResults,
  'mapreduce/scan': async () => (await import('./mapreduce/scan/facts.ts')).computeSequentialAccessResults,

  // Cloud computing and concurrency
  'threads/divide': async () => (await import('./threads/divide-and-conquer/facts.ts')).computeDivideAndConquerFacts,
  'tiers/deluge': async () => (await import('./tiers/data-growth/facts.ts')).computeDataGrowthFacts,
  'tiers/rent': async () => (await import('./tiers/own-or-rent/facts.ts')).computeOwnOrRentFacts,
  'tiers/stacks': async () => (await import('./tiers/software-stacks/facts.ts')).computeSoftwareStacksFacts,
}
