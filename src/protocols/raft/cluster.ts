import type { World } from '../../engine/kernel/world.ts'
import { partitionSeparates } from '../../engine/network/partition.ts'
import { configurationVoters, isConfigurationMajority, lastLogIndex, latestConfiguration, logTermAt } from './log.ts'
import type { RaftServerState, RaftState } from './state.ts'

export type NamedRaftServer = readonly [name: string, s: RaftServerState]

export function raftServersOf(world: World<RaftState>): NamedRaftServer[] {
  return world.addresses.flatMap((name): NamedRaftServer[] => {
    const s = world.state(name) as RaftState
    return s.role === 'client' ? [] : [[name as string, s]]
  })
}

const reaches = (world: World<RaftState>, from: string) => (to: string) =>
  world.status(to) === 'up' && !partitionSeparates(world.networkPartition, from, to)

/** Returns the live servers that can reach a majority of the members in their own configuration. */
export function serversReachingMajority(world: World<RaftState>): NamedRaftServer[] {
  const servers = raftServersOf(world)
  const names = servers.map(([name]) => name)
  return servers.filter(
    ([name, s]) =>
      world.status(name) === 'up' && isConfigurationMajority(latestConfiguration(s, names), reaches(world, name)),
  )
}

/** Returns the leader with the highest term among the leaders that can reach a majority. */
export function findRaftLeader(world: World<RaftState>): NamedRaftServer | undefined {
  return serversReachingMajority(world)
    .filter(([, s]) => s.role === 'leader')
    .sort(([, a], [, b]) => b.currentTerm - a.currentTerm)[0]
}

/**
 * Returns the reachable members that have not caught up with the leader, or whose progress the leader does not know
 * yet.
 */
export function laggingRaftMembers(world: World<RaftState>, [leader, l]: NamedRaftServer): string[] {
  const last = lastLogIndex(l)
  const voters = configurationVoters(
    latestConfiguration(
      l,
      raftServersOf(world).map(([name]) => name),
    ),
  )
  return voters.filter(reaches(world, leader)).filter((name) => {
    const s = world.state(name) as RaftServerState
    const isUpToDate = s.currentTerm === l.currentTerm && s.leaderId === leader && s.commitIndex >= l.commitIndex
    return !isUpToDate || logTermAt(s, last) !== logTermAt(l, last) || (name !== leader && l.matchIndex[name] !== last)
  })
}

export const areRaftTimersFrozen = (world: World<RaftState>): boolean =>
  world.addresses.some((name) => world.status(name) === 'up' && world.state(name)?.isHeld)
