import { loadCustomProtocol } from '../../protocols/custom/protocol.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'
import { customProtocolSentences, describeCustomProtocolEvent } from './sentences.ts'
import { explainWhichLimitEndedRun } from './stoppedRun.ts'
import { customProtocolStory } from './story/story.ts'
import { describeCustomProtocolTransition } from './transitionSentence.ts'

const milestones = defineMilestones({ violated: (invariant: string) => `${invariant} is violated` })

export const loadNarratedCustomProtocol = async () =>
  withNarration(await loadCustomProtocol(), {
    facts: createFactNarration(customProtocolSentences, { startedWithoutEffect: () => 'routine' }),
    milestonesOfProperty: (name) => ({ lost: () => milestones.violated(name) }),
    describeTransition: describeCustomProtocolTransition,
    stuck: explainWhichLimitEndedRun,
    story: customProtocolStory,
    describeEvent: describeCustomProtocolEvent,
  })
