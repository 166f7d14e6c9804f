import { distinctItems } from '../../engine/text/collections.ts'
import { mapRecordValues } from '../collections.ts'
import { isQuorumRequestAction, type QuorumAction, type QuorumConfig, type QuorumScenario } from './config.ts'
import { createReplicaPlacement } from './placement.ts'
import { type QuorumLevel, totalReplicaVotes } from './votes.ts'

/**
 * Returns the scenario with a changed configuration. An action may have a label for the timeline (`mark`). Labels that
 * may no longer be true are removed.
 */
export function withQuorumConfig(scenario: QuorumScenario, change: Partial<QuorumConfig>): QuorumScenario {
  const old = scenario.config
  const config: QuorumConfig = { ...old, ...change }
  const actions = scenario.actions.map((action) => {
    const isValid = isMarkStillValid(action, config, config.scheme !== old.scheme)
    return withPossibleLevel(isValid ? action : withoutTimelineLabel(action), config)
  })
  return { ...scenario, config, actions }
}

/**
 * Whether an action's label on the timeline (`mark`) is still true after the quorum sizes or policies have changed. The
 * label of a `refuse` action may name the old write quorum, so it is always removed. The label of a get names the
 * replicas in `from`, so it is wrong if R is now larger than that list.
 */
function isMarkStillValid(action: QuorumAction, { r }: QuorumConfig, hasOtherScheme: boolean): boolean {
  if (action.do === 'put') return true
  if (hasOtherScheme || action.do === 'refuse') return false
  return action.do !== 'get' || action.from === undefined || action.from.length >= r
}

/**
 * A put or get can set its own quorum size. Caps that size at the total number of votes. With leader-based replication,
 * which has no quorums, removes the size from the action.
 */
function withPossibleLevel(action: QuorumAction, config: QuorumConfig): QuorumAction {
  const cap = (level: QuorumLevel) => (typeof level === 'number' ? Math.min(level, totalReplicaVotes(config)) : level)
  if (action.do === 'put' && action.w !== undefined) {
    const { w, ...rest } = action
    return config.scheme === 'leader' ? rest : { ...action, w: cap(w) }
  }
  if (action.do === 'get' && action.r !== undefined) {
    const { r, ...rest } = action
    return config.scheme === 'leader' ? rest : { ...action, r: cap(r) }
  }
  return action
}

export function withoutTimelineLabel({ mark: _mark, mark_id: _markId, ...action }: QuorumAction): QuorumAction {
  return action
}

/**
 * Returns the scenario with a different N. W and R are limited to N, and nodes are added if there are too few. If the
 * scenario lists the replicas of a key, that list is shortened or extended to N nodes.
 */
export function withReplicaCount(scenario: QuorumScenario, n: number): QuorumScenario {
  const old = scenario.config
  const clients = scenario.actions.filter(isQuorumRequestAction).map(({ client }) => client)
  const nodes = withMinimumNodeCount(old.nodes, n, clients)
  const placement = mapRecordValues(old.placement, (replicas) => distinctItems([...replicas, ...nodes]).slice(0, n))
  const config: QuorumConfig = { ...old, nodes, n, w: Math.min(old.w, n), r: Math.min(old.r, n), placement }
  const replicasOf = createReplicaPlacement(config)
  const actions = scenario.actions.map((action) => withPossibleLevel(withinPlacement(action, replicasOf), config))
  return { ...scenario, config, actions }
}

/** Adds nodes with unused names (N1, N2 and so on) until there are at least `count`. */
function withMinimumNodeCount(nodes: readonly string[], count: number, taken: readonly unknown[]): string[] {
  const names = [...nodes]
  for (let i = 1; names.length < count; i++) {
    const name = `N${i}`
    if (!names.includes(name) && !taken.includes(name)) names.push(name)
  }
  return names
}

/**
 * Removes from a get's `from` list the nodes that no longer store its key. If the list changes, also removes the
 * action's timeline label, which may name those nodes.
 */
function withinPlacement(action: QuorumAction, replicasOf: (key: string) => readonly string[]): QuorumAction {
  if (action.do !== 'get' || action.from === undefined) return action
  const { from, ...rest } = action
  const replicas = replicasOf(action.key)
  const kept = from.filter((name) => replicas.includes(name))
  if (kept.length === from.length) return action
  return withoutTimelineLabel(kept.length === 0 ? rest : { ...rest, from: kept })
}
