import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { hasWrongOverlayLookupResult, type OverlayLookupVerdict } from '../../protocols/overlays/checkAnswer.ts'
import type { OverlayFact } from '../../protocols/overlays/facts.ts'
import { overlayProtocol } from '../../protocols/overlays/protocol.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { dhtSentences, dhtNodeInSentence as node } from '../dht/sentences.ts'
import { say, wrongValueInSentence } from '../sentence.ts'
import { canOverlaySentences } from './canSentences.ts'
import { kademliaOverlaySentences } from './kademliaSentences.ts'
import { OVERLAY_MILESTONES_BY_PROPERTY, overlayTimelineMarks } from './milestones.ts'
import { prefixOverlaySentences } from './prefixSentences.ts'
import { sentencesCommonToOverlays } from './sharedSentences.ts'
import { overlayStory } from './story/overlayStory.ts'
import { findUnfinishedOverlayWork } from './stuckWork.ts'

const sentences: SentencesByFactKind<OverlayFact, DhtId> = {
  ...dhtSentences,
  duplicateDiscarded: (fact, self) => ({ line: 'receive.duplicate', ...dhtSentences.duplicateDiscarded(fact, self) }),
  ...sentencesCommonToOverlays,
  ...canOverlaySentences,
  ...prefixOverlaySentences,
  ...kademliaOverlaySentences,
}

export const narratedOverlayProtocol = withNarration(overlayProtocol, {
  facts: createFactNarration(sentences, overlayTimelineMarks),
  milestonesOfProperty: (name) => OVERLAY_MILESTONES_BY_PROPERTY[name],
  stuck: findUnfinishedOverlayWork,
  story: overlayStory,
  remark(operation) {
    if (!hasWrongOverlayLookupResult(operation)) return undefined
    const { responsible } = operation.judgement as OverlayLookupVerdict
    return say`, which is ${wrongValueInSentence('wrong')}: ${responsible === null ? 'no live node' : node(responsible)} is responsible`
  },
  // Do not show the loss of a maintenance message as a step of its own. The user sees the timeout that follows instead.
  isLossRoutine: (message) =>
    message.kind === 'find_node' ? message.isUpkeep : ['probe', 'survey', 'ping'].includes(message.kind),
})
