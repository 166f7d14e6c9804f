import type { LectureStop } from '../../../engine/lecture/lecture.ts'
import { LABS } from '../../../labs/registry.ts'
import { findCourseTopic } from '../../../labs/topics.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../page-models/resultCalculators.ts'
import { narrationBeforeFirstStep } from '../../../scene/caption.ts'
import { loadLabsWithContents } from '../../shell/labLoaders.ts'
import { LECTURE_1, LECTURE_2 } from '../lectureTitles.ts'
import { loadBuiltInLecture } from '../loadLecture.ts'
import { loadScenarioOfLectureStop } from '../loadScenarioOfLectureStop.ts'
import { narrationToHeadline } from './model/headlineMarkup.ts'

/** A built-in scenario or page that the user can add as a stop. */
export interface AddableLectureStop {
  readonly id: string
  readonly title: string
  readonly topic: string
  /** The text that the search field is matched against, in lowercase. */
  readonly searchText: string
  load(): Promise<LectureStop>
}

export async function listAddableLectureStops(): Promise<AddableLectureStop[]> {
  return (await loadLabsWithContents(LABS)).flatMap((lab) => {
    const createChoice = (name: string, title: string, keywords: string, load: AddableLectureStop['load']) => {
      const topic = findCourseTopic(lab.id, name)?.title ?? lab.title
      const id = `${lab.id}/${name}`
      return { id, title, topic, searchText: `${id} ${title} ${topic} ${keywords}`.toLowerCase(), load }
    }
    const scenarios = lab.scenarios.map(({ name, title, keywords = '' }) =>
      createChoice(name, title, keywords, () => loadScenarioStop(name, title)),
    )
    const pages = lab.pages
      .filter(({ id }) => Object.hasOwn(PAGE_RESULTS_CALCULATOR_LOADERS, `${lab.id}/${id}`))
      .map(({ id, title, hint }) => createChoice(id, title, hint, () => loadPageStop(`${lab.id}/${id}`, title)))
    return [...scenarios, ...pages]
  })
}

/** Creates a stop with the scenario's key steps. If it has none, the stop shows only the start of the run. */
async function loadScenarioStop(name: string, title: string): Promise<LectureStop> {
  const scenario = await loadScenarioOfLectureStop(name)
  const start = { at: 'start', claim: narrationToHeadline([narrationBeforeFirstStep(scenario)]), check: [] }
  return { title, scenario: name, beats: scenario.beats?.length ? scenario.beats : [start] }
}

/**
 * Creates a stop for a lab page. If a built-in lecture shows this page, the stop copies its key steps. Otherwise the
 * stop shows the page with its default settings.
 */
async function loadPageStop(page: string, title: string): Promise<LectureStop> {
  const lectures = await Promise.all([LECTURE_1, LECTURE_2].map(({ id }) => loadBuiltInLecture(id)))
  const stops = lectures.flatMap(({ sections }) => sections).flatMap((section) => section.stops)
  return {
    title,
    page,
    beats: stops.find((stop) => stop.page === page)?.beats ?? [{ at: '', claim: title, check: [] }],
  }
}
