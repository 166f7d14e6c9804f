import * as v from 'valibot'
import { distinctItems } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { keepValidItems, mergeProgressItems } from './progressItems.ts'
import { createProgressStore } from './progressStore.ts'

/** A finished chapter takes about 5,000 characters. The limit leaves most of the browser's storage to the drafts. */
const MAX_STORED_CHARACTERS = 500_000

const lectureProgressSchema = v.object({
  /** The ID of a built-in lecture, or "lecture:" and the title of the user's own lecture. */
  id: v.string(),
  /** The title path of the stop that was open last, such as "Placing keys/A ring". */
  current: v.string(),
  /** The title paths of the finished stops. */
  finished: v.array(v.string()),
  /** For each question that the student has answered, its headline, the text of the choice and the question's ID. */
  answers: v.array(v.object({ question: v.string(), choice: v.string(), id: v.optional(v.string()) })),
  // Earlier releases wrote no IDs.
  /** The ID in the file of the user's own lecture. */
  lectureId: v.optional(v.string()),
  /** The ID of the stop for each title path above. */
  stopIds: v.optional(v.record(v.string(), v.string())),
  /** The IDs of the questions that the student has seen. */
  seenQuestions: v.optional(v.array(v.string())),
})

export const studyProgressSchema = v.object({
  /** The lecture that was studied last is at the end. */
  lectures: v.array(lectureProgressSchema),
  /** The names of the built-in scenarios that the student has finished. */
  lessons: v.array(v.string()),
})

export type StoredLectureProgress = v.InferOutput<typeof lectureProgressSchema>
export type StudyProgress = v.InferOutput<typeof studyProgressSchema>

export const NO_STUDY_PROGRESS: StudyProgress = { lectures: [], lessons: [] }

export const studyProgressStore = createProgressStore('progress', (stored): StudyProgress => {
  const { lectures, lessons } = fieldsOf(stored)
  return { lectures: keepValidItems(lectureProgressSchema, lectures), lessons: keepValidItems(v.string(), lessons) }
})

export const useStudyProgress = studyProgressStore.useProgress

export const isStudyProgressTooLarge = (progress: StudyProgress): boolean =>
  JSON.stringify(progress).length > MAX_STORED_CHARACTERS

/** Drops the least recent lectures if the progress has grown too large. */
export function limitStudyProgress(progress: StudyProgress): StudyProgress {
  const lectures = [...progress.lectures]
  while (lectures.length > 1 && isStudyProgressTooLarge({ ...progress, lectures })) lectures.shift()
  return { ...progress, lectures }
}

export function markLessonFinished(name: string): void {
  studyProgressStore.update((all) => ({ ...all, lessons: distinctItems([...all.lessons, name]) }))
}

/** Keeps everything that is finished on either side. A lecture continues where the student has finished more stops. */
export function mergeStudyProgress(imported: StudyProgress, local: StudyProgress): StudyProgress {
  return {
    lectures: mergeProgressItems(imported.lectures, local.lectures, keyOfLecture, mergeLectureProgress),
    lessons: distinctItems([...imported.lessons, ...local.lessons]),
  }
}

const keyOfLecture = ({ id, lectureId }: StoredLectureProgress) => (lectureId ? `#${lectureId}` : id)

export function mergeLectureProgress(
  imported: StoredLectureProgress,
  local: StoredLectureProgress,
): StoredLectureProgress {
  const [stopIds, seenQuestions] = [imported.stopIds ?? local.stopIds, imported.seenQuestions ?? local.seenQuestions]
  return {
    ...(imported.finished.length > local.finished.length ? imported : local),
    finished: distinctItems([...imported.finished, ...local.finished]),
    answers: mergeProgressItems(imported.answers, local.answers, ({ question }) => question),
    ...(stopIds && { stopIds: { ...stopIds, ...local.stopIds } }),
    ...(seenQuestions && { seenQuestions: distinctItems([...seenQuestions, ...(local.seenQuestions ?? [])]) }),
  }
}
