import type { LeaderBasedReplicationFact } from '../../protocols/quorum/facts.ts'
import { formatQuorumMessage, formatReplicaValue } from '../../protocols/quorum/messages.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, keyInSentence, messageInSentence, nodeInSentence, say } from '../sentence.ts'
import {
  clientAtSentenceStart,
  clientInSentence,
  formatReplyCountTowardQuorum,
  formatWriteIsNewerCondition,
  keyUpdateInSentence,
  quorumCallInSentence,
  quorumOutcomeInSentence,
  replicasInSentence,
  replicaValueInSentence,
} from './phrases.ts'
import { WRITE_ACCEPTED_EXPLANATION } from './replicaSentences.ts'

export const leaderBasedReplicationSentences: SentencesByFactKind<LeaderBasedReplicationFact> = {
  requestSentToLeader: ({ op, to }, self) => ({
    line: 'ask.send',
    value: `${to}, term ${op.term}`,
    says: say`${clientAtSentenceStart(self)} calls ${quorumCallInSentence(op)}`,
    sends: say`sends the request to the leader ${nodeInSentence(to)}`,
  }),
  requestRedirected: ({ op, from, to }, self) => ({
    line: 'ask.deposed',
    value: `term ${op.term}`,
    says: say`${clientAtSentenceStart(self)} learns from ${nodeInSentence(from)} that ${changedValueInSentence(`${to} is the leader`)} of term ${String(op.term)}`,
    sends: say`resends ${quorumCallInSentence(op)} to ${nodeInSentence(to)}`,
  }),
  leaderReplied: ({ op, from, copy }, self) => ({
    line: 'ask.return',
    value: op.do === 'put' ? 'ok' : formatReplicaValue(copy),
    says: say`${clientAtSentenceStart(self)} receives the reply of the leader ${nodeInSentence(from)}, so ${quorumOutcomeInSentence(op, copy)}${op.do === 'put' ? say`. The write is confirmed on ${replicasInSentence(op.acks)}` : []}`,
  }),
  leaderRefused: ({ op, from }, self) => ({
    line: 'ask.return',
    value: 'refused',
    says: say`${clientAtSentenceStart(self)} learns that the leader ${nodeInSentence(from)} refused the write, so ${quorumOutcomeInSentence(op)}`,
  }),
  leaderTimedOut({ op, oldLeader, newLeader, term }, self) {
    const says = say`${clientAtSentenceStart(self)} times out waiting for the leader ${nodeInSentence(oldLeader)}`
    return [
      { line: 'ask.timeout', value: `term ${term}` },
      op.status === 'pending'
        ? {
            says,
            sends: say`asks replica ${nodeInSentence(newLeader)} to become the leader of ${changedValueInSentence(`term ${term}`)} and to handle ${quorumCallInSentence(op)}`,
          }
        : {
            says: say`${says}, so ${quorumOutcomeInSentence(op)}. Its next request will go to ${nodeInSentence(newLeader)}`,
          },
    ]
  },
  lateReplyIgnored: ({ from, message }, self) => ({
    line: 'ask.return',
    says: say`${clientAtSentenceStart(self)} ignores the message ${messageInSentence(formatQuorumMessage(message))} from ${nodeInSentence(from)}, because the operation has already ended`,
  }),

  termChecked({ from, message, currentTerm }, self) {
    const { kind, term } = message
    const outcome = term < currentTerm
    const line = kind === 'request' ? 'lead.if' : 'follow.if'
    const check = { line, value: `${term} < ${currentTerm}`, outcome }
    if (!outcome) return kind === 'collect' ? [] : check
    const rejects = say`Replica ${nodeInSentence(self)} rejects the`
    if (kind === 'collect')
      return {
        line,
        says: say`${rejects} request from ${nodeInSentence(from)}, because term ${term} is over`,
        sends: say`replies that the current term is ${currentTerm}`,
      }
    return {
      ...check,
      says:
        kind === 'forward'
          ? say`${rejects} value ${formatReplicaValue(message.copy)}, because it comes from the leader of an old term`
          : say`${rejects} request, because term ${term} is over`,
      sends: say`tells ${kind === 'forward' ? nodeInSentence(from) : clientInSentence(from)} that the current term is ${currentTerm}`,
    }
  },
  leaderRead: ({ to, key, copy, wasQueued }, self) => ({
    line: 'lead.reply',
    value: formatReplicaValue(copy),
    says: wasQueued
      ? undefined
      : say`The leader ${nodeInSentence(self)} reads the value ${formatReplicaValue(copy)} for ${keyInSentence(key)}`,
    sends: say`responds to ${clientInSentence(to)} with ${replicaValueInSentence(copy)}`,
  }),
  duplicatePutIgnored: ({ value }, self) => ({
    line: 'lead.if',
    says: say`The leader ${nodeInSentence(self)} ignores a duplicate request to write the value ${value}`,
  }),
  putOrdered: ({ key, copy, waitsForFollowers }, self) => ({
    ...WRITE_ACCEPTED_EXPLANATION,
    says: waitsForFollowers
      ? say`The leader ${nodeInSentence(self)} assigns sequence number ${String(copy.version.index)} to the write of ${keyInSentence(key)} = ${copy.value}`
      : undefined,
  }),
  putForwarded: ({ copy, followers }) => ({
    line: 'lead.forward',
    value: formatReplicaValue(copy),
    sends: say`forwards the value ${replicaValueInSentence(copy)} to ${replicasInSentence(followers)}`,
  }),
  putCommitted: (fact, self) => ({
    line: 'lead.apply',
    says: fact.isNewer
      ? say`The leader ${nodeInSentence(self)} updates ${keyUpdateInSentence(fact)}`
      : say`Replica ${nodeInSentence(self)} now knows that enough followers store the value ${formatReplicaValue(fact.copy)}`,
  }),
  putAcknowledged: ({ to }) => ({
    line: 'lead.reply',
    value: 'ok',
    sends: say`replies ${messageInSentence('ok')} to ${clientInSentence(to)}`,
  }),
  lateForwardingStarted: (_, self) => ({
    says: say`Replica ${nodeInSentence(self)} starts to replicate the writes that it acknowledged as the leader`,
  }),
  forwardedPutReceived: (fact, self) => [
    WRITE_ACCEPTED_EXPLANATION,
    {
      line: 'follow.store',
      value: formatWriteIsNewerCondition(fact),
      outcome: fact.isNewer,
      says: fact.isNewer
        ? say`Follower ${nodeInSentence(self)} updates ${keyUpdateInSentence(fact)}`
        : say`Follower ${nodeInSentence(self)} keeps the value ${formatReplicaValue(fact.old)} for ${keyInSentence(fact.key)}, which is already up to date`,
      sends: say`sends an ${messageInSentence('ack')} to the leader ${nodeInSentence(fact.from)}`,
    },
  ],
  followerAckIgnored: ({ from }, self) => ({
    says: say`Replica ${nodeInSentence(self)} ignores a late or duplicate acknowledgment from replica ${nodeInSentence(from)}`,
  }),
  followerAckCounted({ from, entry: { copy, acks, answered, operation }, ackAfter }, self) {
    const learns = say`The leader ${nodeInSentence(self)} learns that follower ${nodeInSentence(from)}`
    if (answered)
      return {
        line: 'lead.forward',
        says: say`${learns} also stored the value ${formatReplicaValue(copy)}. The write is already complete`,
      }
    const outcome = acks.length > ackAfter
    const check = {
      line: 'lead.wait',
      value: formatReplyCountTowardQuorum(acks.length - 1, ackAfter, 'follower'),
      outcome,
    }
    if (!outcome)
      return {
        ...check,
        says: say`${learns} stored the value ${formatReplicaValue(copy)}. It waits for more followers`,
      }
    return operation === null
      ? check
      : { ...check, says: say`Follower ${nodeInSentence(from)} has confirmed the write` }
  },

  failoverStarted: ({ term, replicas }, self) => ({
    line: 'take.collect',
    value: `term ${term}`,
    says: say`Replica ${nodeInSentence(self)} ${changedValueInSentence('starts the failover')} to become the leader of term ${term}`,
    sends: replicas.length > 0 ? say`asks ${replicasInSentence(replicas)} for the latest value` : undefined,
  }),
  requestQueued: ({ from }, self) => ({
    line: 'take.adopt',
    says: say`Replica ${nodeInSentence(self)} queues the request from ${clientInSentence(from)} until the failover is complete`,
  }),
  latestValuesRequestedAgain: ({ term, replicas }) => ({
    line: 'take.collect',
    value: `term ${term}`,
    sends: say`asks ${replicasInSentence(replicas)} for the latest value again`,
  }),
  latestValueSent: ({ to, term, copy }, self) => ({
    line: 'take.collect',
    value: formatReplicaValue(copy),
    says: say`Replica ${nodeInSentence(self)} accepts ${nodeInSentence(to)} as the leader of term ${term}`,
    sends: say`replies with its latest value, ${replicaValueInSentence(copy)}`,
  }),
  latestValueIgnored: ({ from }, self) => ({
    says: say`Replica ${nodeInSentence(self)} ignores the value from ${nodeInSentence(from)}, because the failover no longer needs that value`,
  }),
  latestValueMerged: ({ from, copy, newest, count, need }, self) => ({
    line: 'take.adopt',
    value: formatReplyCountTowardQuorum(count, need, 'replica'),
    says: say`Replica ${nodeInSentence(self)} receives the value ${formatReplicaValue(copy)} from ${nodeInSentence(from)} and keeps the newest, ${formatReplicaValue(newest)}`,
  }),
  becameLeader: ({ term }) => ({
    line: 'take.lead',
    value: `term ${term}`,
    says: say`It ${changedValueInSentence(`becomes the leader of term ${term}`)}`,
  }),
  rejectionReceived: ({ from, term, oldTerm, stepsDown }, self) => ({
    line: 'follow.if',
    value: `term ${Math.max(term, oldTerm)}`,
    says:
      term > oldTerm
        ? say`Replica ${nodeInSentence(self)} learns from ${nodeInSentence(from)} that term ${term} has begun${stepsDown ? say` with a new leader, so it ${changedValueInSentence('steps down')}` : []}`
        : say`Replica ${nodeInSentence(self)} ignores the rejection from ${nodeInSentence(from)}, because it already knows that term ${term} has begun`,
  }),
}
