import { say } from '../../engine/kernel/role.ts'
import { fromMilliseconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import {
  areRaftTimersFrozen,
  findRaftLeader,
  laggingRaftMembers,
  raftServersOf,
  serversReachingMajority,
} from './cluster.ts'
import type { RaftConfig } from './config.ts'
import type { RaftNodeState } from './state.ts'

const MAX_ELECTION_TIMEOUTS = 100

/**
 * Whether to stop waiting for a leader. Elections can fail forever, for example if a vote takes longer than the
 * election timeout. Clients have their own retry limit.
 */
export function hasRaftWaitedTooLong(
  world: World<RaftNodeState>,
  waited_us: number,
  { timeout_ms, spread_ms }: RaftConfig,
): boolean {
  return (
    waited_us > MAX_ELECTION_TIMEOUTS * fromMilliseconds(timeout_ms + spread_ms) &&
    !areRaftTimersFrozen(world) &&
    world.operations.every(({ node, returned_us }) => returned_us !== undefined || world.status(node) !== 'up')
  )
}

/** Whether the timers can still make progress, by electing a leader or by bringing followers up to date. */
export function hasRaftPendingWork(world: World<RaftNodeState>): boolean {
  if (areRaftTimersFrozen(world)) return world.messagesInFlight().length > 0
  const leader = findRaftLeader(world)
  return leader ? laggingRaftMembers(world, leader).length > 0 : serversReachingMajority(world).length > 0
}

/** Explains why a run ended without a leader, and suggests a remedy. */
export function explainMissingRaftLeader(world: World<RaftNodeState>): StuckWork[] {
  if (findRaftLeader(world)) return []
  const down = raftServersOf(world).filter(([name]) => world.status(name) !== 'up')
  if (serversReachingMajority(world).length > 0) {
    const remedy = areRaftTimersFrozen(world)
      ? { label: 'Unfreeze timers', actions: [{ do: 'release' }] }
      : { label: 'Wait 1 second', actions: [{ do: 'advance', seconds: 1 }] }
    return [{ says: say`No server has won an election yet`, remedy }]
  }
  const remedy = world.networkPartition
    ? { label: 'Heal the network', actions: [{ do: 'heal' }] }
    : { label: 'Recover all servers', actions: down.map(([node]) => ({ do: 'recover', node })) }
  return [{ says: say`Too few servers can reach each other to form a majority, so no entry can be committed`, remedy }]
}
