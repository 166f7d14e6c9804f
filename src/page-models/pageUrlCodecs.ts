import type { UrlCodec } from '../engine/text/urlCodec.ts'
import { nameOwnValuesPage, OWN_VALUES_PAGES, type OwnValuesPage } from '../problems/ownValuesPages.ts'

type UrlParser = Pick<UrlCodec<unknown>, 'parse'>

const loadOwnValuesCodec = async (page: OwnValuesPage): Promise<UrlParser> =>
  (await (await import('../problems/ownValuesForm.ts')).loadOwnValuesForm(page)).codec

/** The URL format of each page that can have a graded task, as `LAB/PAGE`. Each loads on demand. */
export const PAGE_URL_PARSER_LOADERS: Readonly<Record<string, () => Promise<UrlParser>>> = {
  'chord/directory': async () => (await import('./chord/directory/directoryState.ts')).directoryPageUrlCodec,
  'chord/lookup-success': async () => (await import('./chord/lookup-success/urlState.ts')).lookupSuccessUrlCodec,
  'overlays/compare': async () => (await import('./overlays/compare/urlState.ts')).dhtComparisonUrlCodec,
  'mesos/design': async () => (await import('./mesos/design/urlState.ts')).mesosDesignUrlCodec,
  'mesos/four': async () => (await import('./mesos/schedulers/urlState.ts')).schedulersUrlCodec,
  'mesos/grain': async () => (await import('./mesos/schedulers/urlState.ts')).taskGranularityUrlCodec,
  'mesos/sharing': async () => (await import('./mesos/sharing/urlState.ts')).clusterSharingUrlCodec,
  'mapreduce/blocks': async () => (await import('./mapreduce/blocks/storedFile.ts')).hdfsFilePageUrlCodec,
  'mapreduce/hdfs-disks': async () => (await import('./hdfs/diskFailures.ts')).diskFailuresUrlCodec,
  'mapreduce/hdfs-standby': async () => (await import('./hdfs/standby.ts')).standbyUrlCodec,
  'mapreduce/scale-out': async () => (await import('./mapreduce/scale-out/jobTimes.ts')).scaleOutUrlCodec,
  'mapreduce/scan': async () => (await import('./mapreduce/scan/urlState.ts')).databaseWorkloadUrlCodec,
  'threads/divide': async () => (await import('./threads/divide-and-conquer/urlState.ts')).divideAndConquerUrlCodec,
  'tiers/deluge': async () => (await import('./tiers/data-growth/urlState.ts')).dataGrowthUrlCodec,
  'tiers/rent': async () => (await import('./tiers/own-or-rent/urlState.ts')).ownOrRentUrlCodec,
  'tiers/stacks': async () => (await import('./tiers/software-stacks/urlState.ts')).softwareStacksUrlCodec,
  ...Object.fromEntries(OWN_VALUES_PAGES.map((page) => [nameOwnValuesPage(page), () => loadOwnValuesCodec(page)])),
  'mapreduce/hdfs-live': async () => (await import('./hdfs/live/failureRound.ts')).failureRoundUrlCodec,
}
