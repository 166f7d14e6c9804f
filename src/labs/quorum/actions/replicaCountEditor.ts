import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { QuorumScenario } from '../typedRun.ts'
import { withQuorumConfig, withReplicaCount } from './scenarioEdits.ts'

/**
 * Creates a function that changes N in a scenario without losing information. For example, going from N = 5 to 3 and
 * back to 5 restores the original scenario.
 *
 * Lowering N removes replicas from the scenario's reads, so the function applies every change to the original scenario.
 * If the user edits the nodes, the placement or the actions, the edited scenario becomes the new original.
 */
export function createReplicaCountEditor(): (scenario: QuorumScenario, n: number) => QuorumScenario {
  let base: QuorumScenario | undefined
  return (scenario, n) => {
    base = (base && updateBase(base, scenario)) ?? scenario
    return withReplicaCount(base, n)
  }
}

/** Returns `base` with the user's later edits applied, or undefined if `scenario` was not derived from `base`. */
function updateBase(base: QuorumScenario, scenario: QuorumScenario): QuorumScenario | undefined {
  const baseConfig = base.config
  const currentConfig = scenario.config
  const moved = withReplicaCount(base, currentConfig.n)
  const expectedConfig = moved.config
  const isDerivedFromBase =
    sameData(currentConfig.nodes, expectedConfig.nodes) &&
    sameData(currentConfig.placement, expectedConfig.placement) &&
    matchesIgnoringMessageActions(scenario.actions, moved.actions)
  if (!isDerivedFromBase) return undefined
  // Restore W and R if a smaller N had lowered them, but keep values that the user chose.
  const w = currentConfig.w === expectedConfig.w ? baseConfig.w : currentConfig.w
  const r = currentConfig.r === expectedConfig.r ? baseConfig.r : currentConfig.r
  const config: QuorumConfig = {
    ...currentConfig,
    n: baseConfig.n,
    nodes: baseConfig.nodes,
    placement: baseConfig.placement,
    w,
    r,
  }
  const before = { ...scenario, config: baseConfig, actions: base.actions }
  return sameData(config, baseConfig) ? before : withQuorumConfig(before, config)
}

/**
 * Whether `actions` equals `all`, except that actions on a single message, such as dropping it, may be missing. An edit
 * removes such an action if its message no longer exists (`edit` in store/session/userEdits.ts).
 */
function matchesIgnoringMessageActions(actions: readonly ScenarioAction[], all: readonly ScenarioAction[]): boolean {
  let found = 0
  for (const action of all) {
    const next = actions[found]
    if (next !== undefined && sameData(comparableAction(next), comparableAction(action))) found++
    else if (action.message === undefined) return false
  }
  return found === actions.length
}

/**
 * Returns an action without the fields that a comparison should ignore: its timeline label and, for a user's action,
 * the step and message numbers. These numbers change from run to run.
 */
function comparableAction({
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
