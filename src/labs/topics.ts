import type { Scenario } from '../engine/scenario/scenario.ts'
import { findById, idsOfItems } from '../engine/text/collections.ts'
import { OWN_VALUES_PAGES, type OwnValuesPage } from '../problems/ownValuesPages.ts'
import { COURSE_TOPICS, type CourseTopic } from './catalog.ts'

export const CORE_TOPICS = COURSE_TOPICS.filter(({ chapter }) => chapter !== undefined)

/** The core topics in the order of self-study. Chord is first, because the home page starts with it. */
export const TOPICS_IN_STUDY_ORDER = CORE_TOPICS.toSorted((a, b) => Number(b.id === 'chord') - Number(a.id === 'chord'))

export const findTopicOfChapter = (id: string) => CORE_TOPICS.find(({ chapter }) => chapter?.id === id)

export const formatTopicPath = ({ id }: Pick<CourseTopic, 'id'>): string => `/topics/${id}`

/** Returns the names of a topic's scenarios and the IDs of its pages, in the order of the topic's page. */
export function listEntriesOfTopic(topic: CourseTopic): string[] {
  const { lessons, live, more = {}, challenges = [] } = topic
  const ownValues = idsOfItems(listOwnValuesPagesOfTopic(topic))
  return [...lessons, ...(live ? [live] : []), ...Object.values(more).flat(), ...ownValues, ...challenges]
}

export const listOwnValuesPagesOfTopic = ({ id }: CourseTopic): OwnValuesPage[] =>
  OWN_VALUES_PAGES.filter(({ topic }) => topic === id)

/** Returns the names of a topic's scenarios that no list of lessons offers. */
export const listUnlistedScenariosOfTopic = ({ build, unlisted = [] }: CourseTopic): string[] => [
  ...(build ? [build] : []),
  ...unlisted,
]

/** The name of a built-in scenario starts with its lab, and the ID of a page does not. */
export const isScenarioEntry = (lab: string, entry: string): boolean => entry.startsWith(`${lab}-`)

/**
 * Returns the topic of a built-in scenario or page. For any other name, returns the lab's main topic.
 * @returns undefined for an unknown lab.
 */
export function findCourseTopic(lab: string, entry = ''): CourseTopic | undefined {
  const topics = COURSE_TOPICS.filter((topic) => topic.lab === lab)
  const hasEntry = (topic: CourseTopic) =>
    [...listEntriesOfTopic(topic), ...listUnlistedScenariosOfTopic(topic)].includes(entry)
  return topics.find(hasEntry) ?? findById(topics, lab)
}

/** Returns the topic of a run. A user's own scenario in the MapReduce lab teaches HDFS if it has no job. */
export function findCourseTopicOfScenario(
  scenario: Pick<Scenario, 'lab' | 'config' | 'beats'>,
  builtInName: string | undefined,
): CourseTopic | undefined {
  const { lab, config, beats } = scenario as Scenario<{ readonly input?: unknown }>
  // A practice problem about logical clocks has no built-in name. Recognize it by its key steps, which all show the
  // logical time diagram.
  if (lab === 'custom' && builtInName === undefined && beats?.length && beats.every((keyStep) => keyStep.logical_time))
    return findById(COURSE_TOPICS, 'logical-clocks')
  const isOwnHdfsRun = lab === 'mapreduce' && builtInName === undefined && !config.input
  return isOwnHdfsRun ? findById(COURSE_TOPICS, 'hdfs') : findCourseTopic(lab, builtInName)
}
