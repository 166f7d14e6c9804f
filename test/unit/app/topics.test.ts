import { describe, expect, test } from 'vitest'
import { loadLabsWithContents } from '../../../src/app/shell/labLoaders.ts'
import { findScreenOfChapter, findSummaryOfChapter } from '../../../src/app/topic/captureSummary.ts'
import { COURSE_TOPICS } from '../../../src/labs/catalog.ts'
import { listOfferedScenarios } from '../../../src/labs/offeredScenarios.ts'
import { LABS } from '../../../src/labs/registry.ts'
import {
  CORE_TOPICS,
  findCourseTopic,
  findCourseTopicOfScenario,
  listEntriesOfTopic,
  listUnlistedScenariosOfTopic,
} from '../../../src/labs/topics.ts'
import { DHT_DESCRIPTIONS } from '../../../src/page-models/overlays/compare/dhtDescriptions.ts'
import { EXERCISE_TYPES } from '../../../src/problems/exerciseTypes.ts'
import { COMPARISON_PAGE_ID } from '../../../src/store/compareSide.ts'
import { publicLecture } from '../../support/lectures.ts'
import { publicScenarioNames } from '../../support/scenarios.ts'

const labs = await loadLabsWithContents(LABS)
const labOf = (id: string) => labs.find((lab) => lab.id === id)
const namesIn = (id: string) => [
  ...labOf(id).scenarios.map(({ name }) => name),
  ...labOf(id).pages.map((page) => page.id),
]

/** Returns the lab and the scenario or page that a path opens. */
function resolve(path: string): [lab: string, name: string] {
  const [, lab, name = labOf(lab).firstScenario] = path.split('/')
  expect(namesIn(lab)).toContain(name)
  return [lab, name]
}

test('every lab has a topic, and an unknown lab has none', () => {
  expect(labs.map(({ id }) => findCourseTopic(id)?.lab)).toEqual(labs.map(({ id }) => id))
  expect(findCourseTopic('hdfs')).toBeUndefined()
})

test('an own scenario without a job belongs to HDFS', () => {
  const topicOf = (lab, config, name) => findCourseTopicOfScenario({ lab, config }, name).id
  expect(topicOf('mapreduce', {})).toBe('hdfs')
  expect(topicOf('mapreduce', { input: { text: 'a rose' } })).toBe('mapreduce')
  expect(topicOf('mapreduce', { input: { text: 'a rose' } }, 'mapreduce-hdfs-write')).toBe('hdfs')
  expect(topicOf('chord', {})).toBe('chord')
})

test('an example protocol belongs to the topic in its name, and any other protocol to "Write a protocol"', () => {
  const names = ['custom-paxos-dueling', 'custom-two-phase-commit', 'custom-gossip', undefined]
  expect(names.map((name) => findCourseTopic('custom', name).id)).toEqual([
    'paxos',
    'two-phase-commit',
    'custom',
    'custom',
  ])
})

test('the catalog lists each scenario file, page and problem type exactly once', () => {
  const listed = COURSE_TOPICS.flatMap((topic) =>
    [...listEntriesOfTopic(topic), ...listUnlistedScenariosOfTopic(topic)].map((name) => `${topic.lab}/${name}`),
  )
  // The catalog lists neither the lab's blank scenario nor the comparison of two runs.
  const existing = labs.flatMap(({ id, pages, blankScenario }) =>
    [
      ...publicScenarioNames.filter((name) => name.startsWith(`${id}-`) && (name !== blankScenario || id === 'custom')),
      ...pages.map((page) => page.id).filter((name) => name !== COMPARISON_PAGE_ID),
    ].map((name) => `${id}/${name}`),
  )
  expect(listed.toSorted()).toEqual(existing.toSorted())
  const problems = COURSE_TOPICS.flatMap(({ problems = [] }) => problems)
  expect(problems.toSorted()).toEqual(EXERCISE_TYPES.map(({ id }) => id).toSorted())
})

test('an unlisted scenario keeps its title and its topic, but is not offered', () => {
  const [lab, name] = [labOf('mapreduce'), 'mapreduce-hdfs-write']
  expect(lab.scenarios.find((scenario) => scenario.name === name).title).toBe('HDFS: the write pipeline')
  expect(findCourseTopic('mapreduce', name).id).toBe('hdfs')
  const offered = listOfferedScenarios(lab).map((scenario) => scenario.name)
  expect(offered).toContain('mapreduce-hdfs-blocks')
  expect(offered).not.toContain(name)
})

describe.each(COURSE_TOPICS)('the topic $id', (topic) => {
  test('has at most six main lessons, and refers only to its own entries', () => {
    expect(topic.lessons.length).toBeLessThanOrEqual(6)
    const referred = [...Object.keys(topic.highlights ?? {}), topic.predict].filter(Boolean)
    expect(listEntriesOfTopic(topic)).toEqual(expect.arrayContaining(referred))
    const live = labOf(topic.lab).pages.filter(({ id, isLive }) => isLive && findCourseTopic(topic.lab, id) === topic)
    expect(live.map(({ id }) => id)).toEqual(topic.live ? [topic.live] : [])
  })
})

test.each(CORE_TOPICS)('the chapter of $id has a summary and the figures for its one-page summary', async (topic) => {
  const chapter = await publicLecture(topic.chapter.id)
  expect(chapter.title.split(':')[0]).toBe(topic.title)
  // The summary of Mesos has its list in its figure.
  const { body } = findSummaryOfChapter(chapter)
  expect(body?.list.length > 2 || topic.chapter.figures.includes('summary/1')).toBe(true)
  expect(topic.chapter.figures.filter((id) => !findScreenOfChapter(chapter, id))).toEqual([])
})

test('each DHT of the comparison links to a lookup lesson', () => {
  for (const [dht, { lessonPath }] of Object.entries(DHT_DESCRIPTIONS))
    expect(resolve(lessonPath)[1]).toContain(`${dht}-lookup`)
})
