import type { QuorumAction, QuorumConfig } from './config.ts'
import type { QuorumClientState, QuorumNodeName, QuorumNodeState, QuorumReplicaState } from './messages.ts'

/**
 * Returns the initial nodes: first the clients that put, then the replicas, then the other clients. Clients are ordered
 * by their first action. A client that appears only in user actions (those with `at_step`) is created later, when its
 * first action runs.
 */
export function createInitialQuorumNodes(
  config: QuorumConfig,
  actions: readonly QuorumAction[],
): [QuorumNodeName, QuorumNodeState][] {
  const { writers, others } = getClientsNamedInScenarioActions(actions)
  return [...writers, ...config.nodes, ...others].map((name) => [
    name,
    config.nodes.includes(name) ? newReplica() : createQuorumClientState(),
  ])
}

export function createQuorumClientState(): QuorumClientState {
  return { role: 'client', skew_us: 0, puts: 0, contexts: {}, terms: {}, operations: [], returned: [] }
}

function newReplica(): QuorumReplicaState {
  return {
    role: 'replica',
    copies: {},
    refusing: 0,
    hints: [],
    handoffTimer: null,
    comparisons: [],
    rounds: 0,
    orders: {},
  }
}

/**
 * Returns the clients that the scenario's actions name, split into those that put and the others. Actions that the user
 * added during the run (those with `at_step`) are ignored.
 */
function getClientsNamedInScenarioActions(actions: readonly QuorumAction[]): {
  writers: QuorumNodeName[]
  others: QuorumNodeName[]
} {
  const planned = actions.filter((action) => action.at_step === undefined)
  const named = new Set(planned.flatMap(clientNamesInAction))
  const putting = new Set(planned.flatMap((action) => (action.do === 'put' ? clientNamesInAction(action) : [])))
  return {
    writers: [...named].filter((name) => putting.has(name)),
    others: [...named].filter((name) => !putting.has(name)),
  }
}

/**
 * Returns the client that an action names, as a list of zero or one names. The action creates that client if it does
 * not exist yet.
 */
export function clientNamesInAction(action: QuorumAction): QuorumNodeName[] {
  if (action.do === 'put' || action.do === 'get') return [action.client]
  return action.do === 'clockSkew' ? [action.node] : []
}
