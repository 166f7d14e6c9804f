import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import type { DhtFact } from '../../protocols/dht/facts.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { HEAL_NETWORK_REMEDY } from '../explanation.ts'
import { nodesInSentence } from '../nodesInSentence.ts'
import { nodeInSentence, say } from '../sentence.ts'

/** Returns "Node 4", for the start of a sentence. */
export const dhtNodeAtSentenceStart = (id: Address): Sentence => say`Node ${nodeInSentence(id)}`

/** Returns "node 4", for the middle of a sentence. */
export const dhtNodeInSentence = (id: Address): Sentence => say`node ${nodeInSentence(id)}`

/** Returns "node 4", "nodes 4 and 8" or "nodes 4, 8 and 12". */
export const dhtNodeListInSentence = (ids: readonly Address[]): Sentence =>
  say`${ids.length === 1 ? 'node ' : 'nodes '}${nodesInSentence(ids)}`

/** Like `dhtNodeListInSentence`, but for more than three nodes it returns only their count. */
export const fewDhtNodesInSentence = (ids: readonly Address[]): Sentence =>
  ids.length === 0 || ids.length > 3 ? [`${ids.length || 'no'} nodes`] : dhtNodeListInSentence(ids)

export const PARTITIONED_NETWORK_PROBLEM: BlockedWorkExplanation = {
  says: say`The network is partitioned`,
  remedy: HEAL_NETWORK_REMEDY,
}

export const describeMissingDhtReply = (self: Address, from: Address): Sentence =>
  say`${dhtNodeAtSentenceStart(self)} gets no reply from ${dhtNodeInSentence(from)}`

export const describeIgnoredDhtReply = (self: Address, from: Address, reason: string): Sentence =>
  say`${dhtNodeAtSentenceStart(self)} ignores the reply from ${dhtNodeInSentence(from)}, because ${reason}`

export const dhtSentences = {
  duplicateDiscarded: ({ from }, self) => ({
    says: say`${dhtNodeAtSentenceStart(self)} discards the duplicate, because it has already received this message from ${dhtNodeInSentence(from)}`,
  }),
  // Each crash is a step of its own, but only the last one gets a sentence, which describes all of them.
  crashedWithOthers: ({ count, liveBefore, isLast }) =>
    isLast
      ? {
          says: say`${formatWithSeparators(count)} of the ${formatWithSeparators(liveBefore)} nodes crash at the same time`,
        }
      : [],
} satisfies SentencesByFactKind<DhtFact>
