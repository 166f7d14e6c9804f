import type { ModelCheckTransition } from '../../engine/checker/modelCheckResult.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { loadCustomProtocol } from '../../protocols/custom/protocol.ts'
import type { CustomAction } from '../../protocols/custom/state.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'
import { customProtocolSentences, describeCustomProtocolEvent } from './sentences.ts'
import { explainWhichLimitEndedRun } from './stoppedRun.ts'
import { customProtocolStory } from './story/story.ts'

/** Describes a transition of the model checker without running its handler, because the user's code may throw. */
function describeCustomProtocolTransition<M>(
  transition: ModelCheckTransition<M, unknown>,
  label: (message: M) => string,
): string {
  switch (transition.do) {
    case 'start':
      return 'The nodes start.'
    case 'fire':
      return `The timer "${(transition.timer as { kind: string }).kind}" fires at ${transition.node}.`
    case 'act': {
      const { do: verb, node } = transition.action
      if (verb === 'command') return `${node} runs the command "${fieldsOf<CustomAction>(transition.action).name}".`
      if (node !== undefined) return `${node} ${verb === 'crash' ? 'crashes' : 'recovers'}.`
      return verb === 'heal' ? 'The network partition heals.' : 'The network is partitioned.'
    }
    default: {
      const message = `"${label(transition.message)}" from ${transition.from}`
      if (transition.do === 'deliver') return `${transition.to} receives ${message}.`
      return `The network ${transition.do === 'drop' ? 'loses' : 'duplicates'} ${message} to ${transition.to}.`
    }
  }
}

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
