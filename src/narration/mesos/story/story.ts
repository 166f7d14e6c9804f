import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { isMesosLeaderUp, leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { MAX_UNANSWERED_HEARTBEATS } from '../../../protocols/mesos/master/frameworks.ts'
import { FIRST_MESOS_MASTER_NAME } from '../../../protocols/mesos/state.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { isBuildScenarioName } from '../../story/finishedRun.ts'
import type { LabStory } from '../../story/labStory.ts'
import { chooseMesosKeySteps } from './keySteps.ts'
import { listMesosOutcomeValues } from './outcome.ts'
import { suggestMesosChange } from './suggestions.ts'
import type { FinishedMesosRun } from './tasks.ts'

/**
 * A run does not wait for the timeout of a crashed framework that holds up no task. The user's own cluster does, because
 * the master's card shows that timeout.
 */
function findSecondsUntilDisconnection({ scenario, end }: FinishedMesosRun): number | undefined {
  if (!isBuildScenarioName(scenario.basedOn) || scenario.actions.at(-1)?.do === 'advance') return undefined
  const { frameworks, report_us } = leadingMasterState(end)
  const isUnnoticed = Object.entries(frameworks).some(
    ([name, { state, connected }]) => state === 'active' && connected && isNodeCrashed(end, name),
  )
  return isUnnoticed && isMesosLeaderUp(end) ? ((MAX_UNANSWERED_HEARTBEATS + 1) * report_us) / 1e6 : undefined
}

export const mesosStory: LabStory<FinishedMesosRun> = {
  keySteps: chooseMesosKeySteps,
  outcome: listMesosOutcomeValues,
  // Without the user's placement, a manual framework launches nothing, which is no useful comparison.
  workloadActions: ['accept'],
  nameNode: (node) => say`${node === FIRST_MESOS_MASTER_NAME ? 'the ' : ''}${nodeInSentence(node)}`,
  suggest: suggestMesosChange,
  secondsUntilConsequence: findSecondsUntilDisconnection,
}
