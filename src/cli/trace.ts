import { StepStream } from '../engine/record/stepStream.ts'
import type { ViolationTrackingOptions } from '../engine/run/violations.ts'
import { loadScenarioFromText } from '../library/loadScenario.ts'
import { warnOfSkippedActions } from '../library/skippedActionWarnings.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { createTraceStepFormatter, toPrintedTraceStep } from '../narration/traceStep.ts'
import { warnOfUnreachedKeySteps } from './keyStepWarnings.ts'
import { JsonLineWriter, printRunResult } from './output.ts'
import { CliProgressReporter, formatRunProgress, withNodeCreationProgress } from './progress.ts'
import { printRunWarnings } from './runWarnings.ts'

/**
 * `trace FILE`: prints one line per step while the scenario runs, and then the result that `run` prints. Ctrl+C stops
 * the output after a complete line.
 */
export async function runTraceCommand(
  source: string,
  isFull: boolean,
  options: ViolationTrackingOptions,
): Promise<number> {
  const scenario = await loadScenarioFromText(source, { hasTimeLimit: true })
  const protocol = getLoadedProtocol(scenario.lab)
  const toTraceStep = createTraceStepFormatter(protocol, scenario, isFull)
  const progress = new CliProgressReporter()
  const stream = new StepStream(withNodeCreationProgress(protocol, progress), scenario, options)
  progress.end()
  const lines = new JsonLineWriter()
  let isInterrupted = false
  const interrupt = () => {
    isInterrupted = true
  }
  process.once('SIGINT', interrupt)
  for (let next = stream.next(); next !== undefined; next = stream.next()) {
    const { step, sent } = next
    if (!lines.add(toPrintedTraceStep(toTraceStep(step, sent), scenario))) continue
    await lines.flush()
    if (isInterrupted) break
    // On a terminal, the trace lines already show the progress.
    if (!process.stdout.isTTY) progress.report(() => formatRunProgress(step.index, step.time_us))
  }
  await lines.flush()
  progress.end()
  process.off('SIGINT', interrupt)
  if (!isInterrupted) {
    const result = stream.result()
    progress.end()
    warnOfSkippedActions(stream.skippedActions())
    warnOfUnreachedKeySteps(scenario, result.steps)
    printRunWarnings(scenario, result)
    return printRunResult(result)
  }
  // Raise the signal again, so that the parent process can see why this process ended.
  process.kill(process.pid, 'SIGINT')
  return EXIT_INTERRUPTED
}

/** The exit status that shells report for a process ended by Ctrl+C (128 + SIGINT). */
const EXIT_INTERRUPTED = 130
