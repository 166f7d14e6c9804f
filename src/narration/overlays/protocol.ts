import type { DhtFact } from '../../protocols/dht/facts.ts'
import { overlayProtocol } from '../../protocols/overlays/protocol.ts'
import { dhtMarks } from '../dht/milestones.ts'
import { dhtSentences } from '../dht/sentences.ts'
import { narrateFacts, withNarration } from '../narrateFacts.ts'

export const narratedOverlayProtocol = withNarration(overlayProtocol, {
  facts: narrateFacts<DhtFact>(
    {
      ...dhtSentences,
      duplicateDiscarded: (fact, self) => ({
        line: 'receive.duplicate',
        ...dhtSentences.duplicateDiscarded(fact, self),
      }),
    },
    { ...dhtMarks, duplicateDiscarded: () => 'routine' },
  ),
})
