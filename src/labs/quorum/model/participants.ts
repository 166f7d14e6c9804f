import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { distinctItems, withoutItems } from '../../../engine/text/collections.ts'
import type { QuorumAction, QuorumConfig } from '../../../protocols/quorum/config.ts'
import { isQuorumRequestAction } from '../../../protocols/quorum/config.ts'
import type { QuorumNodeName, QuorumReplicaState } from '../../../protocols/quorum/messages.ts'
import { createReplicaPlacement } from '../../../protocols/quorum/placement.ts'

import type { QuorumParticipants } from '../layout/replicaRow.ts'
import { displayedOperationsAt } from './displayedOperations.ts'
import { getLabeledPartitionSides } from './partitionSides.ts'
import { quorumClientsOf, quorumOperationsOf, quorumOperationsOnKey } from './typedFrame.ts'

const MAX_CLIENTS_PER_ROW = 4

/**
 * Returns the nodes to show for a key, and their order. Only `asked` differs between steps, unless the user
 * partitions the network.
 *
 * @param required Nodes that must be drawn even if they do not store the key, such as the selected node.
 */
export function quorumParticipantsOf(
  frame: Frame,
  config: QuorumConfig,
  actions: readonly QuorumAction[],
  key: string | undefined,
  required: readonly (Address | undefined)[] = [],
): QuorumParticipants {
  const replicas = key === undefined ? config.nodes : replicasAt(frame, config, key)
  const clients = quorumClientsOf(frame, config.nodes)
  const [writers, readers] = [findClientsThatRun('put', frame, actions), findClientsThatRun('get', frame, actions)]
  const writing = clients.filter((name) => writers.has(name))
  const reading = clients.filter((name) => readers.has(name) || !writers.has(name))
  const others = withoutItems(config.nodes, replicas)
  const showsOthers =
    others.some((name) => required.includes(name)) || involvesOtherNodes(frame, config, actions, others)
  const isNamed = key !== undefined && config.placement[key] !== undefined
  const order = isNamed ? [...replicas, ...others] : config.nodes
  // If two clients write the key, only the timestamps explain which value survives.
  const rivals = new Set(actions.flatMap((action) => (action.do === 'put' && action.key === key ? action.client : [])))
  const hasVersions =
    (config.scheme === 'quorum' && rivals.size > 1 && !plannedPartition(actions)) ||
    config.versions === 'vectorClock' ||
    actions.some((action) => action.do === 'clockSkew')
  return {
    replicas,
    hasVersions,
    // Only unweighted quorums compare W + R with N.
    hasOverlapNote: config.scheme === 'quorum' && config.votes === undefined,
    isConcurrent: actions.some((action) => isQuorumRequestAction(action) && action.at_ms !== undefined),
    order: showsOthers ? order : order.filter((name) => replicas.includes(name)),
    asked: findAskedReplicas(frame, actions, order),
    writers: mostRecent(frame, writing),
    readers: mostRecent(frame, reading),
    hasNotes: config.scheme !== 'quorum' || config.votes !== undefined || config.hintedHandoff,
    sides: getLabeledPartitionSides({
      networkPartition: frame.networkPartition ?? plannedPartition(actions),
      addresses: frame.addresses,
    }),
    isPartitioned: frame.networkPartition !== undefined,
  }
}

/** Returns the replicas that the displayed read asks first. An idle reader waits below all nodes. */
function findAskedReplicas(frame: Frame, actions: readonly QuorumAction[], all: readonly QuorumNodeName[]) {
  const lists = actions.flatMap((action) => (action.do === 'get' ? [action.from ?? all] : []))
  const asked = displayedOperationsAt(frame).get?.asked
  if (asked === undefined) return all
  const isCurrent = (list: readonly QuorumNodeName[]) =>
    list.length === asked.length && list.every((name) => asked.includes(name))
  return lists.find(isCurrent) ?? lists.flat()
}

/** Whether the nodes that do not store the displayed key (`others`) can take part in the run. */
function involvesOtherNodes(
  frame: Frame,
  config: QuorumConfig,
  actions: readonly QuorumAction[],
  others: readonly unknown[],
): boolean {
  const requests = [
    ...actions.filter(isQuorumRequestAction),
    ...quorumOperationsOf(frame).map(({ description }) => description),
  ]
  return (
    config.sloppy ||
    config.antiEntropy_s !== undefined ||
    new Set(requests.flatMap(({ key }) => key ?? [])).size > 1 ||
    actions.some(
      (action) =>
        action.do === 'partition' ||
        others.includes(action.node) ||
        (action.do === 'antiEntropy' && others.includes(action.with)),
    ) ||
    others.some((name) => isNodeCrashed(frame, name as QuorumNodeName))
  )
}

/**
 * Returns the replicas of the key's latest operation, and any other node that stores the key. The scenario alone is not
 * enough, because a Chord ring may choose the replicas during the run.
 */
function replicasAt(frame: Frame, config: QuorumConfig, key: string): readonly QuorumNodeName[] {
  const last = quorumOperationsOnKey(frame, key).at(-1)
  if (last === undefined) return createReplicaPlacement(config)(key)
  const holders = config.nodes.filter((name) => Object.hasOwn((frame.state(name) as QuorumReplicaState).copies, key))
  return distinctItems([...last.description.replicas, ...holders])
}

const plannedPartition = (actions: readonly QuorumAction[]) =>
  actions.find((action) => action.do === 'partition')?.groups

/** Returns the clients that run a put or a get, either in the scenario or in user actions so far. */
export function findClientsThatRun(
  verb: 'put' | 'get',
  frame: Frame,
  actions: readonly QuorumAction[],
): ReadonlySet<QuorumNodeName> {
  return new Set([
    ...actions.flatMap((action) => (action.do === verb ? action.client : [])),
    ...quorumOperationsOf(frame).flatMap(({ node, description }) => (description.do === verb ? node : [])),
  ])
}

/** Returns the most recently active clients that fit in a row, in their original order. */
function mostRecent(frame: Frame, clients: QuorumNodeName[]): QuorumNodeName[] {
  if (clients.length <= MAX_CLIENTS_PER_ROW) return clients
  const last = (name: QuorumNodeName) => frame.operations.findLastIndex(({ node }) => node === name)
  const chosen = clients.toSorted((a, b) => last(b) - last(a)).slice(0, MAX_CLIENTS_PER_ROW)
  return clients.filter((name) => chosen.includes(name))
}

/** Returns the key that the figure shows before the first operation. */
export function getInitiallyDisplayedKey(config: QuorumConfig, actions: readonly QuorumAction[]): string | undefined {
  const usedKey = actions.find(isQuorumRequestAction)?.key
  return usedKey ?? Object.keys(config.placement)[0]
}
