import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { raftServersOf } from '../../../protocols/raft/cluster.ts'
import { checkRaftLinearizability } from '../../../protocols/raft/linearizability.ts'
import { logIncludingSnapshot } from '../../../protocols/raft/log.ts'
import { isSameLogEntry } from '../../../protocols/raft/longLogs.ts'
import type {
  RaftClientRequest,
  RaftNodeState,
  RaftRequestOutcome,
  RaftServerState,
} from '../../../protocols/raft/state.ts'
import { listRaftClientRequests } from './text.ts'

type ViolationDescriber = (
  name: string,
  s: RaftServerState,
  otherName: string,
  other: RaftServerState,
) => string | false

const DESCRIBERS_BY_PROPERTY: Readonly<Record<string, ViolationDescriber>> = {
  ElectionSafety(name, s, otherName, other) {
    const term = s.past.ledTerms.find((term) => other.past.ledTerms.includes(term))
    return name !== otherName && term !== undefined && `${name} and ${otherName} both won term ${term}`
  },
  LeaderAppendOnly: (name, s) => s.past.rewroteAsLeader && `${name} deleted log entries while it was the leader`,
  LogMatching(name, s, otherName, other) {
    const [a, b] = [logIncludingSnapshot(s), logIncludingSnapshot(other)]
    const last = a.findLastIndex(({ term }, i) => term === b[i]?.term)
    const first = a.findIndex((entry, i) => i <= last && !isSameLogEntry(entry, b[i]))
    return (
      first >= 0 &&
      `the logs of ${name} and ${otherName} had the same term at index ${last + 1} but differed at index ${first + 1}`
    )
  },
  LeaderCompleteness(name, s, _, other) {
    const log = logIncludingSnapshot(s)
    const lost = other.past.applied.findIndex(
      ({ entry, inTerm }, i) => inTerm < s.currentTerm && !isSameLogEntry(entry, log[i]),
    )
    return s.role === 'leader' && lost >= 0 && `${name} was the leader but did not have committed entry ${lost + 1}`
  },
  StateMachineSafety(name, { past }, otherName, { past: { applied } }) {
    const at = past.applied.findIndex(({ entry }, i) => i < applied.length && !isSameLogEntry(entry, applied[i]?.entry))
    if (at >= 0) return `${name} and ${otherName} applied different entries at index ${at + 1}`
    return past.appliedOtherwise && `${name} applied two different entries at the same index`
  },
}

const isAnsweredGet = ({ description, result }: UserOperation): boolean =>
  (description as RaftClientRequest).do === 'get' && (result as RaftRequestOutcome | undefined)?.status === 'ok'

/** Describes how a frame violates a property, as a clause in the past tense. */
export function describeRaftViolation(property: string, shown: Frame): string | undefined {
  const frame = shown as Frame<RaftNodeState>
  if (property === 'Linearizable') {
    const { witness } = checkRaftLinearizability(frame.operations)
    const read = listRaftClientRequests(frame).findLast(
      ({ operation }) => witness.includes(operation) && isAnsweredGet(operation),
    )
    return read && `client ${read.client} ${read.answer}, which is impossible if the requests run one at a time`
  }
  const servers = raftServersOf(frame)
  return servers.flatMap((server) =>
    servers.flatMap((other) => DESCRIBERS_BY_PROPERTY[property]?.(...server, ...other) || []),
  )[0]
}
