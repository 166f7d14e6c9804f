import type { Sentence } from '../../engine/record/stepNote.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { MERKLE_ROOT_PATH } from '../../protocols/quorum/anti-entropy/merkle.ts'
import type { AntiEntropyCost, AntiEntropyFact, WriteArrivingAtReplica } from '../../protocols/quorum/facts.ts'
import { formatReplicaValue } from '../../protocols/quorum/messages.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../sentence.ts'

const IN_SYNC = messageInSentence('“in sync”')

/** Compares the data that anti-entropy sent with the data that a full transfer would send. */
const formatCost = ({ spent, keys }: AntiEntropyCost) =>
  `Anti-entropy sent ${formatCount(spent.hashes, 'hash', 'hashes')} and ${formatCount(spent.copies, 'value')}; a full transfer would send ${formatCount(keys, 'value')}`

function describeUpdates(updates: readonly WriteArrivingAtReplica[]): Sentence {
  const [first] = updates
  if (first === undefined) return say`finds no newer values to store`
  const change = `key ${first.key} from ${formatReplicaValue(first.old)} to ${formatReplicaValue(first.copy)}`
  return say`updates ${changedValueInSentence(updates.length === 1 ? change : `${updates.length} keys`)}`
}

export const antiEntropySentences: SentencesByFactKind<AntiEntropyFact> = {
  comparisonStarted: ({ to, rootHash, keys }, self) => ({
    line: 'sync.start',
    value: rootHash,
    says: say`Replica ${nodeInSentence(self)} starts anti-entropy with ${nodeInSentence(to)} for ${formatCount(keys, 'key')}`,
    sends: say`sends the ${messageInSentence('root hash')} of its Merkle tree`,
  }),
  comparisonSkipped: ({ to }, self) => ({
    line: 'sync.start',
    says: say`Replica ${nodeInSentence(self)} skips this anti-entropy round, because its comparison with ${nodeInSentence(to)} is still running`,
  }),
  comparisonMessageIgnored: ({ from }, self) => ({
    says: say`Replica ${nodeInSentence(self)} ignores a duplicate or outdated anti-entropy message from ${nodeInSentence(from)}`,
  }),
  hashesCompared({ from, hashes, isEqual }, self) {
    const [first] = hashes
    const count = hashes.filter(({ received, own }) => received !== own).length
    const where = first?.path === MERKLE_ROOT_PATH ? 'the root hash' : `${count} of ${hashes.length} hashes`
    return [
      {
        line: 'sync.if',
        value: hashes.length === 1 ? `${first?.received} ≠ ${first?.own}` : `${hashes.length} hashes`,
        outcome: !isEqual,
      },
      isEqual
        ? {
            line: 'sync.same',
            says: say`Replica ${nodeInSentence(self)} finds that its hash matches the hash from ${nodeInSentence(from)}, so their data is the same`,
            sends: say`replies ${IN_SYNC}`,
          }
        : {
            says: say`Replica ${nodeInSentence(self)} compares Merkle trees with ${nodeInSentence(from)} and finds that ${changedValueInSentence(`${where} ${count === 1 ? 'differs' : 'differ'}`)}`,
          },
    ]
  },
  childHashesSent: ({ count }) => ({
    line: 'sync.down',
    value: `${count} hashes`,
    sends: say`sends the ${messageInSentence(`${count} hashes`)} of the next tree level`,
  }),
  leafValuesSent({ count, leafCount }) {
    const leaves = leafCount === 1 ? 'that leaf' : 'those leaves'
    return {
      line: 'sync.leaf',
      value: formatCount(count, 'key'),
      sends:
        count === 0
          ? say`replies that it has ${messageInSentence('no values')} in ${leaves}`
          : say`sends its ${formatCount(count, 'value')} in ${leaves}`,
    }
  },
  valuesMerged: (fact, self) => ({
    line: 'sync.merge',
    value: formatCount(fact.updates.length, 'key'),
    says: say`Replica ${nodeInSentence(self)} ${describeUpdates(fact.updates)}${fact.isFinal ? `. ${formatCost(fact)}` : ''}`,
  }),
  newerValuesReturned: ({ to, count }) => ({
    sends:
      count > 0
        ? say`sends ${messageInSentence(formatCount(count, 'newer value'))} back to ${nodeInSentence(to)}`
        : say`has no newer values for ${nodeInSentence(to)}, so it replies ${IN_SYNC}`,
  }),
  inSyncReceived: (fact, self) => ({
    line: 'sync.same',
    says: say`Replica ${nodeInSentence(self)} learns that ${nodeInSentence(fact.from)} has ${fact.wasEqual ? 'the same data' : 'nothing newer'}. ${formatCost(fact)}`,
  }),
}
