import { experimentNames, loadExperiment } from '../../../src/experiments/registry.ts'
import { readPlace as readDirectory } from '../../../src/labs/chord/directory/place.ts'
import { askedBy } from '../../../src/labs/experiments/address.ts'
import { readPlace as readSchedulers } from '../../../src/labs/mesos/four/place.ts'
import { readPlace as readComparison } from '../../../src/labs/overlays/compare/place.ts'
import { readAddress as readFigure8 } from '../../../src/labs/raft/figure8/address.ts'
import { readAddress as readDataGrowth } from '../../../src/labs/tiers/deluge/address.ts'
import { readAddress as readRent } from '../../../src/labs/tiers/rent/address.ts'
import { readAddress as readSlowest } from '../../../src/labs/tiers/slowest/address.ts'
import { readAddress as readStacks } from '../../../src/labs/tiers/stacks/address.ts'
import { TOPICS } from '../../../src/labs/topics.ts'

/** The parsers that report invalid settings in a URL. For other pages, only the page id is checked. */
const PARSERS: Readonly<Record<string, (rest: string) => { readonly faults: readonly string[] }>> = {
  'chord/directory': readDirectory,
  'mesos/four': readSchedulers,
  'overlays/compare': readComparison,
  'raft/figure-8': readFigure8,
  'tiers/deluge': readDataGrowth,
  'tiers/rent': readRent,
  'tiers/slowest': readSlowest,
  'tiers/stacks': readStacks,
}

/** Checks the part of a URL that follows `#/LAB/PAGE/`. */
export async function checkLabPage(lab: string, page: string, rest: string): Promise<readonly string[]> {
  if (rest === '') return []
  if (page !== 'experiments') return PARSERS[`${lab}/${page}`]?.(rest).faults ?? []
  const topics = TOPICS.filter((topic) => topic.lab === lab)
  const names = experimentNames.filter((name) => topics.some(({ id }) => name.startsWith(`${id}/`)))
  const experiments = await Promise.all(names.map(loadExperiment))
  const { error } = askedBy(
    rest,
    experiments.filter((experiment) => experiment !== undefined),
  )
  return error === undefined ? [] : [`${error.title}. ${error.lines.join(' ')}`]
}
