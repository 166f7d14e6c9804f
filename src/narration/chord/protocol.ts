import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordFact } from '../../protocols/chord/facts.ts'
import { chordProtocol } from '../../protocols/chord/protocol.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { dhtSentences, dhtNodeInSentence as node } from '../dht/sentences.ts'
import { say } from '../sentence.ts'
import { zaveChordSentences } from './correctedSentences.ts'
import { chordFingerSentences } from './fingerSentences.ts'
import { chordLookupSentences } from './lookupSentences.ts'
import { chordMaintenanceSentences } from './maintenanceSentences.ts'
import { chordTimelineMarks } from './marks.ts'
import { chordMembershipSentences } from './membershipSentences.ts'
import { chordNotationOf } from './notation.ts'
import { CHORD_MILESTONES_BY_PROPERTY } from './repairMilestones.ts'
import { chordStorageSentences } from './storageSentences.ts'
import { chordStory } from './story/chordStory.ts'
import { findChordProblemsAtEndOfRun } from './stuckWork.ts'

const sentences: SentencesByFactKind<ChordFact, DhtId> = {
  ...dhtSentences,
  ...chordLookupSentences,
  ...chordFingerSentences,
  ...chordMaintenanceSentences,
  ...zaveChordSentences,
  ...chordMembershipSentences,
  ...chordStorageSentences,
}

export const narratedChordProtocol = withNarration(chordProtocol, {
  facts: createFactNarration(sentences, chordTimelineMarks),
  milestonesOfProperty: (name) => CHORD_MILESTONES_BY_PROPERTY[name],
  // The lecture's basic Chord has no timeouts (slide 13), so a query without a request number is never retried.
  explainLoss: (message, from) =>
    message.kind === 'query' && message.query.operation !== 0 && message.request === undefined
      ? say`Without successor lists, this protocol has no timeouts, so ${node(from)} will not retry`
      : undefined,
  notation: (config) => chordNotationOf((config ?? {}) as ChordConfig),
  stuck: findChordProblemsAtEndOfRun,
  story: chordStory,
})
