import type { Action, Scenario } from '../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import { placementOf } from '../../protocols/quorum/placement.ts'

/** The largest N that a slider offers, unless the scenario has more nodes. The W by R table is complete up to it. */
export const MAX_SLIDER_N = 12

/** The sizes 1 to n, or `maxCount` of them with the chosen one in the middle. */
export function sizesAround(chosen: number, n: number, maxCount: number): number[] {
  const count = Math.min(n, maxCount)
  const first = Math.max(1, Math.min(chosen - Math.floor(maxCount / 2), n - count + 1))
  return Array.from({ length: count }, (_, i) => first + i)
}

/** The sizes that an edit sets, such as "W and R". Undo names the edit by them. */
export const formatSizeNames = (change: object): string =>
  Object.keys(change)
    .map((name) => name.toUpperCase())
    .join(' and ')

/** A scenario with other quorums, or with a leader that waits for others. */
export function withQuorums(
  scenario: Scenario,
  quorums: { readonly w?: number; readonly r?: number; readonly ackAfter?: number },
): Scenario {
  return withConfig(scenario, quorums)
}

/** A scenario with another configuration, without the marks that may not be true of it. */
export function withConfig(scenario: Scenario, change: Partial<QuorumConfig>): Scenario {
  const old = scenario.config as QuorumConfig
  const config: QuorumConfig = { ...old, ...change }
  const isTrue = (action: Action) => staysTrue(action, config, config.scheme !== old.scheme)
  return { ...scenario, config, actions: scenario.actions.map((one) => (isTrue(one) ? one : unmarked(one))) }
}

/**
 * Whether the mark of an action is still true with other quorums or policies: what somebody does is done again, but what
 * comes of a refused write may be another write set, and a get may ask others than it names.
 */
function staysTrue({ do: verb, from }: Action, { r }: QuorumConfig, hasOtherScheme: boolean): boolean {
  if (verb === 'put') return true
  if (hasOtherScheme || verb === 'refuse') return false
  return verb !== 'get' || from === undefined || (from as readonly string[]).length >= r
}

function unmarked(marked: Action): Action {
  const { mark: _mark, mark_id: _markId, ...action } = marked
  return action as Action
}

/**
 * A scenario with another N. W and R stay within it; nodes are added where there are too few; each named
 * placement keeps its first replicas, or goes on with the next nodes.
 */
export function withReplicas(scenario: Scenario, n: number): Scenario {
  const old = scenario.config as QuorumConfig
  const clients = new Set(scenario.actions.flatMap(({ client }) => (typeof client === 'string' ? [client] : [])))
  const nodes = withEnough(old.nodes, n, clients)
  const placement = Object.fromEntries(
    Object.entries(old.placement).map(([key, replicas]) => {
      const others = nodes.filter((name) => !replicas.includes(name))
      return [key, [...replicas, ...others].slice(0, n)]
    }),
  )
  const config: QuorumConfig = {
    ...old,
    nodes,
    n,
    w: Math.min(old.w, n),
    r: Math.min(old.r, n),
    placement,
  }
  const replicasOf = placementOf(config)
  const actions = scenario.actions.map((action) => withinPlacement(action, replicasOf))
  return { ...scenario, config, actions }
}

/** At least `count` nodes: N1, N2 and so on, as far as the names are free. */
function withEnough(nodes: readonly string[], count: number, taken: ReadonlySet<string>): string[] {
  const names = [...nodes]
  for (let i = 1; names.length < count; i++) {
    const name = `N${i}`
    if (!names.includes(name) && !taken.has(name)) names.push(name)
  }
  return names
}

/** A get that asks only replicas that its key still has. Its mark may speak of those that it asked. */
function withinPlacement(action: Action, replicasOf: (key: string) => readonly string[]): Action {
  if (action.do !== 'get' || action.from === undefined) return action
  const from = action.from as readonly string[]
  const replicas = replicasOf(action.key as string)
  const kept = from.filter((name) => replicas.includes(name))
  if (kept.length === from.length) return action
  const { from: _from, mark: _mark, mark_id: _markId, ...rest } = action
  return kept.length === 0 ? rest : { ...rest, from: kept }
}
