import type { ModelCheckBounds } from '../../../engine/checker/modelCheckSpec.ts'
import { pseudocodeMutationsOf } from '../../../engine/scenario/codeMutations.ts'
import type { QuorumAction, QuorumScenario } from '../config.ts'
import { createQuorumSettings, type QuorumSettings } from '../settings.ts'
import { countVotes } from '../votes.ts'

/** The facts about a search that decide which reductions are sound. They are true at every step of the scenario. */
export interface QuorumScenarioTraits {
  readonly quorum: QuorumSettings
  /** All actions of the scenario, including the optional ones that the search may add (`may`). */
  readonly actions: readonly QuorumAction[]
  /** Whether clients talk only to a key's own replicas: there is no leader, no fallback node and no hint. */
  readonly isStrict: boolean
  /** Whether a replica's version of a key can only become newer. */
  readonly isMonotonic: boolean
  /** Whether a get sends the newest value to replicas, before or after it returns. */
  readonly hasRepair: boolean
  /** Whether a get returns its first response instead of the newest. */
  readonly takesFirstResponse: boolean
  readonly hasEqualVotes: boolean
  /** Whether versions are timestamps from clocks without skew. */
  readonly hasExactTimestamps: boolean
  readonly hasOneWriter: boolean
  /**
   * Whether each `refuse` action refuses only one write, and no other action targets the same replica. If so, a run in
   * which the refused write belongs to a finished operation is equivalent to a run without the action, for every safety
   * property.
   */
  readonly areRefusalsOptional: boolean
  /** Whether a message can be lost, for example in a network partition or in a crash of its receiver. */
  readonly canLoseMessages: boolean
  /** Whether the scenario has an action with one of these verbs. */
  hasAction(...verbs: readonly string[]): boolean
  /** Whether the search checks one of these properties. */
  checks(...properties: readonly string[]): boolean
}

export function findQuorumScenarioTraits(
  scenario: QuorumScenario,
  property: string | undefined,
  { losses, crashes }: ModelCheckBounds,
): QuorumScenarioTraits {
  const quorum = createQuorumSettings(scenario.config, pseudocodeMutationsOf(scenario))
  const { scheme, code, nodes, votes } = quorum
  const actions = [...scenario.actions, ...(scenario.may ?? [])]
  const verbs = new Set(actions.map((action) => action.do))
  const hasAction = (...wanted: readonly QuorumAction['do'][]): boolean => wanted.some((verb) => verbs.has(verb))
  const isOnlyActionOfNode = (action: QuorumAction): boolean =>
    actions.every((other) => other === action || other.node !== action.node)
  return {
    quorum,
    actions,
    isStrict: scheme !== 'leader' && quorum.standIn_us === undefined,
    isMonotonic: scheme === 'quorum' && code.has('write.if') && !hasAction('wipe'),
    hasRepair: quorum.read !== 'none' && code.has('get.repair'),
    takesFirstResponse: scheme === 'everyone' || code.formOf('get.return') === 'first',
    hasEqualVotes: new Set(nodes.map((name) => countVotes([name], votes))).size === 1,
    hasExactTimestamps: quorum.versions === 'timestamp' && !hasAction('clockSkew'),
    hasOneWriter: new Set(actions.filter((action) => action.do === 'put').map(({ client }) => client)).size <= 1,
    areRefusalsOptional:
      property !== 'ReplicasAgree' &&
      actions.every((action) => action.do !== 'refuse' || ((action.count ?? 1) === 1 && isOnlyActionOfNode(action))),
    canLoseMessages: losses + crashes > 0 || hasAction('crash', 'partition'),
    hasAction,
    // Without a named property, the search checks all safety properties.
    checks: (...names) => names.some((name) => (property === undefined ? name !== 'ReplicasAgree' : name === property)),
  }
}

/** Whether the results of gets can affect neither the property nor any later put or replica. */
export function areGetResultsUnused({ quorum, hasRepair, checks }: QuorumScenarioTraits): boolean {
  const isChecked = checks('SetsOverlap', 'FreshReads', 'Linearizable', 'NoInventedValues')
  return !isChecked && !hasRepair && quorum.versions === 'timestamp'
}
