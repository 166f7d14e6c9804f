import { isMessageAction } from '../../../engine/run/commonActions.ts'
import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import type { QuorumAction, QuorumScenario } from '../../../protocols/quorum/config.ts'
import { withoutTimelineLabel, withQuorumConfig, withReplicaCount } from '../../../protocols/quorum/scenarioEdits.ts'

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
  const current = scenario.config
  const expected = withReplicaCount(base, current.n)
  const isDerivedFromBase =
    sameData(current.nodes, expected.config.nodes) &&
    sameData(current.placement, expected.config.placement) &&
    matchesIgnoringMessageActions(scenario.actions, expected.actions)
  if (!isDerivedFromBase) return undefined
  // Restore W and R if a smaller N had lowered them, but keep values that the user chose.
  const restore = (size: 'w' | 'r') => (current[size] === expected.config[size] ? base.config : current)[size]
  const { n, nodes, placement } = base.config
  const config = { ...current, n, nodes, placement, w: restore('w'), r: restore('r') }
  const before = { ...scenario, config: base.config, actions: base.actions }
  return sameData(config, base.config) ? before : withQuorumConfig(before, config)
}

/**
 * Whether the two lists of actions are equal, except that `actions` may lack actions that target one message, such as
 * "drop this message". Editing a scenario removes those actions if their message no longer exists (see `edit` in
 * store/session/userEdits.ts).
 */
function matchesIgnoringMessageActions(actions: readonly QuorumAction[], all: readonly QuorumAction[]): boolean {
  let found = 0
  for (const action of all) {
    const next = actions[found]
    if (next !== undefined && sameData(comparableAction(next), comparableAction(action))) found++
    else if (!isMessageAction(action)) return false
  }
  return found === actions.length
}

/**
 * Returns an action without the fields that a comparison should ignore: its timeline label and, for a user's action,
 * the step and message numbers. These numbers change from run to run.
 */
function comparableAction(action: QuorumAction): object {
  const {
    at_event: _event,
    message_name: _name,
    ...rest
  }: QuorumAction & { message_name?: string } = withoutTimelineLabel(action)
  return rest.at_step === undefined ? rest : { ...rest, at_step: undefined, message: undefined }
}

/** Whether two values are equal as JSON, ignoring the order of fields. */
const sameData = (a: unknown, b: unknown): boolean => toCanonicalJson(a) === toCanonicalJson(b)
