import { experimentNames, loadExperiment } from '../../../src/experiments/registry.ts'
import { COURSE_TOPICS } from '../../../src/labs/catalog.ts'
import { parseExperimentUrlState } from '../../../src/labs/experiments/model/urlState.ts'
import { raftFigure8UrlCodec } from '../../../src/labs/raft/pages/figure-8/urlState.ts'
import { slowestServerUrlCodec } from '../../../src/labs/tiers/pages/slowest/urlState.ts'
import { directoryPageUrlCodec } from '../../../src/page-models/chord/directory/directoryState.ts'
import { lookupSuccessUrlCodec } from '../../../src/page-models/chord/lookup-success/urlState.ts'
import { diskFailuresUrlCodec } from '../../../src/page-models/hdfs/diskFailures.ts'
import { standbyUrlCodec } from '../../../src/page-models/hdfs/standby.ts'
import { hdfsFilePageUrlCodec } from '../../../src/page-models/mapreduce/blocks/storedFile.ts'
import { scaleOutUrlCodec } from '../../../src/page-models/mapreduce/scale-out/jobTimes.ts'
import { mesosDesignUrlCodec } from '../../../src/page-models/mesos/design/urlState.ts'
import { schedulersUrlCodec } from '../../../src/page-models/mesos/schedulers/urlState.ts'
import { dhtComparisonUrlCodec } from '../../../src/page-models/overlays/compare/urlState.ts'
import { divideAndConquerUrlCodec } from '../../../src/page-models/threads/divide-and-conquer/urlState.ts'
import { dataGrowthUrlCodec } from '../../../src/page-models/tiers/data-growth/urlState.ts'
import { ownOrRentUrlCodec } from '../../../src/page-models/tiers/own-or-rent/urlState.ts'
import { softwareStacksUrlCodec } from '../../../src/page-models/tiers/software-stacks/urlState.ts'

/** The parsers that report invalid settings in a URL. For other pages, only the page id is checked. */
const PARSERS: Readonly<Record<string, (rest: string) => { readonly errors: readonly string[] }>> = {
  'chord/directory': directoryPageUrlCodec.parse,
  'chord/lookup-success': lookupSuccessUrlCodec.parse,
  'mesos/design': mesosDesignUrlCodec.parse,
  'mapreduce/blocks': hdfsFilePageUrlCodec.parse,
  'mapreduce/hdfs-disks': diskFailuresUrlCodec.parse,
  'mapreduce/hdfs-standby': standbyUrlCodec.parse,
  'mapreduce/scale-out': scaleOutUrlCodec.parse,
  'mesos/four': schedulersUrlCodec.parse,
  'overlays/compare': dhtComparisonUrlCodec.parse,
  'raft/figure-8': raftFigure8UrlCodec.parse,
  'threads/divide': divideAndConquerUrlCodec.parse,
  'tiers/deluge': dataGrowthUrlCodec.parse,
  'tiers/rent': ownOrRentUrlCodec.parse,
  'tiers/slowest': slowestServerUrlCodec.parse,
  'tiers/stacks': softwareStacksUrlCodec.parse,
}

/** Checks the part of a URL that follows `#/LAB/PAGE/`. */
export async function checkLabPage(lab: string, page: string, rest: string): Promise<readonly string[]> {
  if (rest === '') return []
  if (page !== 'experiments') return PARSERS[`${lab}/${page}`]?.(rest).errors ?? []
  const topics = COURSE_TOPICS.filter((topic) => topic.lab === lab)
  const names = experimentNames.filter((name) => topics.some(({ id }) => name.startsWith(`${id}/`)))
  const experiments = await Promise.all(names.map(loadExperiment))
  const { error } = parseExperimentUrlState(
    rest,
    experiments.filter((experiment) => experiment !== undefined),
  )
  return error === undefined ? [] : [`${error.title}. ${error.lines.join(' ')}`]
}
