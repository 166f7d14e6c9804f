import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import {
  hasMajorityInConfiguration,
  lastLogIndex,
  latestClusterConfiguration,
  logTermAt,
  votersInConfiguration,
} from './log.ts'
import type { RaftClusterMembership, RaftNodeState, RaftServerState } from './state.ts'

export type NamedRaftServer = readonly [name: string, s: RaftServerState]

export function raftServersOf(world: World<RaftNodeState>): NamedRaftServer[] {
  return world.addresses.flatMap((name): NamedRaftServer[] => {
    const s = world.state(name) as RaftNodeState
    return s.role === 'client' ? [] : [[name as string, s]]
  })
}

/** Returns the latest configuration in the log of server `s`. */
export function latestMembershipKnownToServer(world: World<RaftNodeState>, s: RaftServerState): RaftClusterMembership {
  const servers = world.addresses.filter((name) => world.state(name)?.role !== 'client')
  return latestClusterConfiguration(s, servers as string[])
}

const reaches = (world: World<RaftNodeState>, from: string) => (to: string) =>
  isNodeUp(world, to) && !areSeparatedByPartition(world.networkPartition, from, to)

/** Returns the live servers that can reach a majority of the members in their own configuration. */
export function serversConnectedToMajority(world: World<RaftNodeState>): NamedRaftServer[] {
  const servers = raftServersOf(world)
  const names = servers.map(([name]) => name)
  return servers.filter(
    ([name, s]) =>
      isNodeUp(world, name) && hasMajorityInConfiguration(latestClusterConfiguration(s, names), reaches(world, name)),
  )
}

/** Returns the leader with the highest term among the leaders that can reach a majority. */
export function findRaftLeader(world: World<RaftNodeState>): NamedRaftServer | undefined {
  return serversConnectedToMajority(world)
    .filter(([, s]) => s.role === 'leader')
    .sort(([, a], [, b]) => b.currentTerm - a.currentTerm)[0]
}

/**
 * Returns the reachable members that have not caught up with the leader, or whose progress the leader does not know
 * yet.
 */
export function laggingRaftMembers(world: World<RaftNodeState>, [leader, l]: NamedRaftServer): string[] {
  const last = lastLogIndex(l)
  const voters = votersInConfiguration(latestMembershipKnownToServer(world, l))
  return voters.filter(reaches(world, leader)).filter((name) => {
    const s = world.state(name) as RaftServerState
    const isUpToDate = s.currentTerm === l.currentTerm && s.leaderId === leader && s.commitIndex >= l.commitIndex
    return !isUpToDate || logTermAt(s, last) !== logTermAt(l, last) || (name !== leader && l.matchIndex[name] !== last)
  })
}

export const hasLiveRaftNodeWithFrozenTimers = (world: World<RaftNodeState>): boolean =>
  world.addresses.some((name) => isNodeUp(world, name) && world.state(name)?.isHeld)
