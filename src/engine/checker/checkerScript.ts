import type { Address } from '../kernel/role.ts'
import type { ScenarioAction } from '../scenario/scenario.ts'
import { toCanonicalJson } from '../text/canonical.ts'
import { distinctItems } from '../text/collections.ts'

/** The scripted actions of one node, which performs them in order. */
interface ActionSequence {
  /**
   * The node that performs the actions. Undefined for an external event, such as a crash or a partition, and for an
   * action that may run in any order. A sequence without a node contains one action, or several copies of one action.
   */
  readonly node: Address | undefined
  readonly actions: readonly ScenarioAction[]
}

/** Actions that affect nodes or the network regardless of what the nodes are doing. */
export const ENVIRONMENT_ACTION_VERBS = ['crash', 'recover', 'partition', 'heal', 'advance']

/**
 * Groups equal actions into one sequence, because swapping equal actions changes nothing. An action that is in both
 * lists gets the longer of its two sequences.
 */
export function groupEqualActions(
  userActions: readonly ScenarioAction[],
  extraActions: readonly ScenarioAction[],
): ScenarioAction[][] {
  const keyOf = ({ at_step: _step, at_ms: _time, ...action }: ScenarioAction) => toCanonicalJson(action)
  const groups = Map.groupBy(userActions, keyOf)
  for (const [key, extra] of Map.groupBy(extraActions, keyOf))
    if (extra.length > (groups.get(key)?.length ?? 0)) groups.set(key, extra)
  return [...groups.values()]
}

/**
 * The actions that the model checker can try. Each action in the scenario's `actions` list runs once. Each action in
 * its `may` list can run any number of times.
 */
export class ModelCheckerActions {
  readonly parts: readonly ActionSequence[]
  readonly may: readonly ScenarioAction[]
  /** Every node that exists or that an action may create. */
  readonly addresses: readonly Address[]

  /**
   * @param unordered Further sequences of actions, which need not wait for a node.
   * @param existingNodes The nodes that exist at the start of the search.
   * @param nodesOf Returns the nodes that an action applies to.
   */
  constructor(
    planned: readonly ScenarioAction[],
    unordered: readonly (readonly ScenarioAction[])[],
    may: readonly ScenarioAction[],
    existingNodes: readonly Address[],
    nodesOf: (action: ScenarioAction) => readonly Address[],
  ) {
    const parts: { node: Address | undefined; actions: ScenarioAction[] }[] = []
    for (const action of planned) {
      const [node] = ENVIRONMENT_ACTION_VERBS.includes(action.do) ? [] : nodesOf(action)
      const part = node === undefined ? undefined : parts.find((part) => part.node === node)
      if (part === undefined) parts.push({ node, actions: [action] })
      else part.actions.push(action)
    }
    this.parts = [...parts, ...unordered.map((actions) => ({ node: undefined, actions }))]
    const addresses = distinctItems([...existingNodes, ...[...planned, ...may].flatMap(nodesOf)])
    this.addresses = addresses
    // An action for all nodes becomes a separate action for each node.
    this.may = may.flatMap((action) =>
      action.node === 'all' ? addresses.map((node) => ({ ...action, node })) : [action],
    )
  }
}
