import { distinctItems } from '../../engine/text/collections.ts'
import { isEmbedded, isEmbeddedWithAllMessages, isEmbeddedWithKeySteps } from '../embedded.ts'
import type { LoadedRun } from '../session/openRun.ts'
import { keyStepsOfRun } from './keySteps.ts'

/** The stepping mode: "All messages" or "Key steps". */
export type SteppingMode = 'events' | 'keySteps'

/**
 * Returns the steps that the → key visits in Key steps mode: the key steps, then the end of the run. Returns an empty
 * list if the run has no key steps.
 */
export function listStepsVisitedInKeyStepMode(opened: LoadedRun): number[] {
  const steps = keyStepsOfRun(opened).map(({ step }) => step)
  const endsOnSummary = steps.length > 0 && !isEmbedded && !opened.isRecording
  return distinctItems(endsOnSummary ? [...steps, opened.length] : steps)
}

/**
 * Returns the step that the → key visits next in All messages mode, or the current step if there is none. The final key
 * press goes to the very end of the run, where the summary appears. An embedded page has no summary, so it stops before
 * that. If it steps by key steps, it stops at the last key step.
 */
export function getNextStepForPlayback(opened: LoadedRun): number {
  const { recording, cursor, length, isRecording } = opened
  if (isEmbeddedWithKeySteps && !isRecording && cursor >= (keyStepsOfRun(opened).at(-1)?.step ?? length)) return cursor
  const next = recording.stopAfter(cursor)
  return next > cursor || isEmbedded || isRecording ? next : length
}

/**
 * Returns the earliest step that the ← and Home keys go back to. In Key steps mode this is the first key step, because
 * earlier steps only set up the scenario. If the cursor is already before that step, returns 0.
 */
export function getEarliestStepToRewindTo(opened: LoadedRun, mode: SteppingMode): number {
  const first = mode === 'keySteps' && !isEmbeddedWithAllMessages ? (keyStepsOfRun(opened)[0]?.step ?? 0) : 0
  return first <= opened.cursor ? first : 0
}
