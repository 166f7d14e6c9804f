import type { Frame } from '../../engine/record/frame.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import type { ClientState, Name, ReplicaState } from '../../protocols/quorum/messages.ts'
import { placementOf } from '../../protocols/quorum/placement.ts'
import { perform } from '../../store/perform.ts'
import type { MenuItem } from '../../ui/Menu.tsx'

/** More replicas than these are not offered for a comparison one by one. */
const MOST_PEERS = 4
/** How far a client's clock is set wrong by hand. */
const SKEW_ms = 50

/** What can be done to a replica or a client now: the first two stand as buttons in the inspector, too. */
export function nodeActions(node: Name, frame: Frame<unknown>, config: QuorumConfig): MenuItem[] {
  const isReplica = config.nodes.includes(node)
  if (frame.status(node) !== 'up') {
    return [
      {
        label: 'Recover',
        hint: isReplica
          ? 'Restart the replica with the data on its disk'
          : 'Restart the client. It forgets its unfinished operations',
        run: () => perform({ do: 'recover', node }),
      },
    ]
  }
  return isReplica ? replicaActions(node, frame, config) : clientActions(node, frame)
}

const crash = (node: Name, hint: string): MenuItem => ({
  label: 'Crash',
  hint,
  run: () => perform({ do: 'crash', node }),
})

function replicaActions(node: Name, frame: Frame<unknown>, config: QuorumConfig): MenuItem[] {
  const state = frame.state(node) as ReplicaState | undefined
  const isRefusing = (state?.refusing ?? 0) > 0
  return [
    {
      label: isRefusing ? 'Accept writes' : 'Refuse next write',
      hint: isRefusing ? 'Let this replica store writes again' : 'Make the next write fail on this replica',
      run: () => perform({ do: 'refuse', node, count: isRefusing ? 0 : 1 }),
    },
    crash(node, 'Stop the replica; the data stays on its disk'),
    {
      label: 'Erase disk',
      hint: 'Delete all data on this replica',
      run: () => perform({ do: 'wipe', node }),
    },
    ...(config.scheme === 'quorum' ? peersOf(node, frame, config) : []).map((peer) => ({
      label: `Compare with ${peer}`,
      hint: 'Run anti-entropy: compare Merkle trees and exchange the values that differ',
      run: () => perform({ do: 'antiEntropy', node, with: peer }),
    })),
  ]
}

/** The replicas with which a node has keys in common, as far as keys are known. */
function peersOf(node: Name, frame: Frame<unknown>, config: QuorumConfig): Name[] {
  const replicasOf = placementOf(config)
  const asked = frame.operations.map(({ description }) => (description as { key: string }).key)
  const keys = [...new Set([...asked, ...Object.keys(config.placement)])]
  const homes = keys.map(replicasOf).filter((names) => names.includes(node))
  return config.nodes
    .filter((name) => name !== node && homes.some((names) => names.includes(name)))
    .slice(0, MOST_PEERS)
}

function clientActions(node: Name, frame: Frame<unknown>): MenuItem[] {
  const skew_us = (frame.state(node) as ClientState | undefined)?.skew_us ?? 0
  const clock = (label: string, hint: string, ms: number): MenuItem => ({
    label,
    hint,
    run: () => perform({ do: 'clockSkew', node, ms }),
  })
  return [
    crash(node, 'Stop the client; its pending operations never complete'),
    ...(skew_us === 0
      ? [
          clock(`Set clock ${SKEW_ms} ms ahead`, 'The client’s writes will look newer than they are', SKEW_ms),
          clock(`Set clock ${SKEW_ms} ms behind`, 'The client’s writes will look older than they are', -SKEW_ms),
        ]
      : [clock('Reset clock', 'The client’s writes will get correct timestamps again', 0)]),
  ]
}
