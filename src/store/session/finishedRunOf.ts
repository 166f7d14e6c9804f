import type { Recording } from '../../engine/record/recording.ts'
import { createFinishedRun } from '../../narration/story/finishedRun.ts'
import type { FinishedRun } from '../../narration/story/labStory.ts'
import { getCachedBuiltInScenario } from '../loading/builtInScenarios.ts'
import { findChangedScenarioOfStop } from '../player/lectureKeySteps.ts'
import { builtInScenarioNameOf, type LoadedRun, scenarioOfCurrentBranch } from './openRun.ts'

const cache = new WeakMap<Recording, FinishedRun>()

/** Returns the open run as its lab's story reads it. Call it only when recording has stopped. */
export function finishedRunOf(opened: LoadedRun): FinishedRun {
  const { protocol, recording } = opened
  const known = cache.get(recording)
  if (known?.end.cursor === recording.length) return known
  // The faults that a lecture's author has written are not the user's changes.
  const example = findChangedScenarioOfStop(opened)
  const basedOn = example ? undefined : builtInScenarioNameOf(opened)
  const builtIn = example ?? getCachedBuiltInScenario(basedOn)
  const run = createFinishedRun(protocol, { ...scenarioOfCurrentBranch(opened), basedOn }, recording, builtIn)
  cache.set(recording, run)
  return run
}
