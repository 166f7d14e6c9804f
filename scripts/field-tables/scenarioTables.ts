import { readFileSync } from 'node:fs'
import { distinctItems } from '../../src/engine/text/collections.ts'
import { COURSE_TOPICS } from '../../src/labs/catalog.ts'
import { isScenarioEntry, listEntriesOfTopic } from '../../src/labs/topics.ts'
import { code, formatTable } from './markdown.ts'

const readTitle = (name: string): string =>
  JSON.parse(readFileSync(new URL(`../../public/scenarios/${name}.json`, import.meta.url), 'utf8')).title

/** The table of each topic's built-in scenarios, by the name of its region. The topics of the lab `custom` share one. */
export function listScenarioRegions(): [string, string][] {
  const regionOf = ({ id, lab }: { id: string; lab: string }) => (lab === 'custom' ? lab : id)
  return distinctItems(COURSE_TOPICS.map(regionOf)).map((region) => {
    const topics = COURSE_TOPICS.filter((topic) => regionOf(topic) === region)
    const rows = topics.flatMap(({ lab, ...topic }) =>
      [...listEntriesOfTopic({ lab, ...topic }), ...(topic.build ? [topic.build] : [])]
        .filter((name) => isScenarioEntry(lab, name))
        .map((name) => [`[${readTitle(name)}](../#/${lab}/${name})`, code(name)]),
    )
    const hasBlankScenario = topics.every(({ id, lab }) => id === lab)
    // The page of a core topic does not list the blank scenario.
    const label = topics.some(({ build }) => build)
      ? `[Empty system](../#/${region}/${region}-new)`
      : '**New scenario**'
    const blank = hasBlankScenario ? [[label, code(`${region}-new`)]] : []
    return [`scenarios ${region}`, formatTable(['Scenario', 'Command-line name'], [...rows, ...blank])]
  })
}
