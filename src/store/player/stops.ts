import { isEmbedded } from '../embedded.ts'
import type { LoadedRun } from '../session/openRun.ts'
import { keyStepsOfRun } from './keySteps.ts'

/** The stepping mode: "All messages" or "Key steps". */
export type SteppingMode = 'events' | 'beats'

/** The steps that → visits in Key steps mode: the key steps, then the end of the run. Empty without key steps. */
export function playbackStopsInKeyStepMode(opened: LoadedRun): number[] {
  const steps = keyStepsOfRun(opened).map(({ step }) => step)
  const endsOnSummary = steps.length > 0 && !isEmbedded && !opened.isRecording
  return [...new Set(endsOnSummary ? [...steps, opened.length] : steps)]
}

/** The step that → visits next in All messages mode, or the cursor if there is none. An embed has no summary to go to. */
export function nextPlaybackStop({ recording, cursor, length, isRecording }: LoadedRun): number {
  const next = recording.stopAfter(cursor)
  return next > cursor || isEmbedded || isRecording ? next : length
}

/** The step at which ← and Home stop. In Key steps mode they do not enter the setup before the first key step. */
export function firstPlaybackStop(opened: LoadedRun, mode: SteppingMode): number {
  const first = mode === 'beats' && !isEmbedded ? (keyStepsOfRun(opened)[0]?.step ?? 0) : 0
  return first <= opened.cursor ? first : 0
}
