import { describe, expect, test } from 'vitest'
import { simulate } from '../../src/engine/run/simulation.ts'
import { COURSE_TOPICS } from '../../src/labs/catalog.ts'
import { findCourseTopic } from '../../src/labs/topics.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import { publicScenario, publicScenarioNames, publicText } from '../support/scenarios.ts'
import { appPathsOf } from './support/appUrls.ts'
import { codeOf, type Page, readPage, sectionOf, tokensOf } from './support/pages.ts'

/** The topics whose page is not named after the topic's id. */
const PAGE_NAMES: Readonly<Record<string, string>> = {
  quorum: 'quorums',
  overlays: 'other-dhts',
  threads: 'concurrency',
  tiers: 'cloud-tiers',
  'logical-clocks': 'example-protocols',
  'two-phase-commit': 'example-protocols',
  paxos: 'example-protocols',
  systems: 'example-protocols',
  custom: 'example-protocols',
}

const OUTLINE = [
  'Try it',
  'Scenarios',
  'Configuration',
  'Actions',
  'Result fields',
  'Invariants',
  expect.stringMatching(/^Differences from (the papers?|real systems)$/),
  'Sources',
]

/** Results of all labs share these fields, so the reference describes them once. */
const SHARED_FIELDS = ['lab', 'steps', 'time_us', 'hash', 'properties', 'violations', 'stuck', 'expect', 'goal']

const readTopicPage = (id: string) => readPage(`docs/${PAGE_NAMES[id] ?? id}.md`)

/** The names that appear in no code or app URL of the pages. Prose could contain `nodes` by chance. */
function missingNames(names: Iterable<string>, ...pages: Page[]): string[] {
  const texts = pages.flatMap((page) => [...codeOf(page), ...appPathsOf(page)])
  const words = new Set(texts.flatMap((text) => text.split(/[^\w-]+/)))
  return [...new Set(names)].filter((name) => !words.has(name))
}

describe.each(COURSE_TOPICS)('the page of the topic $id', ({ id, lab }) => {
  test('follows the outline', () => {
    const page = readTopicPage(id)
    const headings = tokensOf(page, 'heading')
    const titlesAt = (level: number) => headings.filter(({ depth }) => depth === level).map(({ text }) => text)
    expect(titlesAt(1)).toEqual([headings[0]?.text])
    expect(titlesAt(2)).toEqual(OUTLINE)

    const introduction = page.text.slice(0, page.text.indexOf('\n## '))
    expect(introduction).toContain('](../#/')
    expect(introduction).toContain(`](images/${PAGE_NAMES[id] ?? id}.webp)`)
    // The topics of the lab `custom` share one page.
    const region = lab === 'custom' ? lab : id
    expect(sectionOf(page, 'Configuration').text).toContain(`<!-- generated: config ${region} -->`)
    expect(sectionOf(page, 'Actions').text).toContain(`<!-- generated: actions ${region} -->`)
  })

  test('names the result fields and invariants of its scenarios', { tags: ['slow'] }, () => {
    // MapReduce and HDFS share a lab and its result, and each page describes its own part.
    const pages = COURSE_TOPICS.filter((topic) => topic.lab === lab).map((topic) => readTopicPage(topic.id))
    const sections = (title: string) => pages.map((page) => sectionOf(page, title))
    const results = publicScenarioNames
      .filter((name) => findCourseTopic(JSON.parse(publicText(name)).lab, name)?.id === id)
      .map(publicScenario)
      .map((scenario) => simulate(getLoadedProtocol(scenario.lab), scenario))
    const fields = results.flatMap(Object.keys).filter((field) => !SHARED_FIELDS.includes(field))
    const invariants = results.flatMap(({ properties }) => Object.keys(properties))
    expect(results).not.toEqual([])
    expect({
      fields: missingNames(fields, ...sections('Result fields')),
      invariants: missingNames(invariants, ...sections('Invariants')),
    }).toEqual({ fields: [], invariants: [] })
  })
})

test('every built-in scenario is named on a topic page', () => {
  expect(missingNames(publicScenarioNames, ...COURSE_TOPICS.map(({ id }) => readTopicPage(id)))).toEqual([])
})

test('the reference names the result fields that all labs share', () => {
  expect(missingNames(SHARED_FIELDS, readPage('docs/command-line.md'), readPage('docs/scenarios.md'))).toEqual([])
})
