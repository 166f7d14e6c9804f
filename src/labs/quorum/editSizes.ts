import { editedRun, editScenario } from '../../store/editScenario.ts'
import { isAtEndOfRun } from '../../ui/SummarySlot.tsx'
import { replicaSlider } from './replicaSlider.ts'
import { formatSizeNames, withQuorums } from './sizes.ts'
import { isSliderRun, setSliderSizes } from './sliders/sliderRun.ts'
import type { QuorumSizes } from './sliders/worstCase.ts'

/** A cursor beyond the last step of any run. */
export const END_OF_RUN = 1_000_000

/** One for the page, so that restoring N also restores the scenario. */
const withN = replicaSlider()

/** Runs the open scenario again with another N, or with other quorums. A slider run remains the worst case. */
export function editSizes(change: Pick<QuorumSizes, 'n'> | Partial<Omit<QuorumSizes, 'n'>>): void {
  const run = editedRun()
  if (run !== undefined && isSliderRun(run))
    setSliderSizes(change, isAtEndOfRun(run) ? END_OF_RUN : undefined)
  else if ('n' in change) editScenario('N', (old) => withN(old, change.n))
  else editScenario(formatSizeNames(change), (old) => withQuorums(old, change))
}
