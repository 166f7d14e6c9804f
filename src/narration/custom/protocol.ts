import { loadCustomProtocol } from '../../protocols/custom/protocol.ts'
import { narrateFacts, withNarration } from '../narrateFacts.ts'
import { customSentences, describeCustomEvent } from './sentences.ts'
import { explainStoppedRun } from './stoppedRun.ts'

export const loadNarratedCustomProtocol = async () =>
  withNarration(await loadCustomProtocol(), {
    facts: narrateFacts(customSentences, { startedWithoutEffect: () => 'routine' }),
    stuck: explainStoppedRun,
    describeEvent: describeCustomEvent,
  })
