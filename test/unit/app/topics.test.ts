import { describe, expect, test } from 'vitest'
import { buildScenarioPickerSections } from '../../../src/app/header/pickerSections.ts'
import { TOPIC_CARDS, TOPIC_SUBTITLES } from '../../../src/app/home/homeContent.ts'
import { CHAPTER_TITLES } from '../../../src/app/lecture/lectureTitles.ts'
import { loadLabsWithContents } from '../../../src/app/shell/labLoaders.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { COURSE_TOPICS, findCourseTopic, findCourseTopicOfScenario } from '../../../src/labs/topics.ts'
import { DHT_DESCRIPTIONS } from '../../../src/page-models/overlays/compare/dhtDescriptions.ts'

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

describe.each(COURSE_TOPICS)('the topic $id', (topic) => {
  test('opens one of its own lessons', () => {
    expect(findCourseTopic(...resolve(topic.path))).toBe(topic)
  })

  test('has a card or a subtitle on the home page', () => {
    if (!topic.isCore) return expect(TOPIC_SUBTITLES).toHaveProperty(topic.id)
    const { chapter, firstLesson, secondLesson } = TOPIC_CARDS[topic.id]
    expect(resolve(topic.path)).toEqual([topic.lab, firstLesson.name])
    expect(findCourseTopic(...resolve(`/${topic.lab}/${secondLesson.name}`))).toBe(topic)
    expect(CHAPTER_TITLES.find(({ id }) => id === chapter).title).toBe(topic.title)
  })

  test('comes first in the picker, which lists each of its scenarios and pages once', () => {
    const sections = buildScenarioPickerSections(labOf(topic.lab), topic)
    const names = sections.flatMap(({ entries }) => entries.map(({ name }) => name))
    // MapReduce and HDFS also list each other's lessons.
    const listed = namesIn(topic.lab).filter(
      (name) => topic.lab === 'mapreduce' || findCourseTopic(topic.lab, name) === topic,
    )
    expect(names.toSorted()).toEqual(listed.toSorted())
    expect(names[0]).toBe(resolve(topic.path)[1])
    const isOwn = names.map((name) => findCourseTopic(topic.lab, name) === topic)
    expect(isOwn.slice(isOwn.lastIndexOf(true) + 1)).toEqual(isOwn.filter((own) => !own))
    for (const { entries } of sections)
      expect(new Set(entries.map(({ name }) => findCourseTopic(topic.lab, name))).size).toBe(1)
  })
})

test('each DHT of the comparison links to a lookup lesson', () => {
  for (const [dht, { lessonPath }] of Object.entries(DHT_DESCRIPTIONS))
    expect(resolve(lessonPath)[1]).toContain(`${dht}-lookup`)
})
