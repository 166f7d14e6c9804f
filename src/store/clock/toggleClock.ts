import { sentenceToText } from '../../engine/record/stepNote.ts'
import type { BuilderRules } from '../../scene/builder/builderRules.ts'
import { builtRunOf } from '../session/builtRunOf.ts'
import type { LoadedRun } from '../session/openRun.ts'
import { getRunOfMainSession } from '../session/session.ts'
import { prefersSteps, startClockAt } from './clock.ts'
import { useClock } from './clockState.ts'

/** Returns the next step that has another sentence. */
function findNextActivity(rules: BuilderRules, opened: LoadedRun): number {
  const { scenario, recording } = builtRunOf(opened)
  const describe = (step: number) => sentenceToText(rules.describeActivity(recording.frame(step), scenario))
  const shown = describe(opened.cursor)
  let step = opened.cursor
  do step = recording.stopAfter(step) > step ? recording.stopAfter(step) : recording.length
  while (step < recording.length && describe(step) === shown)
  return step
}

/** Pauses or continues. A settled system runs again. With reduced motion, only the user moves the clock. */
export function toggleClock(): void {
  const [{ rules, isPaused }, opened] = [useClock.getState(), getRunOfMainSession()]
  if (rules === undefined || opened === undefined) return
  if (opened.cursor === opened.length && !opened.isRecording) startClockAt(0)
  else if (prefersSteps()) startClockAt(findNextActivity(rules, opened))
  else useClock.setState({ isPaused: !isPaused })
}
