import { type Scenario, toScenarioDocument } from '../scenario/scenario.ts'
import type { LectureKeyStep } from './lectureKeyStep.ts'

export const LECTURE_SCHEMA_VERSION = 'clusterscope-lecture/1'

/**
 * A validated lecture file. Each of its stops (a run or a page to present) lists its key steps. Links and progress refer
 * to its parts by `id`, which `withLectureIds` adds where the file has none.
 */
export interface LectureDocument {
  readonly schema: typeof LECTURE_SCHEMA_VERSION
  readonly id: string
  readonly title: string
  readonly summary?: string
  /** If true, `$…$` in the lecture's text is a formula. */
  readonly formulas?: boolean
  /** If present, the lecture's questions, practice problems and tasks are the items of an assignment. */
  readonly assignment?: AssignmentSettings
  readonly sections: readonly LectureSection[]
}

export interface AssignmentSettings {
  /** Whether the students' copy has the hints of tasks and problems. */
  readonly hints?: boolean
  /** True in the students' copy, which has no answers and cannot be used for grading. */
  readonly student_copy?: true
}

export const isStudentCopy = (lecture: LectureDocument | undefined): boolean =>
  lecture?.assignment?.student_copy === true

export interface LectureSection {
  readonly id: string
  readonly title: string
  /** One sentence for the section's title screen. */
  readonly summary?: string
  readonly stops: readonly LectureStop[]
}

/** One run or page of a lecture. Exactly one of `scenario`, `page`, `text` and `practice` is present. */
export interface LectureStop {
  readonly id: string
  /** A short name. Each screen of the stop shows it after the section's title. */
  readonly title: string
  /** The question that this part of the lecture answers, shown in the lecture's overview. */
  readonly question?: string
  /** The matching slides of the course, such as "slides 15 to 28". */
  readonly slides?: string
  /** The labels of the course's figures that the stop shows, such as "C3". docs/lectures.md lists them. */
  readonly figures?: readonly string[]
  /** If true, presenting and exporting skip this stop. */
  readonly optional?: boolean
  /** If true, the short version of the lecture leaves out this stop. */
  readonly extended?: boolean
  /** The name of a built-in scenario, or a whole scenario. */
  readonly scenario?: string | Scenario
  /** A page that is not a run, as `LAB/PAGE`. */
  readonly page?: string
  /** True if the stop has no figure. Each of its key steps is then a text screen or a question. */
  readonly text?: true
  /** The ID of a type of practice problem. */
  readonly practice?: string
  /** The key steps. If this stop shows a page instead of a run, each key step's `at` holds the page's URL state. */
  readonly beats: readonly LectureKeyStep[]
}

/** One projected screen: a section's title, or a key step. The fields are indexes into the lecture's lists. */
export type LectureScreen =
  | { readonly section: number; readonly stop?: undefined; readonly keyStep?: undefined }
  | { readonly section: number; readonly stop: number; readonly keyStep: number }

/** Lists a lecture's screens in order, skipping optional stops. A section with only optional stops is skipped too. */
export function listLectureScreens({ sections }: Pick<LectureDocument, 'sections'>): LectureScreen[] {
  return sections.flatMap(({ stops }, section) => {
    const screens = stops.flatMap(({ optional, beats }, stop) =>
      optional ? [] : beats.map((_, keyStep) => ({ section, stop, keyStep })),
    )
    return screens.length === 0 ? [] : [{ section }, ...screens]
  })
}

export function countNonOptionalLectureStops({ sections }: LectureDocument): number {
  return sections.flatMap(({ stops }) => stops).filter(({ optional }) => !optional).length
}

/** Converts a lecture to the JSON value of its file. */
export function lectureToJsonValue(lecture: LectureDocument): unknown {
  const toFileStop = (stop: LectureStop) =>
    typeof stop.scenario === 'object' ? { ...stop, scenario: toScenarioDocument(stop.scenario) } : stop
  return {
    ...lecture,
    sections: lecture.sections.map((section) => ({ ...section, stops: section.stops.map(toFileStop) })),
  }
}

export function serializeLecture(lecture: LectureDocument): string {
  return `${JSON.stringify(lectureToJsonValue(lecture), null, 2)}\n`
}

/** Whether a page is a live system. `page` is its ID, with or without the lab before it. */
export const isLiveSystemPage = (page = ''): boolean => page.endsWith('live')

/** Whether a live system's URL state asks for one round of failures, which waits for the user to start it. */
export const isFailureRoundUrl = (urlState: string): boolean => new URLSearchParams(urlState).has('round')
