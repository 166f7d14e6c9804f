import { loadCustomProtocol } from '../../protocols/custom/protocol.ts'
import { defineMilestones } from '../defineMilestones.ts'
import { narrateFacts, withNarration } from '../narrateFacts.ts'
import { customSentences, describeCustomEvent } from './sentences.ts'
import { explainWhichLimitEndedRun } from './stoppedRun.ts'
import { describeCustomTransition } from './transitionSentence.ts'

const milestones = defineMilestones({ violated: (invariant: string) => `${invariant} is violated` })

export const loadNarratedCustomProtocol = async () =>
  withNarration(await loadCustomProtocol(), {
    facts: narrateFacts(customSentences, { startedWithoutEffect: () => 'routine' }),
    milestonesOfProperty: (name) => ({ lost: () => milestones.violated(name) }),
    describeTransition: describeCustomTransition,
    stuck: explainWhichLimitEndedRun,
    describeEvent: describeCustomEvent,
  })
