import { unreachedKeyStepWarnings } from '../engine/record/keySteps.ts'
import { unknownCheckPathWarnings } from '../engine/record/misspelledPaths.ts'
import { Recorder } from '../engine/record/recorder.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../narration/registry.ts'

/**
 * In a run with more steps than this, the key steps are not checked. The check must record every step, which is much
 * slower than only running the scenario.
 */
const MAX_CHECKED_STEPS = 20_000

/** Reports on standard error each key step that does not occur in a run of `steps` steps, or has a misspelled check. */
export function warnOfUnreachedKeySteps(scenario: Scenario, steps: number): void {
  if (scenario.beats === undefined) return
  if (scenario.changed_at_step !== undefined) {
    console.error(
      `changed_at_step: the page hides the text of the key steps from step ${scenario.changed_at_step} onward. If that text describes this run, delete the field.`,
    )
    return
  }
  if (steps > MAX_CHECKED_STEPS) {
    console.error(`beats: the key steps were not checked, because the run has more than ${MAX_CHECKED_STEPS} steps.`)
    return
  }
  const protocol = getLoadedProtocol(scenario.lab)
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  for (const warning of unreachedKeyStepWarnings(recorder.recording, scenario.beats)) console.error(warning)
  for (const warning of unknownCheckPathWarnings(protocol, scenario, recorder.recording)) console.error(warning)
}
