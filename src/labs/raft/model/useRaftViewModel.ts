import { useMemo } from 'react'
import { currentConclusion, keyStepsOfRun } from '../../../store/player/keySteps.ts'
import { useIsSteppingByKeySteps } from '../../../store/player/player.ts'
import { finishedRunOf } from '../../../store/session/finishedRunOf.ts'
import { useRaftRun } from '../typedRun.ts'
import { buildRaftViewModel, type RaftViewModel } from './raftViewModel.ts'

/** Returns the view model of the current frame, or undefined if no Raft scenario is open. */
export function useRaftViewModel(): RaftViewModel | undefined {
  const opened = useRaftRun()
  const { frame, scenario } = opened ?? {}
  const isByKeySteps = useIsSteppingByKeySteps()
  const previous =
    isByKeySteps && opened ? keyStepsOfRun(opened).findLast(({ step }) => step < opened.cursor)?.step : undefined
  // An outcome is about all the entries that a repair has deleted, not only about those of the last server.
  const change =
    opened &&
    currentConclusion(opened) &&
    finishedRunOf(opened).changes.findLast(({ step }) => step.kind !== 'advance')?.step
  const since = change?.kind === 'heal' || change?.kind === 'recover' ? change.index : previous
  return useMemo(() => frame && scenario && buildRaftViewModel(frame, scenario.config, since), [frame, scenario, since])
}
