import type { Sentence } from '../../engine/record/stepNote.ts'
import type { LoadedRun } from '../session/openRun.ts'
import type { ViewState } from '../view.ts'
import { applyViewTogglesOfKeyStep } from './keyStepDisplay.ts'
import { keyStepsOfRun } from './keySteps.ts'

/**
 * If the user has selected another view than the one that the key step is about, returns a sentence about that view.
 *
 * @param view the user's own view state, without the toggles of any key step.
 */
export function currentViewHeadline(opened: LoadedRun, view: ViewState): Sentence | undefined {
  const keyStep = keyStepsOfRun(opened).find(({ step }) => step === opened.cursor)
  if (keyStep === undefined || !opened.frame.revealsFuture) return undefined
  const { show = {} } = keyStep.definition
  return opened.protocol.story?.describeView?.(opened.frame, applyViewTogglesOfKeyStep(view, show).toggles, show)
}
