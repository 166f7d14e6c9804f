import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { QuorumConfig } from './config.ts'
import type { ClientState, Name, QuorumState, ReplicaState } from './messages.ts'

/**
 * Returns the initial nodes: first the clients that put, then the replicas, then the other clients. Clients are ordered
 * by their first action. A client that appears only in a manual action is created when that action runs.
 */
export function population(config: QuorumConfig, actions: readonly ScenarioAction[]): [Name, QuorumState][] {
  const { writers, others } = clientsOf(actions)
  return [
    ...writers.map((name): [Name, QuorumState] => [name, newClient()]),
    ...config.nodes.map((name): [Name, QuorumState] => [name, newReplica()]),
    ...others.map((name): [Name, QuorumState] => [name, newClient()]),
  ]
}

export function newClient(): ClientState {
  return { role: 'client', skew_us: 0, puts: 0, contexts: {}, terms: {}, operations: [], returned: [] }
}

function newReplica(): ReplicaState {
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

/** Returns the clients that appear in planned (not manual) actions. */
export function clientsOf(actions: readonly ScenarioAction[]): { writers: Name[]; others: Name[] } {
  const planned = actions.filter((action) => action.at_step === undefined)
  const named = new Set(planned.flatMap(clientOfAction))
  const putting = new Set(planned.flatMap((action) => (action.do === 'put' ? clientOfAction(action) : [])))
  return {
    writers: [...named].filter((name) => putting.has(name)),
    others: [...named].filter((name) => !putting.has(name)),
  }
}

/**
 * Returns the client that an action names, as a list of zero or one names. The action creates that client if it does
 * not exist yet.
 */
export function clientOfAction(action: ScenarioAction): Name[] {
  if (action.do === 'put' || action.do === 'get') return [action.client as Name]
  return action.do === 'clockSkew' ? [action.node as Name] : []
}
