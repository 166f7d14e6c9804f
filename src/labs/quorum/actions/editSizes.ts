import { editScenario, getRunBeingEdited } from '../../../store/session/editScenario.ts'
import { isAtEndOfRun } from '../../../ui/stage/SummaryCardContainer.tsx'
import { LAST_STEP } from '../../showOutcome.ts'
import { isQuorumSliderRun, setQuorumSizesFromSliders } from '../sliders/sliderRun.ts'
import type { QuorumSizes } from '../sliders/worstCase.ts'
import { createReplicaCountEditor } from './replicaCountEditor.ts'
import { formatChangedSizeNames, withQuorumConfig } from './scenarioEdits.ts'

/** One shared instance for the page, so that restoring N also restores the scenario. */
const withN = createReplicaCountEditor()

/** Reruns the open scenario with a different N, W or R. The slider scenario continues to show the worst case. */
export function editQuorumSizes(change: Pick<QuorumSizes, 'n'> | Partial<Omit<QuorumSizes, 'n'>>): void {
  const run = getRunBeingEdited()
  if (run !== undefined && isQuorumSliderRun(run))
    setQuorumSizesFromSliders(change, isAtEndOfRun(run) ? LAST_STEP : undefined)
  else if ('n' in change) editScenario('N', (old) => withN(old, change.n))
  else editScenario(formatChangedSizeNames(change), (old) => withQuorumConfig(old, change))
}
