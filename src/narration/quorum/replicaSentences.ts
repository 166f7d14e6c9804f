import type { StepExplanation } from '../../engine/record/stepNote.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { QuorumReplicaFact } from '../../protocols/quorum/facts.ts'
import { MAX_HANDOFF_ATTEMPTS } from '../../protocols/quorum/hintedHandoff.ts'
import { formatReplicaValue } from '../../protocols/quorum/messages.ts'
import { haveSameVersions, listVersions } from '../../protocols/quorum/versions.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, keyInSentence, messageInSentence, nodeInSentence, say } from '../sentence.ts'
import {
  clientInSentence,
  formatWriteIsNewerCondition,
  keyUpdateInSentence,
  replicasInSentence,
  replicaValueInSentence,
} from './phrases.ts'

/**
 * Highlights the pseudocode line "if write fails" as false. Every write that a replica accepts starts with this note.
 */
export const WRITE_ACCEPTED_EXPLANATION: StepExplanation = {
  line: 'write.refuse',
  value: 'write fails',
  outcome: false,
}

export const quorumReplicaSentences: SentencesByFactKind<QuorumReplicaFact> = {
  refusalsScheduled: ({ count }, self) => ({
    line: 'write.refuse',
    says:
      count === 0
        ? say`Replica ${nodeInSentence(self)} accepts writes again`
        : say`Replica ${nodeInSentence(self)} is set to ${changedValueInSentence(`refuse its next ${count === 1 ? 'write' : `${count} writes`}`)}, to simulate a storage failure`,
  }),
  diskWiped: ({ valueCount }, self) => ({
    says: say`Replica ${nodeInSentence(self)} loses its disk, and with it ${changedValueInSentence(formatCount(valueCount, 'stored value'))}`,
  }),
  writeRefused: ({ key, old, copy }, self) => ({
    ...WRITE_ACCEPTED_EXPLANATION,
    outcome: true,
    says: say`Replica ${nodeInSentence(self)} fails to store the value ${formatReplicaValue(copy)}, so ${keyInSentence(key)} ${changedValueInSentence(`stays ${formatReplicaValue(old)}`)}`,
  }),
  refusalSent: ({ to }) => ({ sends: say`sends a ${messageInSentence('refusal')} to ${clientInSentence(to)}` }),
  valueStored(fact, self) {
    const { key, copy, stored, checksVersion } = fact
    return [
      WRITE_ACCEPTED_EXPLANATION,
      checksVersion ? { line: 'write.if', value: formatWriteIsNewerCondition(fact), outcome: true } : {},
      {
        line: 'write.store',
        says:
          listVersions(stored).length > listVersions(copy).length
            ? say`Replica ${nodeInSentence(self)} keeps ${changedValueInSentence(formatReplicaValue(stored))} as siblings for ${keyInSentence(key)}, because the writes are concurrent`
            : say`Replica ${nodeInSentence(self)} updates ${keyUpdateInSentence({ ...fact, copy: stored })}`,
      },
    ]
  },
  valueKept: (fact, self) => [
    WRITE_ACCEPTED_EXPLANATION,
    {
      line: 'write.if',
      value: formatWriteIsNewerCondition(fact),
      outcome: false,
      says: haveSameVersions(fact.old, fact.copy)
        ? say`Replica ${nodeInSentence(self)} already stores this version of ${keyInSentence(fact.key)}, so nothing changes`
        : say`Replica ${nodeInSentence(self)} keeps the value ${formatReplicaValue(fact.old)} for ${keyInSentence(fact.key)}, because the incoming value ${formatReplicaValue(fact.copy)} has an older version`,
    },
  ],
  unorderedUpdateApplied: (fact, self) => [
    WRITE_ACCEPTED_EXPLANATION,
    {
      line: 'apply.store',
      says: haveSameVersions(fact.old, fact.copy)
        ? say`Replica ${nodeInSentence(self)} applies the same update to ${keyInSentence(fact.key)} again, so the value stays ${formatReplicaValue(fact.copy)}`
        : say`Replica ${nodeInSentence(self)} applies updates in arrival order, so it changes ${keyUpdateInSentence(fact)}`,
    },
  ],
  ackSent: ({ to }) => ({
    line: 'write.ack',
    sends: say`sends an ${messageInSentence('ack')} to ${clientInSentence(to)}`,
  }),
  valueRead: ({ to, key, copy }, self) => ({
    line: 'read.return',
    value: formatReplicaValue(copy),
    says: say`Replica ${nodeInSentence(self)} ${copy ? `reads the value ${formatReplicaValue(copy)}` : 'has no value'} for ${keyInSentence(key)}`,
    sends: say`responds to ${clientInSentence(to)} with ${replicaValueInSentence(copy)}`,
  }),

  hintReceived: ({ home, key, copy, isNew, isSloppy }, self) => [
    WRITE_ACCEPTED_EXPLANATION,
    {
      line: 'write.hint',
      value: `${formatReplicaValue(copy)} for ${home}`,
      says: isNew
        ? say`${isSloppy ? 'Fallback node' : 'Replica'} ${nodeInSentence(self)} ${changedValueInSentence(`stores ${key} = ${formatReplicaValue(copy)} as a hint`)}, to deliver it to replica ${nodeInSentence(home)} later`
        : say`Node ${nodeInSentence(self)} already has a hint for replica ${nodeInSentence(home)} with this or a newer value of ${keyInSentence(key)}`,
    },
  ],
  handoffAttempted: ({ first, count, lastAttemptsTo }, self) => ({
    line: 'handoff.send',
    value: formatCount(count, 'hint'),
    says:
      lastAttemptsTo.length > 0
        ? say`Node ${nodeInSentence(self)} makes the ${changedValueInSentence(`last of ${MAX_HANDOFF_ATTEMPTS} attempts`)} to reach ${replicasInSentence(distinctItems(lastAttemptsTo))}`
        : say`Node ${nodeInSentence(self)} tries to deliver its hints (hinted handoff)`,
    sends:
      count === 1
        ? say`sends the stored value ${replicaValueInSentence(first.copy)} to replica ${nodeInSentence(first.home)}`
        : say`sends ${count} hints to the intended replicas`,
  }),
  handoffAckSent: ({ to }) => ({
    line: 'handoff.ack',
    sends: say`sends an ${messageInSentence('ack')} to node ${nodeInSentence(to)}, which held the hint`,
  }),
  handoffAckReceived: ({ from, copy, isHintDeleted }, self) =>
    isHintDeleted
      ? {
          line: 'handoff.delete',
          value: `${formatReplicaValue(copy)} for ${from}`,
          says: say`Node ${nodeInSentence(self)} ${changedValueInSentence('deletes the hint')}, because replica ${nodeInSentence(from)} has acknowledged the value ${formatReplicaValue(copy)}. The hinted handoff is complete`,
        }
      : {
          line: 'handoff.delete',
          says: say`Node ${nodeInSentence(self)} ignores the acknowledgment from replica ${nodeInSentence(from)}, because it no longer has a hint with the value ${formatReplicaValue(copy)}`,
        },
}
