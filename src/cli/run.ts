import { simulate } from '../engine/run/simulation.ts'
import type { ViolationOptions } from '../engine/run/violations.ts'
import { getLoadedProtocol } from '../protocols/registry.ts'
import { scenarioFrom } from './input.ts'
import { warnOfUnresolvedKeySteps } from './keyStepWarnings.ts'
import { finish } from './output.ts'
import { Progress, stepsDone, withSetupProgress } from './progress.ts'
import { warnOfSkippedActions } from './skippedActionWarnings.ts'

/** `run FILE`: runs a scenario to its end at full speed and prints its result. */
export async function run(source: string, options: ViolationOptions): Promise<number> {
  const scenario = await scenarioFrom(source, { hasTimeLimit: true })
  const progress = new Progress()
  const result = simulate(withSetupProgress(getLoadedProtocol(scenario.lab), progress), scenario, {
    ...options,
    onProgress: ({ steps, now_us }) => progress.report(() => stepsDone(steps, now_us)),
    onSkippedActions(skipped) {
      progress.end()
      warnOfSkippedActions(skipped)
    },
  })
  progress.end()
  warnOfUnresolvedKeySteps(scenario, result.steps)
  return finish(result)
}
