import { useMemo } from 'react'
import { keyStepsOfRun } from '../../../store/player/keySteps.ts'
import { useIsSteppingByKeySteps } from '../../../store/player/player.ts'
import { useRaftRun } from '../typedRun.ts'
import { buildRaftViewModel, type RaftViewModel } from './raftViewModel.ts'

/** Returns the view model of the current frame, or undefined if no Raft scenario is open. */
export function useRaftViewModel(): RaftViewModel | undefined {
  const opened = useRaftRun()
  const { frame, scenario } = opened ?? {}
  const isByKeySteps = useIsSteppingByKeySteps()
  const since =
    isByKeySteps && opened ? keyStepsOfRun(opened).findLast(({ step }) => step < opened.cursor)?.step : undefined
  return useMemo(() => frame && scenario && buildRaftViewModel(frame, scenario.config, since), [frame, scenario, since])
}
