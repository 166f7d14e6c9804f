import type { Protocol } from '../run/protocol.ts'
import { ScenarioRun } from '../run/run.ts'
import { actionsBeforeStep, type Scenario } from '../scenario/scenario.ts'
import { DEFAULT_MODEL_CHECK_BOUNDS, type ModelCheckSpec } from './modelCheckSpec.ts'
import type { ModelCheckQuery } from './stateSpace.ts'

/** The model checker options that a user chooses. The protocol supplies all other settings. */
export type ModelCheckOptions = Pick<
  ModelCheckQuery<unknown, unknown, unknown, unknown>,
  'property' | 'bounds' | 'settles' | 'isPlain'
>

/**
 * Returns the default search settings, such as the extra actions that may happen at any time (`may`) and whether
 * operations run one at a time (`settles`). The protocol supplies these defaults. If the scenario has its own `may`
 * list, even an empty one, that list replaces the defaults.
 */
export function defaultModelCheckSettings<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  property: string | undefined,
): Pick<ModelCheckSpec<S, M, T>, 'may' | 'settles' | 'first' | 'move' | 'isFullyAsynchronous'> {
  const { may } = scenario
  const spec = protocol.checking?.modelCheckSpec?.(scenario, property, DEFAULT_MODEL_CHECK_BOUNDS) ?? {}
  return may === undefined ? spec : { may, ...(spec.isFullyAsynchronous && { isFullyAsynchronous: true }) }
}

/**
 * Creates the input for a model check that starts at `step` and searches for a violation of a property. The page and
 * the command line both use it.
 */
export function createModelCheckQuery<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  step: number,
  chosen: ModelCheckOptions,
): ModelCheckQuery<S, M, T, C> {
  const options = { ...chosen, bounds: { ...protocol.checking?.defaultBounds, ...chosen.bounds } }
  const {
    may,
    first,
    settles: settlesByDefault = false,
  } = defaultModelCheckSettings(protocol, scenario, options.property)
  // Faults can be injected only between transitions. So if messages may be lost, duplicated or overtaken by a
  // timeout, each delivery must be its own transition, and operations cannot run as a whole.
  const { losses = 0, duplicates = 0, timeouts = 0 } = options.bounds
  const settles = settlesByDefault && losses + duplicates + timeouts === 0
  const fullScenario = { ...scenario, ...(may && { may }) }
  const run = new ScenarioRun(
    protocol,
    first ? { ...fullScenario, actions: actionsBeforeStep(fullScenario, step) } : fullScenario,
  )
  run.toEnd(step)
  if (first === undefined) return { protocol, scenario: fullScenario, run, settles, ...options }
  // Finish the pending user actions first, because they could restart the timers.
  while (run.stepUserAction());
  const stop = { ...first, at_step: run.kernel.steps }
  const before = actionsBeforeStep(fullScenario, Math.min(step, stop.at_step))
  run.add(stop, before.length)
  while (run.stepUserAction() || run.kernel.step());
  return {
    protocol,
    scenario: { ...fullScenario, actions: [...before, stop] },
    run,
    settles,
    areTimersStopped: true,
    ...options,
  }
}
