import { millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import {
  findRaftLeader,
  hasLiveRaftNodeWithFrozenTimers,
  laggingRaftMembers,
  serversConnectedToMajority,
} from './cluster.ts'
import type { RaftConfig } from './config.ts'
import type { RaftNodeState } from './state.ts'

const MAX_ELECTION_TIMEOUTS = 100

/**
 * Whether to stop waiting for a leader. Elections can fail forever, for example if a vote takes longer than the
 * election timeout. The run does not stop while a live client waits for a reply, because clients give up by themselves.
 */
export function shouldStopWaitingForRaftLeader(
  world: World<RaftNodeState>,
  waited_us: number,
  { timeout_ms, spread_ms }: RaftConfig,
): boolean {
  return (
    waited_us > MAX_ELECTION_TIMEOUTS * millisecondsToMicroseconds(timeout_ms + spread_ms) &&
    !hasLiveRaftNodeWithFrozenTimers(world) &&
    world.operations.every(({ node, returned_us }) => returned_us !== undefined || !isNodeUp(world, node))
  )
}

/** Whether the timers can still make progress, by electing a leader or by bringing followers up to date. */
export function hasRaftPendingWork(world: World<RaftNodeState>): boolean {
  if (hasLiveRaftNodeWithFrozenTimers(world)) return world.messagesInFlight().length > 0
  const leader = findRaftLeader(world)
  return leader ? laggingRaftMembers(world, leader).length > 0 : serversConnectedToMajority(world).length > 0
}
