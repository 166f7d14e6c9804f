import { max, sort } from 'd3-array'
import { includesKind } from '../../../engine/text/collections.ts'
import type { RaftFact } from '../../../protocols/raft/facts.ts'
import {
  formatCountTowardMajority,
  hasMajorityInConfiguration,
  votersInConfiguration,
} from '../../../protocols/raft/log.ts'
import type { RaftServerViewModel, RaftViewModel } from './raftViewModel.ts'
import { isRaftServerRequestingVotes } from './text.ts'

/** The votes that a candidate has received, or the acknowledgments that a leader has received for one entry. */
export interface RaftMajorityProgress {
  /** The candidate or leader. */
  readonly collector: string
  readonly counted: readonly string[]
  /** The index of the log entry. Undefined in an election. */
  readonly index: number | undefined
  readonly isReached: boolean
  /** For example "2 of 5". A joint configuration has two counts. */
  readonly count: string
  /** The words after the count, such as "votes". */
  readonly noun: string
}

function findProgress(server: RaftServerViewModel, { frame: { last } }: RaftViewModel): RaftMajorityProgress[] {
  const { name, s, log, configuration } = server
  const facts = (last?.facts ?? []) as readonly RaftFact[]
  const describe = (counts: (voter: string) => boolean, noun: string, index?: number) => ({
    collector: name,
    counted: votersInConfiguration(configuration).filter(counts),
    index,
    isReached: hasMajorityInConfiguration(configuration, counts),
    count: formatCountTowardMajority(configuration, counts, ', '),
    noun,
  })
  const hasJustWon = last?.node === name && includesKind(facts, 'becameLeader')
  if (isRaftServerRequestingVotes(server) || hasJustWon)
    return [describe((voter) => s.votes.includes(voter), s.role === 'precandidate' ? 'pre-votes' : 'votes')]

  // A committed entry matters once more when its client receives the reply.
  const isAnswered = facts.some(
    (fact) => fact.kind === 'replyReceived' && fact.from === name && fact.asked.do !== 'get',
  )
  const settled = server.committedBefore - Number(isAnswered)
  if (!server.isUp || s.role !== 'leader' || log.length <= settled) return []
  const stores = (index: number) => (voter: string) => voter === name || (s.matchIndex[voter] ?? 0) >= index
  // An entry from an older term can be on a majority and still be uncommitted. It matters more than the newest entry.
  const onMajority = Object.values(s.matchIndex).filter(
    (index) => index > settled && hasMajorityInConfiguration(configuration, stores(index)),
  )
  const index = max(onMajority) ?? log.length
  return [describe(stores(index), `confirm entry ${index}`, index)]
}

/** Lists the majorities that servers are collecting. The majority that the last step concerns comes first. */
export function listRaftMajorities(model: RaftViewModel): RaftMajorityProgress[] {
  const { last } = model.frame
  const servers = sort(
    model.servers,
    ({ name }) => name !== last?.node,
    ({ s }) => -s.currentTerm,
  )
  return servers.flatMap((server) => findProgress(server, model))
}
