import { withEventNames } from '../../engine/run/realignActions.ts'
import { traceScenario } from '../../engine/run/runTrace.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../../protocols/registry.ts'

/**
 * Returns the actions of a built-in scenario. Actions with `at_step` get their event names from the original run, not
 * from an edited run.
 */
export function scriptedActionsOf(protocol: AnyProtocol, original: Scenario | undefined): readonly ScenarioAction[] {
  if (original === undefined) return []
  const last = Math.max(-1, ...original.actions.map(({ at_step = -1 }) => at_step))
  if (last < 0) return original.actions
  const run = traceScenario(protocol, original, last + 1)
  return original.actions.map((action) => (action.at_step === undefined ? action : withEventNames(action, run)))
}

/** Whether two actions are of the same kind and apply to the same message, or both to no message. */
export const isEquivalentAction = (a: ScenarioAction, b: ScenarioAction): boolean =>
  a.do === b.do && a.message_name === b.message_name && (a.at_step === undefined) === (b.at_step === undefined)

/**
 * Restores the scripted actions that earlier edits removed because their messages did not exist. As a result, a run
 * depends only on the chosen parameters and not on the order of the edits.
 */
export function restoreScriptedActions(scenario: Scenario, script: readonly ScenarioAction[]): Scenario {
  const isScripted = (action: ScenarioAction) => script.some((item) => isEquivalentAction(item, action))
  const userActions = scenario.actions.filter((action) => action.at_step !== undefined && !isScripted(action))
  // Do not restore actions that come after a user action, because a branch does not inherit its parent's later actions.
  const precedesUserActions = ({ at_step = 0 }: ScenarioAction) =>
    userActions.every((action) => (action.at_step ?? 0) > at_step)
  const actions = [...scenario.actions]
  let next = 0
  for (const one of script) {
    const found = actions.findIndex((action, i) => i >= next && isEquivalentAction(action, one))
    if (found >= 0) next = found + 1
    else if (one.message !== undefined && precedesUserActions(one)) actions.splice(next++, 0, one)
  }
  return { ...scenario, actions }
}
