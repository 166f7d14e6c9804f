import type { Frame } from '../../../engine/record/frame.ts'
import { formatMajorityTally } from '../../../protocols/raft/log.ts'
import { isSameLogEntry } from '../../../protocols/raft/past.ts'
import type {
  RaftClientRequest,
  RaftConfiguration,
  RaftRequestOutcome,
  RaftServerState,
  RaftState,
} from '../../../protocols/raft/state.ts'
import { formatRaftCommand } from '../../../protocols/raft/words.ts'
import { type DisplayedRole, displayedRole, type Picture, type Seen } from './picture.ts'

const ROLE_LABELS: Readonly<Record<DisplayedRole, string>> = {
  follower: 'follower',
  precandidate: 'pre-vote',
  candidate: 'candidate',
  leader: 'leader',
  nonmember: 'non-member',
  stopped: 'paused',
  crashed: 'crashed',
}

export const roleWords = (seen: Seen): string => ROLE_LABELS[displayedRole(seen)]

export const isCampaigning = ({ s, isUp }: Seen): boolean =>
  isUp && (s.role === 'candidate' || s.role === 'precandidate')

/** Returns a server's role. For a follower that has voted and does not know the leader yet, returns its vote. */
export function standingWords(seen: Seen): string {
  const { role, leaderId, votedFor } = seen.s
  return seen.isUp && role === 'follower' && leaderId === null && votedFor !== null
    ? `vote: ${votedFor}`
    : roleWords(seen)
}

export const membersWords = ({ members, old }: RaftConfiguration): string =>
  `${old ? `${old.join(' ')} and ` : ''}${members.join(' ')}`

export const machineWords = ({ machine }: RaftServerState): string =>
  machine.values.map((one) => one.join('=')).join(', ') || 'empty'

/**
 * Describes a server's progress toward a majority: the votes for a candidate, or the replicas of a leader's last entry.
 */
export function countOf(seen: Seen, { servers }: Picture): { count: string; of: string } | undefined {
  const { s, log, configuration, isUp } = seen
  if (isCampaigning(seen))
    return {
      count: formatMajorityTally(configuration, (name) => s.votes.includes(name), ', '),
      of: s.role === 'candidate' ? 'votes' : 'pre-votes',
    }
  const last = log.at(-1)
  if (!isUp || s.role !== 'leader' || last === undefined) return undefined
  const holds = (name: string) =>
    servers.some((one) => one.name === name && isSameLogEntry(last, one.log[log.length - 1]))
  return { count: formatMajorityTally(configuration, holds, ', '), of: `have entry ${log.length}` }
}

/** Returns the clients' requests and their replies, in the order in which the requests were sent. */
export function requestsOf({ operations }: Frame<RaftState>) {
  return operations.map((operation) => {
    const { node, description, result, invoked_us, returned_us } = operation
    return {
      operation,
      client: String(node),
      asked: formatRaftCommand(description as RaftClientRequest),
      answer: answerWords(description as RaftClientRequest, result as RaftRequestOutcome | undefined),
      time:
        returned_us === undefined
          ? `since ${Math.round(invoked_us / 1000)} ms`
          : `${Math.round(invoked_us / 1000)} to ${Math.round(returned_us / 1000)} ms`,
    }
  })
}

function answerWords(asked: RaftClientRequest, outcome: RaftRequestOutcome | undefined): string {
  if (outcome === undefined) return 'pending'
  if (outcome.status === 'unknown') return 'gave up'
  return asked.do === 'get' ? `got ${outcome.value ?? 'NIL'}` : 'ok'
}
