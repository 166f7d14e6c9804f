import { experimentNames, loadExperiment } from '../../../src/experiments/registry.ts'
import { parseDirectoryState } from '../../../src/labs/chord/pages/directory/directoryState.ts'
import { parseExperimentUrl } from '../../../src/labs/experiments/model/urlState.ts'
import { parseSchedulersUrl } from '../../../src/labs/mesos/pages/schedulers/urlState.ts'
import { parseDhtCompareUrl } from '../../../src/labs/overlays/pages/compare/urlState.ts'
import { parseFigure8Url } from '../../../src/labs/raft/pages/figure-8/urlState.ts'
import { parseDataGrowthUrl } from '../../../src/labs/tiers/pages/data-growth/urlState.ts'
import { parseOwnOrRentUrl } from '../../../src/labs/tiers/pages/own-or-rent/urlState.ts'
import { parseSlowestPageUrl } from '../../../src/labs/tiers/pages/slowest/urlState.ts'
import { parseSoftwareStacksUrl } from '../../../src/labs/tiers/pages/software-stacks/urlState.ts'
import { TOPICS } from '../../../src/labs/topics.ts'

/** The parsers that report invalid settings in a URL. For other pages, only the page id is checked. */
const PARSERS: Readonly<Record<string, (rest: string) => { readonly faults: readonly string[] }>> = {
  'chord/directory': parseDirectoryState,
  'mesos/four': parseSchedulersUrl,
  'overlays/compare': parseDhtCompareUrl,
  'raft/figure-8': parseFigure8Url,
  'tiers/deluge': parseDataGrowthUrl,
  'tiers/rent': parseOwnOrRentUrl,
  'tiers/slowest': parseSlowestPageUrl,
  'tiers/stacks': parseSoftwareStacksUrl,
}

/** Checks the part of a URL that follows `#/LAB/PAGE/`. */
export async function checkLabPage(lab: string, page: string, rest: string): Promise<readonly string[]> {
  if (rest === '') return []
  if (page !== 'experiments') return PARSERS[`${lab}/${page}`]?.(rest).faults ?? []
  const topics = TOPICS.filter((topic) => topic.lab === lab)
  const names = experimentNames.filter((name) => topics.some(({ id }) => name.startsWith(`${id}/`)))
  const experiments = await Promise.all(names.map(loadExperiment))
  const { error } = parseExperimentUrl(
    rest,
    experiments.filter((experiment) => experiment !== undefined),
  )
  return error === undefined ? [] : [`${error.title}. ${error.lines.join(' ')}`]
}
