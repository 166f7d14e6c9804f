import type { Milestone } from '../../engine/kernel/milestone.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { QuorumFact } from '../../protocols/quorum/facts.ts'
import { type QuorumOperationState, truncateQuorumLabel } from '../../protocols/quorum/messages.ts'
import { listSiblingValues, type ReplicaValue } from '../../protocols/quorum/versions.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'
import { formatReplyCountTowardQuorum } from './phrases.ts'

/**
 * Formats the result of a get: NIL if there is no value, or else its concurrent values (siblings) separated by " | ".
 */
const formatValues = (values: readonly string[]) => (values.length === 0 ? 'NIL' : values.join(' | '))

const formatPut = (value: string) => `put(${truncateQuorumLabel(value)})`

const milestones = defineMilestones({
  putSent: (value: string) => `${formatPut(value)} sent`,
  putOk: (value: string, acks: number) => `${formatPut(value)} ok, ${formatCount(acks, 'ack')}`,
  putOkBelowQuorum: (value: string, acks: number, needed: number) =>
    `${formatPut(value)} ok, ${formatReplyCountTowardQuorum(acks, needed, 'ack')}`,
  putOkViaLeader: (value: string, replicas: number) => `${formatPut(value)} ok, ${formatCount(replicas, 'ack')}`,
  putFailed: (value: string) => `${formatPut(value)} fails`,
  putUnavailable: (value: string) => `${formatPut(value)} unavailable`,
  putSloppy: () => 'Write uses a fallback node',
  putHint: () => 'Write is stored as a hint',
  getSent: (client: Address) => `Read by ${truncateQuorumLabel(String(client))}`,
  getSentTo: (...replicas: string[]) => `Read from ${truncateQuorumLabel(replicas.join(', '))}`,
  getOk: (...values: string[]) => `Read returns ${truncateQuorumLabel(formatValues(values))}`,
  getFailed: (key: string) => `get(${truncateQuorumLabel(key)}) fails`,
  getUnavailable: (key: string) => `get(${truncateQuorumLabel(key)}) unavailable`,
  getSloppy: () => 'Read uses a fallback node',
  getRetry: () => 'Read retries',
  acceptWrites: (node: Address) => `${node} accepts writes`,
  startRefusing: (node: Address) => `${node} will refuse writes`,
  refuseWrite: (node: Address) => `${node} refuses a write`,
  wipe: (node: Address) => `${node} loses its disk`,
  clockSkew: (client: Address, direction: 'none' | 'ahead' | 'behind') =>
    `${client}’s clock is ${{ none: 'correct', ahead: 'ahead', behind: 'behind' }[direction]}`,
  standIn: (node: Address, home: Address) => `${node} stores a hint for ${home}`,
  storeHint: (node: Address) => `${node} stores a hint`,
  startHandoff: (node: Address) => `${node} starts the handoff`,
  abandonHints: (node: Address, count: number) => `${node} stops retrying ${formatCount(count, 'hint')}`,
  handoffDone: (home: Address) => `Handoff to ${home} done`,
  startSync: (node: Address, other: Address) => `${node} compares with ${other}`,
  inSync: (node: Address, other: Address) => `${node} is in sync with ${other}`,
  syncDone: (node: Address, other: Address) => `${node} is updated from ${other}`,
  requestFailover: (node: Address) => `Failover to ${node} requested`,
  startFailover: (node: Address) => `${node} starts the failover`,
  becomeLeader: (node: Address) => `${node} becomes leader`,
  stepDown: (node: Address) => `${node} steps down`,
  ackPut: (leader: Address) => `${leader} acknowledges the write`,
})

function markFailure({ op }: { op: QuorumOperationState }): Milestone {
  const outcome = op.status === 'failed' ? 'Failed' : 'Unavailable'
  return op.do === 'put' ? milestones[`put${outcome}`](op.value) : milestones[`get${outcome}`](op.key)
}

const markResult = ({ copy }: { copy?: ReplicaValue | null }) => milestones.getOk(...listSiblingValues(copy))

export const quorumTimelineMarks: TimelineMarksByFactKind<QuorumFact> = {
  putStarted: ({ op }) => milestones.putSent(op.value),
  putSucceeded: ({ op }) => milestones.putOk(op.value, op.acks.length),
  putFailed: markFailure,
  putTimedOut({ op }) {
    if (op.status !== 'ok') return markFailure({ op })
    return op.votes
      ? milestones.putOk(op.value, op.acks.length)
      : milestones.putOkBelowQuorum(op.value, op.acks.length, op.need)
  },
  writeSentToFallbacks: () => milestones.putSloppy(),
  hintsRequested: ({ holder }) => (holder === undefined ? undefined : milestones.putHint()),
  getStarted: ({ op, hasChosenReplicas }, self) =>
    hasChosenReplicas ? milestones.getSentTo(...op.asked) : milestones.getSent(self),
  getSucceeded: markResult,
  readSentToFallbacks: () => milestones.getSloppy(),
  getRetried: () => milestones.getRetry(),
  getTimedOut: (fact) => (fact.op.status === 'ok' ? markResult(fact) : markFailure(fact)),
  repairSucceeded: ({ op }) => markResult(op.repair ?? {}),
  repairFailed: markFailure,
  repairTimedOut: markFailure,
  clockSkewSet: ({ skew_us }, self) =>
    milestones.clockSkew(self, skew_us === 0 ? 'none' : skew_us > 0 ? 'ahead' : 'behind'),

  refusalsScheduled: ({ count }, self) =>
    count === 0 ? milestones.acceptWrites(self) : milestones.startRefusing(self),
  diskWiped: (_, self) => milestones.wipe(self),
  writeRefused: (_, self) => milestones.refuseWrite(self),
  hintReceived({ home, isNew, isSloppy }, self) {
    if (!isNew) return undefined
    return isSloppy ? milestones.standIn(self, home) : milestones.storeHint(self)
  },
  handoffAttempted({ first, lastAttemptsTo }, self) {
    if (lastAttemptsTo.length > 0) return milestones.abandonHints(self, lastAttemptsTo.length)
    return first.tries > 1 ? 'routine' : milestones.startHandoff(self)
  },
  handoffAckReceived: ({ from, isHintDeleted }) => (isHintDeleted ? milestones.handoffDone(from) : undefined),

  comparisonStarted: ({ to, periodic }, self) => (periodic ? 'routine' : milestones.startSync(self, to)),
  comparisonSkipped: () => 'routine',
  hashesCompared({ from, isEqual, periodic }, self) {
    if (!isEqual) return undefined
    return periodic ? 'routine' : milestones.inSync(self, from)
  },
  valuesMerged: ({ from, isFinal }, self) => (isFinal ? milestones.syncDone(self, from) : undefined),
  inSyncReceived: ({ periodic }) => (periodic ? 'routine' : undefined),

  requestSentToLeader: ({ op }, self) => (op.do === 'put' ? milestones.putSent(op.value) : milestones.getSent(self)),
  leaderReplied: ({ op, copy }) =>
    op.do === 'put' ? milestones.putOkViaLeader(op.value, op.acks.length) : markResult({ copy }),
  leaderRefused: markFailure,
  leaderTimedOut: ({ op, newLeader }) =>
    op.status === 'pending' ? milestones.requestFailover(newLeader) : markFailure({ op }),
  putAcknowledged: (_, self) => milestones.ackPut(self),
  failoverStarted: (_, self) => milestones.startFailover(self),
  becameLeader: (_, self) => milestones.becomeLeader(self),
  rejectionReceived: ({ stepsDown }, self) => (stepsDown ? milestones.stepDown(self) : undefined),
}
