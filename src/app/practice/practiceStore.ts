import { create } from 'zustand'
import { DraftStore } from '../../store/drafts/DraftStore.ts'
import { showInfoNotice } from '../../store/notices.ts'
import {
  findPracticeAnswer,
  findProblemTypeProgress,
  NO_PRACTICE_PROGRESS,
  type PracticeProgress,
  parsePracticeProgress,
} from './practiceProgress.ts'
import { chooseUnusedSeed } from './practiceRoute.ts'

/** The progress in the browser's storage. It is a single value, stored under the id `''`. */
const storedProgress = new DraftStore('practice', parsePracticeProgress)

const readProgress = (): PracticeProgress => storedProgress.read('') ?? NO_PRACTICE_PROGRESS

export const usePracticeProgress = create<PracticeProgress>(readProgress)

/** Shows the answers that the student types in other tabs, until the returned function is called. */
export function syncPracticeWithOtherTabs(): () => void {
  const showStored = () => usePracticeProgress.setState(readProgress())
  showStored()
  return storedProgress.watchOtherTabs(showStored)
}

/** Applies a change to the stored progress, which another tab may have changed since this tab read it. */
export function updatePracticeProgress(change: (progress: PracticeProgress) => PracticeProgress): void {
  const progress = change(readProgress())
  usePracticeProgress.setState(progress)
  const wasUnsaved = storedProgress.isUnsaved('')
  if (!storedProgress.write('', progress, false) && !wasUnsaved)
    showInfoNotice('The browser cannot store your progress', ['You can practice, but a reload clears your answers.'])
}

export function resetPracticeProgress(): void {
  const before = readProgress()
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
