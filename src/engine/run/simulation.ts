import { noopObserver } from '../kernel/observer.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Protocol } from './protocol.ts'
import { buildRunResult, type SimulationResult } from './result.ts'
import { ScenarioRun } from './run.ts'
import type { SkippedAction } from './skippedActions.ts'
import { TraceHash } from './traceHash.ts'
import type { ViolationTrackingOptions } from './violations.ts'
import { createViolationTracker } from './violationTracker.ts'

export interface SimulationOptions extends ViolationTrackingOptions {
  readonly onProgress?: (world: { readonly steps: number; readonly now_us: Microseconds }) => void
  /** Called once, when the run has ended. */
  readonly onSkippedActions?: (skipped: readonly SkippedAction[]) => void
}

/** `onProgress` is called each time that this many steps have run, which is every few milliseconds. */
const PROGRESS_INTERVAL_STEPS = 4096

/** Runs a scenario to its end without recording it, and returns its result. */
export function simulate<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  options: SimulationOptions = {},
): SimulationResult {
  const run = new ScenarioRun(protocol, scenario)
  const { kernel } = run
  const hash = new TraceHash()
  const tracker = createViolationTracker(protocol, scenario, run, options)
  kernel.attach(
    tracker.observe({
      ...noopObserver<S>(),
      ...(tracker.handle && { handle: tracker.handle }),
      stepBegins: (event) => hash.add(kernel.now_us, event),
    }),
  )
  while (!run.toEnd(kernel.steps + PROGRESS_INTERVAL_STEPS)) options.onProgress?.(kernel)
  options.onSkippedActions?.(run.skippedActions(true))
  return buildRunResult(protocol, scenario, run, hash.end(kernel), tracker.violations)
}
