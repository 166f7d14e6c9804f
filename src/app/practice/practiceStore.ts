import { showInfoNotice } from '../../store/notices.ts'
import { createProgressStore } from '../progress/progressStore.ts'
import {
  findPracticeAnswer,
  findProblemTypeProgress,
  NO_PRACTICE_PROGRESS,
  type PracticeProgress,
  parsePracticeProgress,
} from './practiceProgress.ts'
import { chooseUnusedSeed } from './practiceRoute.ts'

export const practiceProgressStore = createProgressStore('practice', parsePracticeProgress)

export const usePracticeProgress = practiceProgressStore.useProgress

export function updatePracticeProgress(change: (progress: PracticeProgress) => PracticeProgress): void {
  practiceProgressStore.update(change, 'You can practice, but a reload clears your answers.')
}

export function resetPracticeProgress(): void {
  const before = practiceProgressStore.read()
  updatePracticeProgress(() => NO_PRACTICE_PROGRESS)
  showInfoNotice('Your progress was reset', ['The scores and answers of all problem types were deleted.'], {
    isPersistent: true,
    clearsOnNavigation: true,
    action: { label: 'Undo', run: () => updatePracticeProgress(() => before) },
  })
}

/** Returns the seed of the problem of this type that was open last, or else of a new problem. */
export const findSeedToContinue = (type: string): number =>
  findProblemTypeProgress(usePracticeProgress.getState(), type)?.seed ?? chooseNewProblemSeed(type)

/** Returns the seed of a problem that is not open and that the student has not worked on. */
export function chooseNewProblemSeed(type: string, openSeed?: number): number {
  const progress = usePracticeProgress.getState()
  return chooseUnusedSeed((seed) => seed === openSeed || findPracticeAnswer(progress, { type, seed }) !== undefined)
}
