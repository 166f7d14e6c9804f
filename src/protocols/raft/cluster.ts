import type { World } from '../../engine/kernel/world.ts'
import { partitionSeparates } from '../../engine/network/partition.ts'
import { configurationOf, isMajority, lastLogIndex, termAt, votersOf } from './log.ts'
import type { RaftState, Server } from './state.ts'

export type Named = readonly [name: string, s: Server]

export function serversOf(world: World<RaftState>): Named[] {
  return world.addresses.flatMap((name): Named[] => {
    const s = world.state(name) as RaftState
    return s.role === 'client' ? [] : [[name as string, s]]
  })
}

const reaches = (world: World<RaftState>, from: string) => (to: string) =>
  world.status(to) === 'up' && !partitionSeparates(world.networkPartition, from, to)

/** Returns the live servers that can reach a majority of the members in their own configuration. */
export function withMajority(world: World<RaftState>): Named[] {
  const servers = serversOf(world)
  const names = servers.map(([name]) => name)
  return servers.filter(
    ([name, s]) => world.status(name) === 'up' && isMajority(configurationOf(s, names), reaches(world, name)),
  )
}

/** Returns the leader with the highest term among the leaders that can reach a majority. */
export function leaderOf(world: World<RaftState>): Named | undefined {
  return withMajority(world)
    .filter(([, s]) => s.role === 'leader')
    .sort(([, a], [, b]) => b.currentTerm - a.currentTerm)[0]
}

/**
 * Returns the reachable members that have not caught up with the leader, or whose progress the leader does not know
 * yet.
 */
export function behind(world: World<RaftState>, [leader, l]: Named): string[] {
  const last = lastLogIndex(l)
  const voters = votersOf(
    configurationOf(
      l,
      serversOf(world).map(([name]) => name),
    ),
  )
  return voters.filter(reaches(world, leader)).filter((name) => {
    const s = world.state(name) as Server
    const isLevel = s.currentTerm === l.currentTerm && s.leaderId === leader && s.commitIndex >= l.commitIndex
    return !isLevel || termAt(s, last) !== termAt(l, last) || (name !== leader && l.matchIndex[name] !== last)
  })
}

export const isHeld = (world: World<RaftState>): boolean =>
  world.addresses.some((name) => world.status(name) === 'up' && world.state(name)?.isHeld)
