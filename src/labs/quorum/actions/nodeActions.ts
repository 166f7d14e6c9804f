import type { Frame } from '../../../engine/record/frame.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { QuorumClientState, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { createReplicaPlacement } from '../../../protocols/quorum/placement.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { buildNodeMenu, createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'
import { asQuorumReplicaState, quorumOperationsOf } from '../model/typedFrame.ts'

/** The maximum number of "Compare with" items in a replica's menu, which has five other items. */
const MAX_PEERS = 3
/** The clock skew that the menu applies to a client. */
const SKEW_ms = 50

const REPLICA_HINTS = {
  crash: 'Stop the replica; the data stays on its disk',
  recover: 'Restart the replica with the data on its disk',
}
const CLIENT_HINTS = {
  crash: 'Stop the client; its pending operations never complete',
  recover: 'Restart the client. It forgets its unfinished operations',
}

/** Returns the menu items for a replica or client. The inspector also shows the first two as buttons. */
export function buildQuorumNodeMenu(node: QuorumNodeName, frame: Frame, config: QuorumConfig): MenuItem[] {
  return config.nodes.includes(node)
    ? buildNodeMenu(frame, node, REPLICA_HINTS, (crash) => replicaActions(node, frame, config, crash))
    : buildNodeMenu(frame, node, CLIENT_HINTS, (crash) => [crash, ...clockActions(node, frame)])
}

function replicaActions(node: QuorumNodeName, frame: Frame, config: QuorumConfig, crash: MenuItem): MenuItem[] {
  const isRefusing = Boolean(asQuorumReplicaState(frame.state(node))?.refusing)
  return [
    createActionMenuItem(
      isRefusing ? 'Accept writes' : 'Refuse next write',
      isRefusing ? 'Let this replica store writes again' : 'Make the next write fail on this replica',
      { do: 'refuse', node, count: isRefusing ? 0 : 1 },
    ),
    crash,
    createActionMenuItem('Erase disk', 'Delete all data on this replica', { do: 'wipe', node }),
    ...(config.scheme === 'quorum' ? peersOf(node, frame, config) : []).map((peer) =>
      createActionMenuItem(
        `Compare with ${peer}`,
        'Run anti-entropy: compare Merkle trees and exchange the values that differ',
        { do: 'antiEntropy', node, with: peer },
      ),
    ),
  ]
}

/** Returns the replicas that share at least one known key with the node. */
function peersOf(node: QuorumNodeName, frame: Frame, config: QuorumConfig): QuorumNodeName[] {
  const replicasOf = createReplicaPlacement(config)
  const keys = [
    ...quorumOperationsOf(frame).map(({ description }) => description.key),
    ...Object.keys(config.placement),
  ]
  const replicaSets = distinctItems(keys)
    .map(replicasOf)
    .filter((names) => names.includes(node))
  return config.nodes
    .filter((name) => name !== node && replicaSets.some((names) => names.includes(name)))
    .slice(0, MAX_PEERS)
}

function clockActions(node: QuorumNodeName, frame: Frame): MenuItem[] {
  const skew_us = (frame.state(node) as QuorumClientState | undefined)?.skew_us
  const clock = (label: string, hint: string, ms: number) =>
    createActionMenuItem(label, hint, { do: 'clockSkew', node, ms })
  if (skew_us) return [clock('Reset clock', 'The client’s writes will get correct timestamps again', 0)]
  return [
    clock(`Set clock ${SKEW_ms} ms ahead`, 'The client’s writes will look newer than they are', SKEW_ms),
    clock(`Set clock ${SKEW_ms} ms behind`, 'The client’s writes will look older than they are', -SKEW_ms),
  ]
}
