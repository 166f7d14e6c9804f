import { StepStream } from '../../engine/record/stepStream.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../../narration/registry.ts'
import { createTraceStepFormatter, toPrintedTraceStep } from '../../narration/traceStep.ts'
import type { ProgressReporter } from './progressReporter.ts'

/** The number of steps between two progress reports. */
const STEPS_PER_BATCH = 500

/** Returns the output of `clusterscope trace` for a scenario, in chunks. */
export async function formatTraceAsJsonLines(
  protocol: AnyProtocol,
  scenario: Scenario,
  steps: number,
  progress: ProgressReporter,
): Promise<string[]> {
  const describeStep = createTraceStepFormatter(protocol, scenario, false)
  const stream = new StepStream(protocol, scenario)
  const chunks: string[] = []
  let lines: string[] = []
  const flushLines = () => {
    chunks.push(lines.map((line) => `${line}\n`).join(''))
    lines = []
  }
  for (let next = stream.next(); next !== undefined; next = stream.next()) {
    lines.push(JSON.stringify(toPrintedTraceStep(describeStep(next.step, next.sent), scenario)))
    if (lines.length < STEPS_PER_BATCH) continue
    flushLines()
    await progress.report(next.step.index / Math.max(steps, next.step.index))
  }
  lines.push(JSON.stringify(stream.result()))
  flushLines()
  return chunks
}
