import { distinctItems } from '../../engine/text/collections.ts'
import { findExercisePage } from '../../labs/exercisePages.ts'
import type { LabWithContents } from '../../labs/lab.ts'
import { type CourseTopic, findCourseTopic } from '../../labs/topics.ts'

/** The number of entries in the first section that get a thumbnail. They fill one row. */
export const MAX_PICKER_THUMBNAILS = 4

const EXERCISES_HEADING = 'Exercises'

/** A built-in scenario or a page of a lab. */
interface PickerEntry {
  /** The scenario's name or the page's id. */
  readonly name: string
  readonly title: string
  readonly hint?: string
}

export interface ScenarioPickerSection {
  readonly heading: string
  readonly entries: readonly PickerEntry[]
}

/**
 * Returns the sections of the scenario picker. The current topic's lessons come first, with its exercise pages after
 * the first group of lessons. Comparisons and experiments come next. The MapReduce topic ends with the HDFS lessons,
 * and the HDFS topic ends with the MapReduce lessons.
 */
export function buildScenarioPickerSections(lab: LabWithContents, topic: CourseTopic): ScenarioPickerSection[] {
  const pages = lab.pages.map(({ id, title, hint }) => ({ name: id, title, hint }))
  const opening = pages.filter(({ name }) => topic.path === `/${lab.id}/${name}`)
  const exercises = pages.filter(({ name }) => findExercisePage(lab.id, name))
  const all = [
    ...opening.map((entry) => ({ entry, heading: 'Start here' })),
    ...lab.scenarios.map((entry) => ({ entry, heading: entry.group ?? `${topic.title} lessons` })),
    ...exercises.map((entry) => ({ entry, heading: EXERCISES_HEADING })),
    ...pages
      .filter((entry) => !opening.includes(entry) && !exercises.includes(entry))
      .map((entry) => ({ entry, heading: 'Comparisons and experiments' })),
  ].map((item) => ({ ...item, owner: findCourseTopic(lab.id, item.entry.name) ?? topic }))
  const ordered = [
    ...all.filter(({ owner }) => owner === topic),
    ...all
      .filter(({ owner }) => owner !== topic && owner.isCore)
      .map((item) => ({ ...item, heading: item.owner.title })),
  ]
  const headings = ordered.map(({ heading }) => heading)
  const leading = [...headings.slice(0, 1), ...headings.filter((heading) => heading === EXERCISES_HEADING)]
  return distinctItems([...leading, ...headings]).map((heading) => ({
    heading,
    entries: ordered.filter((item) => item.heading === heading).map(({ entry }) => entry),
  }))
}
