import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import { withConfig, withReplicas } from './sizes.ts'

/**
 * Changes N reversibly. A smaller N removes replicas from gets and a larger N adds nodes, so applying each change to
 * the previous result would lose information. Instead, each change starts from the scenario before the first change,
 * unless the user has since edited the nodes, the placement or the actions.
 *
 * @returns A function that returns a scenario with a different N.
 */
export function replicaSlider(): (scenario: Scenario, n: number) => Scenario {
  let base: Scenario | undefined
  return (scenario, n) => {
    base = (base && continued(base, scenario)) ?? scenario
    return withReplicas(base, n)
  }
}

/** Returns `base` with the user's later edits applied, or undefined if `scenario` was not derived from `base`. */
function continued(base: Scenario, scenario: Scenario): Scenario | undefined {
  const begun = base.config as QuorumConfig
  const now = scenario.config as QuorumConfig
  const moved = withReplicas(base, now.n)
  const then = moved.config as QuorumConfig
  const isMoved =
    sameData(now.nodes, then.nodes) &&
    sameData(now.placement, then.placement) &&
    isMostOf(scenario.actions, moved.actions)
  if (!isMoved) return undefined
  // Restore W and R if a smaller N had lowered them, but keep values that the user chose.
  const w = now.w === then.w ? begun.w : now.w
  const r = now.r === then.r ? begun.r : now.r
  const config: QuorumConfig = { ...now, n: begun.n, nodes: begun.nodes, placement: begun.placement, w, r }
  const before = { ...scenario, config: begun, actions: base.actions }
  return sameData(config, begun) ? before : withConfig(before, config)
}

/**
 * Whether `actions` equals `all`, except for missing user actions on messages. An edit removes such actions if their
 * messages no longer exist (`edit` in store/byHand.ts).
 */
function isMostOf(actions: readonly ScenarioAction[], all: readonly ScenarioAction[]): boolean {
  let found = 0
  for (const action of all) {
    const next = actions[found]
    if (next !== undefined && sameData(deedOf(next), deedOf(action))) found++
    else if (action.message === undefined) return false
  }
  return found === actions.length
}

/**
 * Returns an action without its milestone. For a user action, also removes the step and message numbers, which change
 * between runs.
 */
function deedOf({
  mark: _mark,
  mark_id: _markId,
  at_event: _event,
  message_name: _name,
  ...action
}: ScenarioAction): object {
  if (action.at_step === undefined) return action
  const { at_step: _step, message: _message, ...deed } = action
  return deed
}

/** Whether two values are equal as JSON, ignoring the order of fields. */
function sameData(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b
  const [fields, others] = [Object.entries(a), Object.entries(b)]
  return (
    fields.length === others.length &&
    fields.every(([name, value]) => Object.hasOwn(b, name) && sameData(value, b[name as keyof typeof b]))
  )
}
