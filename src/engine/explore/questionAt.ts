import type { Protocol } from '../run/protocol.ts'
import { Run } from '../run/run.ts'
import { actionsUpTo, type Scenario } from '../scenario/scenario.ts'
import { BOUNDS, type Exploring } from './exploring.ts'
import type { Question } from './space.ts'

/** The model checker options that a user chooses. The protocol supplies all other settings. */
export type Asked = Pick<Question<unknown, unknown, unknown, unknown>, 'property' | 'bounds' | 'settles'>

/**
 * Returns the unscripted actions that may happen, and whether operations run one at a time. If the scenario has a `may`
 * field, even an empty one, that field replaces the protocol's defaults.
 */
export function usualIn<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  property: string | undefined,
): Pick<Exploring<S, M, T>, 'may' | 'settles' | 'first' | 'move'> {
  const { may } = scenario
  return may === undefined ? (protocol.modelCheckSpec?.(scenario, property, BOUNDS) ?? {}) : { may }
}

/**
 * Creates the query whether a run can violate a property, starting from `step`. The page and the command line both use
 * it.
 */
export function questionAt<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  step: number,
  asked: Asked,
): Question<S, M, T, C> {
  const { may, first, settles: settlesUsually = false } = usualIn(protocol, scenario, asked.property)
  // If messages may be lost or duplicated, each message must be a separate transition.
  const { losses = 0, duplicates = 0 } = asked.bounds ?? {}
  const settles = settlesUsually && losses + duplicates === 0
  const whole = { ...scenario, ...(may && { may }) }
  const run = new Run(protocol, first ? { ...whole, actions: actionsUpTo(whole, step) } : whole)
  run.toEnd(step)
  if (first === undefined) return { protocol, scenario: whole, run, settles, ...asked }
  // Finish the pending user actions first, because they could restart the timers.
  while (run.stepUserAction());
  const stop = { ...first, at_step: run.kernel.steps }
  const before = actionsUpTo(whole, Math.min(step, stop.at_step))
  run.add(stop, before.length)
  while (run.stepUserAction() || run.kernel.step());
  return {
    protocol,
    scenario: { ...whole, actions: [...before, stop] },
    run,
    settles,
    areTimersStopped: true,
    ...asked,
  }
}
