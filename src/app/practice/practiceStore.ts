import { requestPersistentStorage } from '../../store/drafts/browserStorage.ts'
import { showInfoNotice } from '../../store/notices.ts'
import { createProgressStore } from '../progress/progressStore.ts'
import {
  findMockExamProgress,
  findPracticeAnswer,
  findProblemTypeProgress,
  mergePracticeProgress,
  NO_PRACTICE_PROGRESS,
  type PracticeProgress,
  parsePracticeProgress,
  withMockExamProgress,
} from './practiceProgress.ts'
import { chooseUnusedSeed } from './problemSeeds.ts'

export const practiceProgressStore = createProgressStore('practice', parsePracticeProgress)

export const usePracticeProgress = practiceProgressStore.useProgress

export function updatePracticeProgress(change: (progress: PracticeProgress) => PracticeProgress): void {
  practiceProgressStore.update(change, 'You can practice, but a reload clears your answers.')
}

/** Like `updatePracticeProgress`, for a change that holds an answer of the student. */
export function savePracticeAnswer(change: (progress: PracticeProgress) => PracticeProgress): void {
  updatePracticeProgress(change)
  requestPersistentStorage()
}

/** @param restore adds the deleted answers to the current progress, which another tab may have changed. */
function offerUndo(title: string, detail: string, restore: (current: PracticeProgress) => PracticeProgress): void {
  showInfoNotice(title, [detail], {
    isPersistent: true,
    clearsOnNavigation: true,
    action: { label: 'Undo', run: () => updatePracticeProgress(restore) },
  })
}

export function resetPracticeProgress(): void {
  const before = practiceProgressStore.read()
  updatePracticeProgress(() => NO_PRACTICE_PROGRESS)
  offerUndo(
    'Your progress was reset',
    'The scores and answers of all problem types and mock exams were deleted.',
    (current) => mergePracticeProgress(before, current),
  )
}

export function submitMockExam(path: string): void {
  savePracticeAnswer((progress) => withMockExamProgress(progress, path, { isSubmitted: true }))
}

export function restartMockExam(path: string): void {
  const before = findMockExamProgress(practiceProgressStore.read(), path)
  updatePracticeProgress((progress) => withMockExamProgress(progress, path, { entries: [], isSubmitted: false }))
  offerUndo('The exam starts again', 'Your earlier answers to this exam were deleted.', (current) =>
    withMockExamProgress(current, path, before),
  )
}

/** Returns the seed of the problem of this type that was open last, or else of a new problem. */
export const findSeedToContinue = (type: string): number =>
  findProblemTypeProgress(usePracticeProgress.getState(), type)?.seed ?? chooseNewProblemSeed(type)

/** Returns the seed of a problem that is not open and that the student has not worked on. */
export function chooseNewProblemSeed(type: string, openSeed?: number): number {
  const progress = usePracticeProgress.getState()
  return chooseUnusedSeed((seed) => seed === openSeed || findPracticeAnswer(progress, { type, seed }) !== undefined)
}
