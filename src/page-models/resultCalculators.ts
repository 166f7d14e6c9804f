import type { RunResultSnapshot } from '../engine/run/resultSnapshot.ts'
import { nameOwnValuesPage, OWN_VALUES_PAGES, type OwnValuesPage } from '../problems/ownValuesPages.ts'
import type { LiveTopicId } from './live/liveTopic.ts'

/** Computes the results that a page shows for a URL state. A lecture's headlines are checked against these results. */
export type PageResultsCalculator = (urlState: string) => Promise<RunResultSnapshot>

const loadLiveCalculator = async (topic: LiveTopicId): Promise<PageResultsCalculator> =>
  (await import('./live/pageResults.ts')).createLivePageResultsCalculator(topic)

async function loadOwnValuesCalculator(page: OwnValuesPage): Promise<PageResultsCalculator> {
  const { computeOwnValuesResults, loadOwnValuesForm } = await import('../problems/ownValuesForm.ts')
  const form = await loadOwnValuesForm(page)
  return async (urlState) => computeOwnValuesResults(form, urlState)
}

/** The pages that a lecture can show, as `LAB/PAGE`. Each loads on demand. */
export const PAGE_RESULTS_CALCULATOR_LOADERS: Readonly<Record<string, () => Promise<PageResultsCalculator>>> = {
  // Chord and the other DHTs
  'chord/directory': async () => (await import('./chord/directory/pageResults.ts')).computeKeyDirectoryPageResults,
  'chord/lookup-success': async () =>
    (await import('./chord/lookup-success/pageResults.ts')).computeLookupSuccessPageResults,
  'overlays/compare': async () => (await import('./overlays/compare/pageResults.ts')).computeDhtComparisonPageResults,

  // Mesos
  'mesos/design': async () => (await import('./mesos/design/pageResults.ts')).computeMesosDesignPageResults,
  'mesos/four': async () => (await import('./mesos/schedulers/pageResults.ts')).computeSchedulersPageResults,
  'mesos/grain': async () => (await import('./mesos/schedulers/pageResults.ts')).computeGranularityPageResults,
  'mesos/sharing': async () => (await import('./mesos/sharing/pageResults.ts')).computeClusterSharingPageResults,

  // MapReduce
  'mapreduce/blocks': async () => (await import('./mapreduce/blocks/storedFile.ts')).computeHdfsFilePageResults,
  'mapreduce/hdfs-disks': async () => (await import('./hdfs/diskFailures.ts')).computeDiskFailuresPageResults,
  'mapreduce/hdfs-standby': async () => (await import('./hdfs/standby.ts')).computeStandbyPageResults,
  'mapreduce/scale-out': async () => (await import('./mapreduce/scale-out/jobTimes.ts')).computeScaleOutPageResults,
  'mapreduce/scan': async () => (await import('./mapreduce/scan/pageResults.ts')).computeSequentialAccessPageResults,

  // Cloud computing and concurrency
  'threads/divide': async () =>
    (await import('./threads/divide-and-conquer/pageResults.ts')).computeDivideAndConquerPageResults,
  'tiers/deluge': async () => (await import('./tiers/data-growth/pageResults.ts')).computeDataGrowthPageResults,
  'tiers/rent': async () => (await import('./tiers/own-or-rent/pageResults.ts')).computeOwnOrRentPageResults,
  'tiers/stacks': async () => (await import('./tiers/software-stacks/pageResults.ts')).computeSoftwareStacksPageResults,

  // Problems with the user's own values
  ...Object.fromEntries(OWN_VALUES_PAGES.map((page) => [nameOwnValuesPage(page), () => loadOwnValuesCalculator(page)])),

  // Live systems
  'chord/live': () => loadLiveCalculator('chord'),
  'quorum/live': () => loadLiveCalculator('quorum'),
  'mesos/live': () => loadLiveCalculator('mesos'),
  'mapreduce/live': () => loadLiveCalculator('mapreduce'),
  'mapreduce/hdfs-live': async () => (await import('./hdfs/live/failureRound.ts')).computeLiveHdfsPageResults,
}
