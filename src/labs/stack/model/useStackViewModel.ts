import { useMemo } from 'react'
import { useAnimationTarget } from '../../../store/player/atCursor.ts'
import { useSteppingMode } from '../../../store/player/player.ts'
import { describeRunForScene } from '../../../store/player/sceneOfRun.ts'
import { useChosenNode } from '../../../store/view.ts'
import { useCombinedSystemsRun } from '../typedRun.ts'
import { buildStackViewModelForKeyStep, type CombinedSystemsViewModel } from './stackViewModel.ts'

/** Returns the view model that the figure shows, for the panes. */
export function useStackViewModel(): CombinedSystemsViewModel | undefined {
  const opened = useCombinedSystemsRun()
  const chosen = useChosenNode()
  const steppingMode = useSteppingMode()
  const target = useAnimationTarget()
  return useMemo(
    () =>
      opened && buildStackViewModelForKeyStep({ ...describeRunForScene(opened, { steppingMode, ...target }), chosen }),
    [opened, steppingMode, target, chosen],
  )
}
