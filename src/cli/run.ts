import { simulate } from '../engine/run/simulation.ts'
import type { ViolationTrackingOptions } from '../engine/run/violations.ts'
import { loadScenarioFromText } from '../library/loadScenario.ts'
import { warnOfSkippedActions } from '../library/skippedActionWarnings.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { warnOfUnreachedKeySteps } from './keyStepWarnings.ts'
import { printRunResult } from './output.ts'
import { CliProgressReporter, formatRunProgress, withNodeCreationProgress } from './progress.ts'
import { printRunWarnings } from './runWarnings.ts'

/** `run FILE`: runs a scenario to its end at full speed and prints its result. */
export async function runScenarioCommand(source: string, options: ViolationTrackingOptions): Promise<number> {
  const scenario = await loadScenarioFromText(source, { hasTimeLimit: true })
  const progress = new CliProgressReporter()
  const result = simulate(withNodeCreationProgress(getLoadedProtocol(scenario.lab), progress), scenario, {
    ...options,
    onProgress: ({ steps, now_us }) => progress.report(() => formatRunProgress(steps, now_us)),
    onSkippedActions(skipped) {
      progress.end()
      warnOfSkippedActions(skipped)
    },
  })
  progress.end()
  warnOfUnreachedKeySteps(scenario, result.steps)
  printRunWarnings(scenario, result)
  return printRunResult(result)
}
