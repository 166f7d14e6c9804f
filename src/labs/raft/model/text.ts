import type { Frame } from '../../../engine/record/frame.ts'
import { formatRaftCommand } from '../../../protocols/raft/labels.ts'
import { formatCountTowardMajority } from '../../../protocols/raft/log.ts'
import { isSameLogEntry } from '../../../protocols/raft/longLogs.ts'
import type {
  RaftClientRequest,
  RaftClusterMembership,
  RaftNodeState,
  RaftRequestOutcome,
  RaftServerState,
} from '../../../protocols/raft/state.ts'
import {
  getRaftDisplayedRole,
  type RaftDisplayedRole,
  type RaftServerViewModel,
  type RaftViewModel,
} from './raftViewModel.ts'

const ROLE_LABELS: Readonly<Record<RaftDisplayedRole, string>> = {
  follower: 'follower',
  precandidate: 'pre-vote',
  candidate: 'candidate',
  leader: 'leader',
  nonmember: 'non-member',
  stopped: 'paused',
  crashed: 'crashed',
}

export const formatRaftRole = (server: RaftServerViewModel): string => ROLE_LABELS[getRaftDisplayedRole(server)]

export const isRaftServerRequestingVotes = ({ s, isUp }: RaftServerViewModel): boolean =>
  isUp && (s.role === 'candidate' || s.role === 'precandidate')

/** Returns a server's role. For a follower that has voted and does not know the leader yet, returns its vote. */
export function formatRaftServerStatus(server: RaftServerViewModel): string {
  const { role, leaderId, votedFor } = server.s
  return server.isUp && role === 'follower' && leaderId === null && votedFor !== null
    ? `vote: ${votedFor}`
    : formatRaftRole(server)
}

export const formatRaftMembers = ({ members, old }: RaftClusterMembership): string =>
  `${old ? `${old.join(' ')} and ` : ''}${members.join(' ')}`

export const formatRaftStateMachine = ({ machine }: RaftServerState): string =>
  machine.values.map((value) => value.join('=')).join(', ') || 'empty'

/**
 * Describes a server's progress toward a majority. For a candidate, counts its votes. For a leader, counts the servers
 * that store its last entry.
 */
export function describeProgressToMajority(
  server: RaftServerViewModel,
  { servers }: RaftViewModel,
): { count: string; of: string } | undefined {
  const { s, log, configuration, isUp } = server
  if (isRaftServerRequestingVotes(server))
    return {
      count: formatCountTowardMajority(configuration, (name) => s.votes.includes(name), ', '),
      of: s.role === 'candidate' ? 'votes' : 'pre-votes',
    }
  const last = log.at(-1)
  if (!isUp || s.role !== 'leader' || last === undefined) return undefined
  const holds = (name: string) =>
    servers.some((server) => server.name === name && isSameLogEntry(last, server.log[log.length - 1]))
  return { count: formatCountTowardMajority(configuration, holds, ', '), of: `have entry ${log.length}` }
}

/** Returns the clients' requests and their replies, in the order in which the requests were sent. */
export function listRaftClientRequests({ operations }: Frame<RaftNodeState>) {
  return operations.map((operation) => {
    const { node, description, result, invoked_us, returned_us } = operation
    return {
      operation,
      client: String(node),
      asked: formatRaftCommand(description as RaftClientRequest),
      answer: formatReply(description as RaftClientRequest, result as RaftRequestOutcome | undefined),
      time:
        returned_us === undefined
          ? `since ${Math.round(invoked_us / 1000)} ms`
          : `${Math.round(invoked_us / 1000)} to ${Math.round(returned_us / 1000)} ms`,
    }
  })
}

function formatReply(asked: RaftClientRequest, outcome: RaftRequestOutcome | undefined): string {
  if (outcome === undefined) return 'pending'
  if (outcome.status === 'unknown') return 'gave up'
  return asked.do === 'get' ? `got ${outcome.value ?? 'NIL'}` : 'ok'
}
