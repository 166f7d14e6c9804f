import { propertySuiteOf } from '../run/protocol.ts'
import { buildRunResult, type SimulationResult } from '../run/result.ts'
import { TraceHash } from '../run/traceHash.ts'
import { isViolation, listViolations, shouldTrackViolations, type ViolationTrackingOptions } from '../run/violations.ts'
import type { Recorder } from './recorder.ts'

/** Returns the result of a recorded run. It equals the result of `simulate` for the same scenario. */
export function resultOfRecorder<S, M, T, C>(
  { protocol, scenario, run, recording }: Recorder<S, M, T, C>,
  options: ViolationTrackingOptions = {},
): SimulationResult {
  const { initialVerdicts, steps } = recording
  const hash = new TraceHash()
  for (const step of steps) hash.add(step.time_us, step)
  const findViolations = () =>
    listViolations(propertySuiteOf(protocol, scenario).properties, (_, i) =>
      isViolation(initialVerdicts[i]) ? 0 : steps.find(({ verdicts }) => isViolation(verdicts[i]))?.index,
    )
  return buildRunResult(protocol, scenario, run, hash.end(run.kernel), () =>
    shouldTrackViolations(options, recording.frame(0).addresses.length) ? findViolations() : null,
  )
}
