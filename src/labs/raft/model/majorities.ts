import { greatest, max, sort } from 'd3-array'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import { findByName, includesKind } from '../../../engine/text/collections.ts'
import type { RaftFact } from '../../../protocols/raft/facts.ts'
import {
  formatCountTowardMajority,
  hasMajorityInConfiguration,
  votersInConfiguration,
} from '../../../protocols/raft/log.ts'
import type { RaftServerViewModel, RaftViewModel } from './raftViewModel.ts'
import { isRaftServerRequestingVotes } from './text.ts'

/** The votes that a candidate has received, the acknowledgments of a leader's entry, or the available servers. */
export interface RaftMajorityProgress {
  /** `votes` also counts the confirmations that a leader needs before it answers a read. */
  readonly kind: 'votes' | 'entry' | 'available'
  /** The candidate or leader, or else any running member. */
  readonly collector: string
  readonly counted: readonly string[]
  /** The index of the log entry. Only for the kind `entry`. */
  readonly index?: number
  /** The counted servers that have not learned of the entry's commit. Set only after the step of that commit. */
  readonly unaware?: readonly string[]
  readonly isReached: boolean
  /** Set for an uncommitted entry of an older term, which a majority alone does not commit. */
  readonly isOfOlderTerm?: boolean
  /** For example "2 of 5". A joint configuration has two counts. */
  readonly count: string
  /** For a joint configuration, such as "1 of 3 old, 3 of 5 new". */
  readonly jointCount: string | undefined
  readonly voterCount: number
  /** Undefined for a joint configuration. */
  readonly needed: number | undefined
  /** The words after the count, such as "votes". */
  readonly noun: string
}

function countServers({ name, configuration }: RaftServerViewModel, counts: (voter: string) => boolean) {
  return {
    collector: name,
    counted: votersInConfiguration(configuration).filter(counts),
    isReached: hasMajorityInConfiguration(configuration, counts),
    count: formatCountTowardMajority(configuration, counts, ', '),
    jointCount: configuration.old ? `${formatCountTowardMajority(configuration, counts, ' old, ')} new` : undefined,
    voterCount: votersInConfiguration(configuration).length,
    needed: configuration.old ? undefined : Math.floor(configuration.members.length / 2) + 1,
  }
}

function findProgress(
  server: RaftServerViewModel,
  { frame: { last, networkPartition }, servers }: RaftViewModel,
): RaftMajorityProgress[] {
  const { name, s, log, configuration } = server
  const facts = (last?.facts ?? []) as readonly RaftFact[]
  const hasJustWon = last?.node === name && includesKind(facts, 'becameLeader')
  const noun = s.role === 'precandidate' ? 'pre-votes' : 'votes'
  if (isRaftServerRequestingVotes(server) || hasJustWon)
    return [{ ...countServers(server, (voter) => s.votes.includes(voter)), kind: 'votes', noun: `${noun} for ${name}` }]

  // Before a read, the replies to a round of heartbeats are counted like votes.
  const [read] = server.isUp && s.role === 'leader' ? s.reads : []
  const confirmed = read && countServers(server, (voter) => voter === name || (s.heardRound[voter] ?? 0) >= read.round)
  if (confirmed && !confirmed.isReached) return [{ ...confirmed, kind: 'votes', noun: `confirm ${name}` }]

  // A committed entry matters until the reachable followers that store it know that it is committed.
  const isNews = servers.some(
    (other) =>
      other.isUp &&
      !areSeparatedByPartition(networkPartition, name, other.name) &&
      other.s.commitIndex < s.commitIndex &&
      s.matchIndex[other.name] === log.length,
  )
  const settled = Math.min(server.committedBefore, log.length - Number(isNews))
  if (!server.isUp || s.role !== 'leader' || log.length <= settled) return []
  const stores = (index: number) => (voter: string) => voter === name || (s.matchIndex[voter] ?? 0) >= index
  // An entry from an older term can be on a majority and still be uncommitted. It matters more than the newest entry.
  const onMajority = Object.values(s.matchIndex).filter(
    (index) => index > settled && hasMajorityInConfiguration(configuration, stores(index)),
  )
  const index = max(onMajority) ?? log.length
  // The leader appends the new configuration as soon as it commits the joint one, which needed both majorities.
  const { command } = log[index - 1] ?? {}
  const isJoint = command?.do === 'configure' && command.old && index <= s.commitIndex
  const counted = countServers(isJoint ? { ...server, configuration: { ...command, index } } : server, stores(index))
  const unaware = counted.counted.filter((voter) => (findByName(servers, voter)?.s.commitIndex ?? index) < index)
  const isOfOlderTerm = index > s.commitIndex && log[index - 1]?.term !== s.currentTerm
  const isSettled = index <= server.committedBefore
  return [
    { ...counted, kind: 'entry', noun: `confirm entry ${index}`, index, isOfOlderTerm, ...(isSettled && { unaware }) },
  ]
}

/**
 * Lists the majorities that servers are collecting. The majority that the last step concerns comes first. If there is
 * none, counts the servers that are available for the next majority.
 */
export function listRaftMajorities(model: RaftViewModel): RaftMajorityProgress[] {
  const { last, networkPartition } = model.frame
  const servers = sort(
    model.servers,
    ({ name }) => name !== last?.node,
    ({ s }) => -s.currentTerm,
  )
  const collected = servers.flatMap((server) => findProgress(server, model))
  const running = model.servers.filter(({ isUp }) => isUp)
  const center = greatest(running, ({ s, isMember }) => (s.role === 'leader' ? 1 + s.currentTerm : Number(isMember)))
  if (collected.length > 0 || !center) return collected
  const isAvailable = (voter: string) =>
    running.some(({ name }) => name === voter) && !areSeparatedByPartition(networkPartition, center.name, voter)
  const noun = networkPartition ? `can reach ${center.name}` : 'servers are up'
  return [{ ...countServers(center, isAvailable), kind: 'available', noun }]
}

export const isEveryServerAvailable = ({ kind, counted, voterCount }: RaftMajorityProgress): boolean =>
  kind === 'available' && counted.length === voterCount
