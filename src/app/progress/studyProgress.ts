import * as v from 'valibot'
import { distinctItems } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { keepValidItems, mergeProgressItems } from '../../loading/stored/progressItems.ts'
import {
  keyOfLectureProgress,
  lectureProgressSchema,
  mergeLectureProgress,
} from '../../loading/stored/readProgressInLecture.ts'
import { createProgressStore } from './progressStore.ts'

/** A finished chapter takes about 5,000 characters. The limit leaves most of the browser's storage to the drafts. */
const MAX_STORED_CHARACTERS = 500_000

export const studyProgressSchema = v.object({
  /** The lecture that was studied last is at the end. */
  lectures: v.array(lectureProgressSchema),
  /** The names of the built-in scenarios that the student has finished. */
  lessons: v.array(v.string()),
})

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

/** Keeps everything that is finished on either side. */
export function mergeStudyProgress(imported: StudyProgress, local: StudyProgress): StudyProgress {
  return {
    lectures: mergeProgressItems(imported.lectures, local.lectures, keyOfLectureProgress, mergeLectureProgress),
    lessons: distinctItems([...imported.lessons, ...local.lessons]),
  }
}

/** Whether the student has seen or answered a question of a built-in lecture or chapter. */
export const hasSeenBuiltInQuestion = (lecture: string, question: string): boolean =>
  studyProgressStore
    .read()
    .lectures.some(
      ({ id, seenQuestions, answers }) =>
        id === lecture && (seenQuestions?.includes(question) || answers.some((answer) => answer.id === question)),
    )
