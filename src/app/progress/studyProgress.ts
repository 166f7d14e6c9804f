import * as v from 'valibot'
import { distinctItems, findById } from '../../engine/text/collections.ts'
import { keepValidItems, mergeProgressItems } from './progressItems.ts'
import { createProgressStore } from './progressStore.ts'

/** A finished chapter takes about 2,000 characters. The limit leaves most of the browser's storage to the drafts. */
const MAX_STORED_CHARACTERS = 500_000

const lectureProgressSchema = v.object({
  /** The ID of a built-in lecture, or "lecture:" and the title of the user's own lecture. */
  id: v.string(),
  /** The key of the stop that was open last. */
  current: v.string(),
  /** The keys of the finished stops. */
  finished: v.array(v.string()),
  /** For each question that the student has answered, its headline and the text of the choice. */
  answers: v.array(v.object({ question: v.string(), choice: v.string() })),
})

export const studyProgressSchema = v.object({
  /** The lecture that was studied last is at the end. */
  lectures: v.array(lectureProgressSchema),
  /** The names of the built-in scenarios that the student has finished. */
  lessons: v.array(v.string()),
})

export type LectureStudyProgress = v.InferOutput<typeof lectureProgressSchema>
export type StudyProgress = v.InferOutput<typeof studyProgressSchema>

export const NO_STUDY_PROGRESS: StudyProgress = { lectures: [], lessons: [] }

export const studyProgressStore = createProgressStore('progress', (stored): StudyProgress => {
  const { lectures, lessons } = Object(stored) as Record<string, unknown>
  return { lectures: keepValidItems(lectureProgressSchema, lectures), lessons: keepValidItems(v.string(), lessons) }
})

export const useStudyProgress = studyProgressStore.useProgress

type Titled = { readonly title: string }

/** A stop is identified by its titles, so that progress survives when an author adds or reorders stops. */
export function formatStopKey(section: Titled & { readonly stops: readonly Titled[] }, stop: Titled): string {
  const repetition = section.stops.filter(({ title }) => title === stop.title).indexOf(stop)
  return `${section.title}/${stop.title}${repetition > 0 ? `/${repetition + 1}` : ''}`
}

/**
 * Returns the index of the stop at which the student continues: the stop that was open last, or else the first
 * unfinished stop. After the last stop, this leads back to any stop that was skipped.
 */
export function findStopToContinue(keys: readonly string[], progress: LectureStudyProgress | undefined): number {
  const { current = '', finished = [] } = progress ?? {}
  const firstUnfinished = keys.findIndex((key) => !finished.includes(key))
  const lastOpened = current === keys.at(-1) && finished.includes(current) ? -1 : keys.indexOf(current)
  return firstUnfinished < 0 ? 0 : lastOpened < 0 ? firstUnfinished : lastOpened
}

export const findLectureStudyProgress = ({ lectures }: StudyProgress, id: string): LectureStudyProgress | undefined =>
  findById(lectures, id)

export const isStudyProgressTooLarge = (progress: StudyProgress): boolean =>
  JSON.stringify(progress).length > MAX_STORED_CHARACTERS

/** Changes the progress of a lecture. If the progress grows too large, the least recent lectures are dropped. */
export function updateLectureStudyProgress(
  id: string,
  change: (progress: LectureStudyProgress) => Partial<LectureStudyProgress>,
): void {
  studyProgressStore.update((all) => {
    const before = findLectureStudyProgress(all, id) ?? { id, current: '', finished: [], answers: [] }
    const lectures = [...all.lectures.filter((lecture) => lecture !== before), { ...before, ...change(before) }]
    while (lectures.length > 1 && isStudyProgressTooLarge({ ...all, lectures })) lectures.shift()
    return { ...all, lectures }
  }, 'You can keep studying, but a reload clears your progress.')
}

export function markLessonFinished(name: string): void {
  studyProgressStore.update((all) => ({ ...all, lessons: distinctItems([...all.lessons, name]) }))
}

/** Keeps everything that is finished on either side. A lecture continues where the student has finished more stops. */
export function mergeStudyProgress(imported: StudyProgress, local: StudyProgress): StudyProgress {
  return {
    lectures: mergeProgressItems(imported.lectures, local.lectures, ({ id }) => id, mergeLectureProgress),
    lessons: distinctItems([...imported.lessons, ...local.lessons]),
  }
}

function mergeLectureProgress(imported: LectureStudyProgress, local: LectureStudyProgress): LectureStudyProgress {
  return {
    ...(imported.finished.length > local.finished.length ? imported : local),
    finished: distinctItems([...imported.finished, ...local.finished]),
    answers: mergeProgressItems(imported.answers, local.answers, ({ question }) => question),
  }
}
