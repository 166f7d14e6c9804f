import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { withQuorumConfig } from '../../../protocols/quorum/scenarioEdits.ts'
import { isAtEndOfRun } from '../../../store/player/runEnd.ts'
import { getRunBeingEdited } from '../../../store/session/editScenario.ts'
import { LAST_STEP_CURSOR } from '../../showOutcome.ts'
import { isQuorumSliderRun, rerunWorstCaseWithQuorumSizes } from '../sliders/sliderRun.ts'
import type { QuorumRun } from '../typedRun.ts'
import { editQuorumScenario } from '../typedRun.ts'
import { createReplicaCountEditor } from './replicaCountEditor.ts'
import { formatChangedQuorumParameters } from './scenarioEdits.ts'

/**
 * Changes the number of replicas N in a scenario. This function remembers the original scenario, so that setting N back
 * to its old value restores it. All controls must therefore use this one instance.
 */
const withN = createReplicaCountEditor()

/**
 * Reruns the open scenario with a different N, W or R. If the scenario demonstrates the worst case for its quorum
 * sizes, its actions are rebuilt, so that it shows the worst case for the new sizes.
 */
export function editQuorumSizes(
  change: Pick<ReplicaCountAndQuorumSizes, 'n'> | Partial<Omit<ReplicaCountAndQuorumSizes, 'n'>>,
): void {
  const run = getRunBeingEdited() as QuorumRun | undefined
  if (run !== undefined && isQuorumSliderRun(run))
    rerunWorstCaseWithQuorumSizes(change, isAtEndOfRun(run) ? LAST_STEP_CURSOR : undefined)
  else if ('n' in change) editQuorumScenario('N', (old) => withN(old, change.n))
  else rerunWithQuorumConfig(formatChangedQuorumParameters(change), change)
}

/** Reruns the open scenario with a changed configuration. `description` names the change in the Undo label. */
export function rerunWithQuorumConfig(description: string, change: Partial<QuorumConfig>): void {
  editQuorumScenario(description, (old) => withQuorumConfig(old, change))
}
