import slidesOfLessons from 'virtual:lesson-slides'
import { findById, findByName } from '../../engine/text/collections.ts'
import type { CourseTopic } from '../../labs/catalog.ts'
import type { LabWithContents } from '../../labs/lab.ts'

/** A built-in scenario or a page, as a list shows it. */
export interface TopicEntry {
  /** The scenario's name or the page's ID. */
  readonly name: string
  readonly path: string
  readonly title: string
  readonly hint?: string | undefined
  /** The lecture and the slides that the entry covers. */
  readonly slides?: string | undefined
}

export function describeTopicEntry(topic: CourseTopic, lab: LabWithContents, name: string): TopicEntry {
  const page = findById(lab.pages, name)
  const title = page?.title ?? findByName(lab.scenarios, name)?.title ?? name
  // Within its topic, an entry does not need to name that topic.
  const shortTitle = title.replace(`${topic.title}: `, '')
  const shown = shortTitle === title ? title : shortTitle.replace(/^./, (first) => first.toUpperCase())
  const slides = slidesOfLessons[page ? `${lab.id}/${name}` : name]
  return {
    name,
    path: `/${lab.id}/${name}`,
    title: shown,
    hint: page?.hint,
    slides,
  }
}
