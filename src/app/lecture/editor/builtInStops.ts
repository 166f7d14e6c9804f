import type { LectureStopWithOptionalId } from '../../../engine/lecture/lectureIds.ts'
import type { LabPageEntry } from '../../../labs/lab.ts'
import { listOfferedScenarios } from '../../../labs/offeredScenarios.ts'
import { LABS } from '../../../labs/registry.ts'
import { findCourseTopic } from '../../../labs/topics.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../page-models/resultCalculators.ts'
import { SYSTEM_LESSONS } from '../../../problems/systemLessons.ts'
import { loadLabsWithContents } from '../../shell/labLoaders.ts'
import { PREPARED_LECTURES } from '../lectureTitles.ts'
import { loadBuiltInLecture } from '../loadLecture.ts'
import { loadScenarioOfLectureStop } from '../loadScenarioOfLectureStop.ts'
import { listKeyStepsForStop } from './ownRunStop.ts'

/** A built-in scenario or page that the user can add as a stop. */
export interface AddableLectureStop {
  readonly id: string
  readonly title: string
  readonly topic: string
  /** The text that the search field is matched against, in lowercase. */
  readonly searchText: string
  /** Present if the lesson can run on the teacher's system. */
  readonly lesson?: (typeof SYSTEM_LESSONS)[string]
  load(): Promise<LectureStopWithOptionalId>
}

export const LIVE_STOP_HEADLINE = 'Watch the system, and then move a slider or crash a node.'

/** Most live systems have the same title, but a stop's title must name the subject. */
export function formatTitleOfPageStop(lab: string, { id, title, isLive }: LabPageEntry): string {
  return isLive ? `Live system: ${findCourseTopic(lab, id)?.title}` : title
}

export async function listAddableLectureStops(): Promise<AddableLectureStop[]> {
  return (await loadLabsWithContents(LABS)).flatMap((lab) => {
    const createChoice = (name: string, title: string, keywords: string, load: AddableLectureStop['load']) => {
      const topic = findCourseTopic(lab.id, name)?.title ?? lab.title
      const id = `${lab.id}/${name}`
      return {
        id,
        title,
        topic,
        searchText: `${id} ${title} ${topic} ${keywords}`.toLowerCase(),
        lesson: SYSTEM_LESSONS[name],
        load,
      }
    }
    const scenarios = listOfferedScenarios(lab).map(({ name, title, keywords = '' }) =>
      createChoice(name, title, keywords, () => loadScenarioStop(name, title)),
    )
    const pages = lab.pages
      .filter(({ id }) => Object.hasOwn(PAGE_RESULTS_CALCULATOR_LOADERS, `${lab.id}/${id}`))
      .map((page) => {
        const title = formatTitleOfPageStop(lab.id, page)
        const claim = page.isLive ? LIVE_STOP_HEADLINE : title
        return createChoice(page.id, title, page.hint, () => loadPageStop(`${lab.id}/${page.id}`, title, claim))
      })
    return [...scenarios, ...pages]
  })
}

async function loadScenarioStop(name: string, title: string): Promise<LectureStopWithOptionalId> {
  return { kind: 'run', title, scenario: name, beats: listKeyStepsForStop(await loadScenarioOfLectureStop(name)) }
}

/**
 * Creates a stop for a lab page. If a built-in lecture shows this page, the stop copies its key steps. Otherwise the
 * stop shows the page with its default settings.
 */
async function loadPageStop(page: string, title: string, claim: string): Promise<LectureStopWithOptionalId> {
  const lectures = await Promise.all(PREPARED_LECTURES.map(({ id }) => loadBuiltInLecture(id)))
  const stops = lectures.flatMap(({ sections }) => sections).flatMap((section) => section.stops)
  return {
    kind: 'page',
    title,
    page,
    beats: stops.find((stop) => stop.page === page)?.beats ?? [{ kind: 'plain', at: '', claim, check: [] }],
  }
}
