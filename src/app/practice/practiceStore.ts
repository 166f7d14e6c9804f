import { create } from 'zustand'
import { showInfoNotice } from '../../store/notices.ts'
import {
  findPracticeAnswer,
  NO_PRACTICE_PROGRESS,
  type PracticeProgress,
  parsePracticeProgress,
} from './practiceProgress.ts'
import { chooseUnusedSeed } from './practiceRoute.ts'

const STORAGE_KEY = 'clusterscope.practice'

/** False after a failed write. The progress then lives only in memory. */
let isStorageUsable = true

function readStoredProgress(): PracticeProgress | undefined {
  try {
    return isStorageUsable ? parsePracticeProgress(localStorage.getItem(STORAGE_KEY)) : undefined
  } catch {
    return undefined
  }
}

export const usePracticeProgress = create<PracticeProgress>(() => readStoredProgress() ?? NO_PRACTICE_PROGRESS)

/** Applies a change to the stored progress, which another tab may have changed since this tab read it. */
export function updatePracticeProgress(change: (progress: PracticeProgress) => PracticeProgress): void {
  const progress = change(readStoredProgress() ?? usePracticeProgress.getState())
  usePracticeProgress.setState(progress)
  if (!isStorageUsable) return
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify(progress))
  } catch {
    isStorageUsable = false
    showInfoNotice('The browser cannot store your progress', ['You can practice, but a reload clears your answers.'])
  }
}

export function resetPracticeProgress(): void {
  const before = readStoredProgress() ?? usePracticeProgress.getState()
  updatePracticeProgress(() => NO_PRACTICE_PROGRESS)
  showInfoNotice('Your progress was reset', ['The scores and answers of all problem types were deleted.'], {
    isPersistent: true,
    clearsOnNavigation: true,
    action: { label: 'Undo', run: () => updatePracticeProgress(() => before) },
  })
}

/** Returns the seed of a problem that is not open and that the student has not worked on. */
export function chooseNewProblemSeed(type: string, openSeed?: number): number {
  const progress = usePracticeProgress.getState()
  return chooseUnusedSeed((seed) => seed === openSeed || findPracticeAnswer(progress, { type, seed }) !== undefined)
}
