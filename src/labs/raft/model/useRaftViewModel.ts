import { useMemo } from 'react'
import { useRaftRun } from '../typedRun.ts'
import { buildRaftViewModel, type RaftViewModel } from './raftViewModel.ts'

/** Returns the view model of the current frame, or undefined if no Raft scenario is open. */
export function useRaftViewModel(): RaftViewModel | undefined {
  const { frame, scenario } = useRaftRun() ?? {}
  return useMemo(() => frame && scenario && buildRaftViewModel(frame, scenario.config), [frame, scenario])
}
