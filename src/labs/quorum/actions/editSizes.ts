import { editScenario, getRunBeingEdited } from '../../../store/session/editScenario.ts'
import { isAtEndOfRun } from '../../../ui/stage/SummarySlot.tsx'
import { LAST_STEP } from '../../showOutcome.ts'
import { isQuorumSliderRun, setSliderSizes } from '../sliders/sliderRun.ts'
import type { QuorumSizes } from '../sliders/worstCase.ts'
import { createReplicaCountEditor } from './replicaCountEditor.ts'
import { formatSizeNames, withQuorumConfig } from './scenarioEdits.ts'

/** One shared instance for the page, so that restoring N also restores the scenario. */
const withN = createReplicaCountEditor()

/** Reruns the open scenario with a different N, W or R. The slider scenario continues to show the worst case. */
export function editQuorumSizes(change: Pick<QuorumSizes, 'n'> | Partial<Omit<QuorumSizes, 'n'>>): void {
  const run = getRunBeingEdited()
  if (run !== undefined && isQuorumSliderRun(run)) setSliderSizes(change, isAtEndOfRun(run) ? LAST_STEP : undefined)
  else if ('n' in change) editScenario('N', (old) => withN(old, change.n))
  else editScenario(formatSizeNames(change), (old) => withQuorumConfig(old, change))
}
