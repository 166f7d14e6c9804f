import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence, StepExplanation } from '../../engine/record/stepNote.ts'
import { distinctItems, withoutItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { QuorumClientFact } from '../../protocols/quorum/facts.ts'
import {
  type FallbackAssignment,
  formatQuorumMessage,
  formatReplicaValue,
  type QuorumGetState,
  type QuorumPutState,
  type ReadRepairState,
} from '../../protocols/quorum/messages.ts'
import { formatVectorClock } from '../../protocols/quorum/versions.ts'
import {
  countVotes,
  firstRepliesFormingQuorum,
  type QuorumLevel,
  sendersOfReplies,
} from '../../protocols/quorum/votes.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say, wrongValueInSentence } from '../sentence.ts'
import {
  clientAtSentenceStart,
  clientInSentence,
  formatQuorumProgress,
  formatQuorumSize,
  quorumCallInSentence,
  quorumOutcomeInSentence,
  replicasInSentence,
  replicaValueInSentence,
} from './phrases.ts'

const formatAcks = (op: QuorumPutState) => formatQuorumProgress(op.acks, op, 'ack')
const formatResponses = (op: QuorumGetState) =>
  formatQuorumProgress(sendersOfReplies(firstRepliesFormingQuorum(op.answers, op)), op, 'response')
const distinctValues = ({ answers }: QuorumGetState) =>
  distinctItems(answers.map(({ copy }) => formatReplicaValue(copy)))

/** Returns a phrase such as " with W = ALL" for a request that overrides the scenario's W or R. */
const formatOwnLevel = (letter: 'W' | 'R', level: QuorumLevel | undefined) =>
  level === undefined ? '' : ` with ${letter} = ${level}`

const formatFallbacks = (fallbacks: readonly FallbackAssignment[]) =>
  fallbacks.map(({ home, node }) => `${node} for ${home}`).join(', ')

const describeMissingReplies = (self: Address, nodes: readonly Address[], reply = 'reply') =>
  say`${clientAtSentenceStart(self)} gets no ${reply} from ${replicasInSentence(nodes)} in time`

function checkRefusals(
  { refused, votes, need }: QuorumPutState,
  totalVotes: number,
  outcome: boolean,
): StepExplanation {
  const count = countVotes(refused, votes)
  return {
    line: 'put.failed',
    value: votes ? `${totalVotes - count} < ${need}` : `${count} > ${totalVotes} − ${need}`,
    outcome,
  }
}

/**
 * Says which replicas stored the value of an unsuccessful put. A node that did not reply may have stored it too,
 * because its ack may have been lost.
 */
function describePartialWrite({ replicas, standIns, acks, refused, newerAt = [] }: QuorumPutState): Sentence {
  const stored = withoutItems(acks, newerAt)
  const asked = [...replicas, ...standIns.map(({ node }) => node)]
  const silent = asked.filter((name) => !acks.includes(name) && !refused.includes(name))
  if (stored.length === 0) return silent.length === 0 ? [] : say`. Some replicas may still store the value`
  const others = silent.length === 0 ? [] : say`, and ${replicasInSentence(silent)} may have stored it too`
  return say`. Still, ${replicasInSentence(stored)} stored the value${others}`
}

/** Returns the fields of a get's read repair, together with phrases that the sentences about this repair share. */
function describeRepair({ repair, votes }: QuorumGetState) {
  const state = repair as ReadRepairState
  const { copy, acks, need, isSuperseded } = state
  const value = formatReplicaValue(copy)
  return {
    ...state,
    value,
    /** The value on the replicas that acknowledged the repair, as far as the client knows. */
    confirmed: `the value ${value}${isSuperseded ? ' or a newer one' : ''}`,
    progress: formatQuorumProgress(acks, { need, votes }, 'replica'),
    quorum: votes ? `replicas with ${formatCount(need, 'vote')}` : formatCount(need, 'replica'),
    isSingular: need === 1 && !votes,
  }
}

export const quorumClientSentences: SentencesByFactKind<QuorumClientFact> = {
  putStarted({ op, level }, self) {
    const { replicas } = op
    const { clock } = op.version
    const withClock = clock ? ` ${level ? 'and' : 'with'} vector clock ${formatVectorClock(clock)}` : ''
    return {
      line: 'put.send',
      value: replicas.length <= 3 ? replicas.join(', ') : `${replicas.length} replicas`,
      says: say`${clientAtSentenceStart(self)} calls ${quorumCallInSentence(op)}${formatOwnLevel('W', level)}${withClock}`,
      sends: say`sends the write to ${replicas.length > 3 ? `all ${replicas.length} replicas` : replicasInSentence(replicas)} and waits for ${formatQuorumSize(op, clock ? 'ack' : 'acknowledgment')}`,
    }
  },
  ackReceived: ({ op, from, hasNewer }, self) =>
    op.status === 'pending'
      ? {
          line: 'put.wait',
          value: formatAcks(op),
          outcome: false,
          says: say`${clientAtSentenceStart(self)} learns that replica ${nodeInSentence(from)} ${hasNewer ? 'has a newer version' : 'stored the value'}. It has ${changedValueInSentence(formatAcks(op))} for ${quorumCallInSentence(op)} and keeps waiting`,
        }
      : {
          line: 'put.wait',
          value: 'late ack',
          says: say`${clientAtSentenceStart(self)} has already ${op.status === 'ok' ? 'completed' : 'reported the failure of'} ${quorumCallInSentence(op)}, so the late acknowledgment from ${hasNewer ? say`${nodeInSentence(from)}, which keeps a newer version,` : say`replica ${nodeInSentence(from)}`} changes nothing`,
        },
  putSucceeded: ({ op }, self) => [
    { line: 'put.wait', value: formatAcks(op), outcome: true },
    {
      line: 'put.ok',
      says: say`${clientAtSentenceStart(self)} has ${formatAcks(op)}, from ${replicasInSentence(op.acks)}. The write quorum is complete, so ${quorumOutcomeInSentence(op)}`,
    },
  ],
  refusalIgnored: ({ op, from, isDuplicate }, self) => ({
    line: 'put.wait',
    says: say`${clientAtSentenceStart(self)} ignores the refusal from replica ${nodeInSentence(from)}, because ${quorumCallInSentence(op)} has already ${isDuplicate ? 'counted a reply from it' : 'returned'}`,
  }),
  refusalCounted: ({ op, from, nodeCount, totalVotes, isSloppy, hasFallback }, self) => [
    checkRefusals(op, totalVotes, false),
    hasFallback
      ? { says: say`${clientAtSentenceStart(self)} learns that node ${nodeInSentence(from)} refused the write` }
      : {
          line: 'put.wait',
          value: formatAcks(op),
          says: say`${clientAtSentenceStart(self)} learns that ${nodeInSentence(from)} refused the write. It keeps waiting, because ${formatCount(nodeCount - op.refused.length, isSloppy ? 'other node' : 'other replica')} could still form a write quorum, as far as it knows`,
        },
  ],
  putFailed: ({ op, totalVotes }, self) => ({
    ...checkRefusals(op, totalVotes, true),
    says: say`${clientAtSentenceStart(self)} can no longer get ${formatQuorumSize(op, 'acknowledgment')}, so ${quorumOutcomeInSentence(op)}${describePartialWrite(op)}`,
  }),
  putTimedOut: ({ op }, self) => ({
    line: op.status === 'ok' ? 'put.local' : 'put.timeout',
    value: formatAcks(op),
    says:
      op.status === 'ok'
        ? say`${clientAtSentenceStart(self)} has an acknowledgment only from ${replicasInSentence(op.acks)}. To stay available, ${quorumOutcomeInSentence(op)} with only ${formatAcks(op)}`
        : say`${clientAtSentenceStart(self)} times out with only ${formatAcks(op)}, so ${quorumOutcomeInSentence(op)}${describePartialWrite(op)}`,
  }),
  acksOverdue: ({ nodes }, self) => ({ says: describeMissingReplies(self, nodes) }),
  writeSentToFallbacks: ({ fallbacks }) => ({
    line: 'put.standIn',
    value: formatFallbacks(fallbacks),
    sends: say`sends the write to ${replicasInSentence(fallbacks.map(({ node }) => node))} as a fallback, with a hint (sloppy quorum)`,
  }),
  hintsRequested({ value, homes, holder }, self) {
    // Say "no acknowledgment" instead of "no reply", because `homes` includes the replicas that replied with a refusal.
    const says = describeMissingReplies(self, homes, 'acknowledgment')
    return holder === undefined
      ? { line: 'put.hint', says: say`${says}, so no replica can store a hint` }
      : {
          line: 'put.hint',
          value: `${holder} for ${homes.join(', ')}`,
          says,
          sends: say`asks replica ${nodeInSentence(holder)} to store the value ${messageInSentence(value)} as a hint`,
        }
  },
  hintAcknowledged: ({ op, from, home }, self) => ({
    line: 'put.hint',
    value: formatAcks(op),
    says: say`${clientAtSentenceStart(self)} learns that replica ${nodeInSentence(from)} stores a hint for ${nodeInSentence(home)}. The quorum is not sloppy, so a hint does not count toward W`,
  }),

  getStarted: ({ op, level }, self) => ({
    line: 'get.send',
    value: op.asked.length <= 4 ? op.asked.join(', ') : `${op.asked.length} replicas`,
    says: say`${clientAtSentenceStart(self)} calls ${quorumCallInSentence(op)}${formatOwnLevel('R', level)}`,
    sends: say`sends a read request to ${replicasInSentence(op.asked)} and waits for ${formatQuorumSize(op, 'response')}`,
  }),
  responseCounted: ({ op, from, copy, hasQuorum }, self) => ({
    line: 'get.wait',
    value: formatResponses(op),
    outcome: hasQuorum,
    says: hasQuorum
      ? undefined
      : say`${clientAtSentenceStart(self)} receives ${changedValueInSentence(`the value ${formatReplicaValue(copy)}`)} from replica ${nodeInSentence(from)}. It has ${formatResponses(op)} for ${quorumCallInSentence(op)} and keeps waiting`,
  }),
  // The sentence repeats the get's result, because this step is often the last one that the user sees.
  lateResponseReceived: ({ op, from, copy, result, isNewer }, self) => ({
    line: 'get.wait',
    value: 'late response',
    says:
      result === undefined
        ? say`${clientAtSentenceStart(self)} receives the value ${formatReplicaValue(copy)} from replica ${nodeInSentence(from)} too late to change the result of ${quorumCallInSentence(op)}`
        : isNewer
          ? say`${clientAtSentenceStart(self)} has already returned ${wrongValueInSentence(`the outdated value ${formatReplicaValue(result)}`)}, because the newer value ${formatReplicaValue(copy)} from ${nodeInSentence(from)} came too late for its read quorum`
          : say`${clientAtSentenceStart(self)} has already returned the value ${formatReplicaValue(result)} for ${quorumCallInSentence(op)}, so the late response from replica ${nodeInSentence(from)} does not change the result`,
  }),
  responsesCompared: ({ op, differ }) => ({
    line: 'get.differ',
    value: distinctValues(op).join(' ≠ '),
    outcome: differ,
  }),
  getSucceeded({ op, copy, takesFirstResponse }, self) {
    const values = distinctValues(op)
    const list =
      values.length === 2 || values.length === 3 ? ` (${values.slice(0, -1).join(', ')} and ${values.at(-1)})` : ''
    const choice = takesFirstResponse ? ', the first value to arrive' : ', the newest value'
    const reason = copy?.siblings ? ', which are concurrent versions' : values.length > 1 ? choice : ''
    return {
      line: 'get.return',
      value: formatReplicaValue(copy),
      says: say`${clientAtSentenceStart(self)} has ${formatResponses(op)}${list}, so ${quorumOutcomeInSentence(op, copy)}${reason}`,
    }
  },
  readSentToFallbacks: ({ fallbacks }, self) => ({
    line: 'get.standIn',
    value: formatFallbacks(fallbacks),
    says: describeMissingReplies(
      self,
      fallbacks.map(({ home }) => home),
    ),
    sends: say`asks ${replicasInSentence(fallbacks.map(({ node }) => node))} instead (sloppy quorum)`,
  }),
  getRetried: ({ op, replicas }, self) => ({
    line: 'get.timeout',
    value: formatResponses(op),
    says: say`${clientAtSentenceStart(self)} times out with only ${formatResponses(op)}`,
    sends: say`sends the read request to the rest of the replica set: ${replicasInSentence(replicas)}`,
  }),
  getTimedOut: ({ op, copy }, self) =>
    op.status === 'ok'
      ? {
          line: 'get.local',
          value: formatReplicaValue(copy),
          says: say`${clientAtSentenceStart(self)} has a response only from ${replicasInSentence(sendersOfReplies(op.answers))}. To stay available, ${quorumOutcomeInSentence(op, copy)} without a quorum`,
        }
      : {
          line: 'get.unavailable',
          value: formatResponses(op),
          says: say`${clientAtSentenceStart(self)} times out with only ${formatResponses(op)}. Without a read quorum, ${quorumOutcomeInSentence(op)}`,
        },

  asyncRepairSent: ({ copy, replicas }) => ({
    line: 'get.repair',
    value: replicas.join(', '),
    sends: say`sends ${replicaValueInSentence(copy)} to ${replicasInSentence(replicas)} as a read repair`,
  }),
  blockingRepairStarted({ op, isWriteBack }, self) {
    const { value, to, acks, need, quorum, isSingular } = describeRepair(op)
    const waits =
      countVotes(acks, op.votes) < need ? ` and waits until ${quorum} ${isSingular ? 'has' : 'have'} the value` : ''
    return {
      line: 'get.repair',
      value,
      says: say`${clientAtSentenceStart(self)} has ${formatResponses(op)}, and ${changedValueInSentence(`the newest value is ${value}`)}`,
      sends: say`${isWriteBack ? 'writes' : 'sends'} ${messageInSentence(value)} ${isWriteBack ? 'back to' : 'to'} ${replicasInSentence(to)}${waits}`,
    }
  },
  repairAckReceived({ op, from, hasNewer, isDuplicate }, self) {
    const { value, confirmed, progress, acks, need, isRevised } = describeRepair(op)
    const learns = say`${clientAtSentenceStart(self)} learns that replica ${nodeInSentence(from)} has`
    if (op.status === 'pending' && !isDuplicate)
      return {
        line: 'get.acks',
        value: progress,
        outcome: false,
        says: say`${learns} ${confirmed}. Only ${op.votes ? 'replicas with ' : ''}${changedValueInSentence(progress)} ${acks.length === 1 && !op.votes ? 'has' : 'have'} confirmed it, so ${quorumCallInSentence(op)} keeps waiting`,
      }
    // If the get sent two different repairs, the ack may belong to either, so the sentence names no value.
    const stored = isRevised ? 'stored a repaired value' : `stored the value ${value}`
    return {
      line: need === 0 ? 'get.repair' : 'get.acks',
      value: 'late ack',
      says: isDuplicate
        ? say`${clientAtSentenceStart(self)} ignores this acknowledgment, because it already knows that replica ${nodeInSentence(from)} has ${confirmed}`
        : say`${learns} ${hasNewer ? 'a newer version' : stored}. The read ${quorumCallInSentence(op)} has already returned`,
    }
  },
  repairRefusalIgnored: ({ op, from }, self) => ({
    says: say`${clientAtSentenceStart(self)} learns that replica ${nodeInSentence(from)} refused to store the value. The result of ${quorumCallInSentence(op)} does not depend on that replica`,
  }),
  repairRefusalCounted({ op, from }, self) {
    const { value, progress } = describeRepair(op)
    return {
      line: 'get.acks',
      value: progress,
      says: say`${clientAtSentenceStart(self)} learns that replica ${nodeInSentence(from)} refused the value ${value}. It keeps waiting for the other replicas`,
    }
  },
  repairSucceeded({ op }, self) {
    const { value, copy, confirmed, progress, acks } = describeRepair(op)
    return [
      { line: 'get.acks', value: progress, outcome: true },
      {
        line: 'get.return',
        value,
        says: say`${clientAtSentenceStart(self)} now knows that ${replicasInSentence(acks)} ${acks.length === 1 ? 'has' : 'have'} ${confirmed}. That is a write quorum, so ${quorumOutcomeInSentence(op, copy)}`,
      },
    ]
  },
  repairFailed({ op }, self) {
    const { value, quorum } = describeRepair(op)
    return {
      line: 'get.acks',
      says: say`${clientAtSentenceStart(self)} can no longer store the value ${value} on ${quorum}, because too many refused it, so ${quorumOutcomeInSentence(op)}`,
    }
  },
  repairTimedOut({ op }, self) {
    const { value, quorum, progress, isSingular } = describeRepair(op)
    return {
      line: 'get.unavailable',
      value: progress,
      says: say`${clientAtSentenceStart(self)} times out before ${quorum} ${isSingular ? 'confirms' : 'confirm'} the value ${value}, so ${quorumOutcomeInSentence(op)}`,
    }
  },

  duplicateReplyIgnored: ({ from, verb }, self) => ({
    line: `${verb}.wait`,
    says: say`${clientAtSentenceStart(self)} ignores a duplicate ${verb === 'put' ? 'acknowledgment' : 'response'} from replica ${nodeInSentence(from)}`,
  }),
  untrackedReplyIgnored: ({ from, message }, self) => ({
    says: say`${clientAtSentenceStart(self)} ignores the message ${messageInSentence(formatQuorumMessage(message))} from ${nodeInSentence(from)}, because it no longer tracks that operation`,
  }),
  clockSkewSet({ skew_us }, self) {
    const skew = skew_us === 0 ? 'correct again' : `${Math.abs(skew_us) / 1000} ms ${skew_us > 0 ? 'ahead' : 'behind'}`
    return {
      says: say`The clock of ${clientInSentence(self)} is now ${changedValueInSentence(skew)}. The timestamps of its writes come from this clock`,
    }
  },
  pendingOperationsLost: ({ count }, self) => ({
    says: say`${clientAtSentenceStart(self)} recovers, but it ${changedValueInSentence(`has lost track of ${formatCount(count, 'pending operation')}`)}`,
  }),
}
