import { useMemo } from 'react'
import { create } from 'zustand'
import type { QuestionAnswer } from '../../../engine/lecture/handIn.ts'
import type { LectureDocument, LectureStop } from '../../../engine/lecture/lecture.ts'
import type { LectureKeyStep, TaskKeyStep } from '../../../engine/lecture/lectureKeyStep.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { requestPersistentStorage } from '../../../store/drafts/browserStorage.ts'
import { useCurrentLectureStopStore } from '../../../store/presentedStop.ts'
import {
  findLectureStudyProgress,
  findStudiedAnswer,
  type LectureProgressChange,
  type LectureStudyProgress,
  type StudiedLecture,
  updateLectureStudyProgress,
} from '../../progress/lectureProgress.ts'
import { studyProgressStore, useStudyProgress } from '../../progress/studyProgress.ts'
import type { LectureQuestion } from '../activity/questionState.ts'
import { findLectureStopOfScreen, USER_LECTURE_ID, useLecture } from '../lectureStore.ts'
import { isUnmatchedText, markStudiedAnswer, readStudiedAnswer } from './markStudiedAnswer.ts'

/** @param id the URL path of the lecture's overview. */
const toStudiedLecture = (id: string, lecture: LectureDocument): StudiedLecture => ({
  isBuiltIn: id.split('/')[0] !== USER_LECTURE_ID,
  lecture,
})

export const readLectureProgress = (id: string, lecture: LectureDocument): LectureStudyProgress | undefined =>
  findLectureStudyProgress(studyProgressStore.read(), toStudiedLecture(id, lecture))

export function useLectureProgress(id: string, lecture: LectureDocument | undefined): LectureStudyProgress | undefined {
  const all = useStudyProgress()
  return useMemo(() => lecture && findLectureStudyProgress(all, toStudiedLecture(id, lecture)), [all, id, lecture])
}

export function useOpenLectureProgress(): LectureStudyProgress | undefined {
  const { id, lecture } = useLecture()
  return useLectureProgress(id, lecture)
}

/** Changes the progress of the open lecture. A lecture that is presented or previewed records nothing, nor does an assignment. */
function record(
  change: (progress: LectureProgressChange, stopId: string, stop: LectureStop) => Partial<LectureProgressChange>,
): void {
  const { id, lecture, screen } = useLecture.getState()
  const stop = lecture && screen && findLectureStopOfScreen(lecture, screen)
  const { isStudying, isAssignment } = useCurrentLectureStopStore.getState()
  if (!isStudying || isAssignment || lecture === undefined || stop === undefined) return
  updateLectureStudyProgress(toStudiedLecture(id, lecture), (progress) => change(progress, stop.id, stop))
}

export const recordCurrentStop = (isFinished: boolean): void =>
  record(({ finished }, current) => ({
    current,
    finished: isFinished ? distinctItems([...finished, current]) : finished,
  }))

export const recordSeenQuestion = (id: string): void =>
  record(({ seenQuestions }) => ({ seenQuestions: distinctItems([...seenQuestions, id]) }))

/**
 * Only the first answer is stored, because its feedback reveals the correct choice. An answer is replaced only if the
 * lecture's author has since changed the question so that it no longer fits. A written answer has no verdict to remember.
 */
export const recordStudiedAnswer = (question: LectureQuestion, given: QuestionAnswer): void =>
  record((progress) => {
    requestPersistentStorage()
    const first = findStudiedAnswer(progress, question)
    const answer = first && readStudiedAnswer(first)
    const hasFirstAnswer =
      answer !== undefined && (markStudiedAnswer(question, answer) !== undefined || isUnmatchedText(question, answer))
    if (hasFirstAnswer || question.entry?.kind === 'written') return {}
    const texts = typeof given === 'string' ? { choice: given } : { choice: given.join('; '), selected: [...given] }
    const others = progress.answers.filter((other) => other !== first)
    return { answers: [...others, { question: question.claim, ...texts, id: question.id }] }
  })

/** The task that was solved last. */
export const useSolvedTask = create<{ readonly keyStep?: LectureKeyStep }>()(() => ({}))

/** Records the task on screen as solved. Its stop is finished once all the stop's tasks are solved. */
export function recordSolvedTask(): void {
  const { task } = useCurrentLectureStopStore.getState()
  useSolvedTask.setState({ keyStep: task })
  record(({ finished, solvedTasks = [] }, current, { beats }) => {
    const tasks = beats.filter((keyStep) => keyStep.kind === 'task')
    const formatName = (keyStep: TaskKeyStep) => `${current}/${tasks.indexOf(keyStep) + 1}`
    const solved = distinctItems([...solvedTasks, ...(task ? [formatName(task)] : [])])
    return tasks.every((keyStep) => solved.includes(formatName(keyStep)))
      ? { current, finished: distinctItems([...finished, current]) }
      : { current, solvedTasks: solved }
  })
}
