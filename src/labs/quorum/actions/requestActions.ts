import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumScenario } from '../../../protocols/quorum/config.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { createReplicaPlacement } from '../../../protocols/quorum/placement.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'
import { displayedOperationsAt } from '../model/displayedOperations.ts'
import { findClientsThatRun, getInitiallyDisplayedKey } from '../model/participants.ts'
import { asQuorumReplicaState, isQuorumPut, quorumClientsOf, quorumOperationsOf } from '../model/typedFrame.ts'

/** Returns the key, the clients and the value that the next write or read uses, unless the user enters others. */
export function suggestQuorumRequest(frame: Frame, { config, actions }: QuorumScenario) {
  const shown = displayedOperationsAt(frame)
  const clients = quorumClientsOf(frame, config.nodes)
  const writers = findClientsThatRun('put', frame, actions)
  const puts = quorumOperationsOf(frame).filter(isQuorumPut)
  // A value that the run writes twice, or as both "v2" and "V2", would hide which write a read has seen.
  const used = new Set(actions.flatMap((action) => (action.do === 'put' ? String(action.value).toLowerCase() : [])))
  let number = puts.length + 1
  while (used.has(`v${number}`)) number++
  return {
    key: shown.key ?? getInitiallyDisplayedKey(config, actions) ?? 'K14',
    writer: shown.put?.client ?? clients[0] ?? 'writer',
    // If every client is a writer, default to a new reader, which gets its own card below the replicas.
    reader: shown.get?.client ?? clients.findLast((name) => !writers.has(name)) ?? 'reader',
    value: `v${number}`,
  }
}

/** A client that does not exist yet starts with its first request. */
const canSendRequests = (frame: Frame, client: QuorumNodeName): boolean =>
  frame.status(client) === undefined || isNodeUp(frame, client)

/** Returns the client or, if it has crashed, a client with a numbered name, such as "writer2". */
export function replaceCrashedClient(frame: Frame, client: QuorumNodeName): QuorumNodeName {
  const stem = client.replace(/\d+$/, '')
  let name = client
  for (let number = 2; !canSendRequests(frame, name) || asQuorumReplicaState(frame.state(name)); number++)
    name = `${stem}${number}`
  return name
}

/** Returns the write and the read of the displayed key that one click on a running client or replica starts. */
export function buildQuorumRequestItems(node: QuorumNodeName, frame: Frame, scenario: QuorumScenario): MenuItem[] {
  if (!isNodeUp(frame, node)) return []
  const { config } = scenario
  const { key, value, ...clients } = suggestQuorumRequest(frame, scenario)
  const isReplica = config.nodes.includes(node)
  if (isReplica && !createReplicaPlacement(config)(key).includes(node)) return []
  const { writer, reader } = isReplica ? clients : { writer: node, reader: node }
  // With a leader, a client cannot choose the replica that it reads.
  const asksReplica = isReplica && config.scheme !== 'leader'
  const write = createActionMenuItem(`Write ${value}`, `Client ${writer} writes the new value ${value} to key ${key}`, {
    do: 'put',
    client: writer,
    key,
    value,
  })
  const read = createActionMenuItem(
    asksReplica ? 'Read here' : 'Read',
    `Client ${reader} reads key ${key}${asksReplica ? `, and asks replica ${node} first` : ''}`,
    { do: 'get', client: reader, key, ...(asksReplica && { from: [node] }) },
  )
  return [...(canSendRequests(frame, writer) ? [write] : []), ...(canSendRequests(frame, reader) ? [read] : [])].map(
    (item) => ({
      ...item,
      isPrimary: true,
    }),
  )
}
