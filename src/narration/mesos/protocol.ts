import { isNodeUp } from '../../engine/kernel/world.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { MesosFact } from '../../protocols/mesos/facts.ts'
import { hasStandbyMaster, leadingMasterState, mesosLeaderOf } from '../../protocols/mesos/leader.ts'
import { MAX_MISSED_AGENT_REPORTS } from '../../protocols/mesos/master/agents.ts'
import { MAX_UNANSWERED_HEARTBEATS } from '../../protocols/mesos/master/frameworks.ts'
import { isMesosBackgroundMessage, mesosProtocol } from '../../protocols/mesos/protocol.ts'
import type { MesosWorld } from '../../protocols/mesos/world.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { nodeInSentence, say } from '../sentence.ts'
import { mesosAgentSentences } from './agentSentences.ts'
import { mesosAllocationSentences } from './allocationSentences.ts'
import { mesosFrameworkSentences } from './frameworkSentences.ts'
import { describeLeadingMasterCrash, mesosMembershipSentences } from './membershipSentences.ts'
import { mesosTimelineMarks } from './milestones.ts'
import { describeMesosParameters } from './parameters.ts'
import { masterAsSentenceSubject } from './phrases.ts'
import { mesosStory } from './story/story.ts'
import { diagnoseStuckMesosTasks } from './stuck.ts'
import { labelMesosMessage } from './taskLabels.ts'

const labeledProtocol = {
  ...mesosProtocol,
  display: { ...mesosProtocol.display, parameters: describeMesosParameters },
  label: labelMesosMessage,
}

export const narratedMesosProtocol = withNarration(labeledProtocol, {
  facts: createFactNarration<MesosFact>(
    { ...mesosAllocationSentences, ...mesosMembershipSentences, ...mesosAgentSentences, ...mesosFrameworkSentences },
    mesosTimelineMarks,
  ),
  stuck: diagnoseStuckMesosTasks,
  story: mesosStory,

  explainCrash: (node, world) => describeMesosCrash(String(node), world),
  // The loss of these messages is not worth showing, because they are sent again anyway. For example, a new master
  // repeats its announcement until every node has registered.
  isLossRoutine: (message) => message.kind === 'newMaster' || isMesosBackgroundMessage(message),
})

/** Returns a sentence that says which node crashes, which node will detect the crash, and when. */
function describeMesosCrash(name: string, world: MesosWorld): Sentence {
  const crashes = say`${nodeInSentence(name)} crashes`
  const leader = mesosLeaderOf(world)
  const seconds = (missing: number) => ((missing + 1) * leadingMasterState(world).report_us) / 1e6
  const role = world.state(name)?.role
  if ((role === 'agent' || role === 'framework') && !isNodeUp(world, leader))
    return say`${role === 'agent' ? 'Agent' : 'The scheduler of framework'} ${crashes}. No node notices yet, because the leading master is down too`
  switch (role) {
    case 'agent':
      if (leadingMasterState(world).agents[name]?.state === 'recovering')
        return say`Agent ${crashes} before it has registered with the new leader, which keeps waiting for it`
      return say`Agent ${crashes}. ${masterAsSentenceSubject(leader)} will mark it dead after ${MAX_MISSED_AGENT_REPORTS} missed reports, within ${seconds(MAX_MISSED_AGENT_REPORTS)} s`
    case 'framework':
      return say`The scheduler of framework ${crashes}. ${masterAsSentenceSubject(leader)} will notice after ${MAX_UNANSWERED_HEARTBEATS} unanswered heartbeats, within ${seconds(MAX_UNANSWERED_HEARTBEATS)} s`
    default:
      if (name !== leader) return say`Standby ${crashes}. The leader is not affected`
      return describeLeadingMasterCrash(name, hasStandbyMaster(world))
  }
}
