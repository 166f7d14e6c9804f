import { useMemo } from 'react'
import { useDisplayedKeyStep } from '../../../store/player/useDisplayedKeyStep.ts'
import { useChosenNode } from '../../../store/view.ts'
import { useCombinedSystemsRun } from '../typedRun.ts'
import { findMachineOfNode } from './layerNodes.ts'
import { machineOutagesOf } from './outages.ts'
import { buildCombinedSystemsViewModel, type CombinedSystemsViewModel } from './stackViewModel.ts'

/**
 * Returns the view model of the current frame. If several machines have crashed, it describes the crash of the selected
 * machine, or else the latest crash.
 */
export function useStackViewModel(): CombinedSystemsViewModel | undefined {
  const { frame, scenario, recording } = useCombinedSystemsRun() ?? {}
  const chosen = useChosenNode()
  const headline = useDisplayedKeyStep()?.definition.claim
  return useMemo(() => {
    if (!scenario || !frame || !recording) return undefined
    const { config } = scenario
    const past = machineOutagesOf(recording).filter(({ crashStep }) => crashStep.index <= frame.cursor)
    const outage = past.findLast(({ machine }) => machine === findMachineOfNode(chosen, config)) ?? past.at(-1)
    return buildCombinedSystemsViewModel(frame, config, outage, headline)
  }, [frame, scenario, recording, chosen, headline])
}
