import { FIRST_MESOS_MASTER_NAME } from '../../../protocols/mesos/state.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { LabStory } from '../../story/labStory.ts'
import { chooseMesosKeySteps } from './keySteps.ts'
import { listMesosOutcomeValues } from './outcome.ts'
import { suggestMesosChange } from './suggestions.ts'
import type { FinishedMesosRun } from './tasks.ts'

export const mesosStory: LabStory<FinishedMesosRun> = {
  keySteps: chooseMesosKeySteps,
  outcome: listMesosOutcomeValues,
  // Without the user's placement, a manual framework launches nothing, which is no useful comparison.
  workloadActions: ['accept'],
  nameNode: (node) => say`${node === FIRST_MESOS_MASTER_NAME ? 'the ' : ''}${nodeInSentence(node)}`,
  suggest: suggestMesosChange,
}
