import { useMemo } from 'react'
import type { RaftConfig } from '../../../protocols/raft/config.ts'
import type { RaftState } from '../../../protocols/raft/state.ts'
import { useLabRun } from '../../../ui/hooks/useLabRun.ts'
import { buildRaftViewModel, type RaftViewModel } from './raftViewModel.ts'

/** Returns the view model of the current frame, or undefined if no Raft scenario is open. */
export function useRaftViewModel(): RaftViewModel | undefined {
  const { frame, config } = useLabRun<RaftState, RaftConfig>('raft') ?? {}
  return useMemo(() => frame && config && buildRaftViewModel(frame, config), [frame, config])
}
