import { useMemo } from 'react'
import type { RaftConfig } from '../../../protocols/raft/config.ts'
import type { RaftNodeState } from '../../../protocols/raft/state.ts'
import { useTypedLabRun } from '../../../ui/hooks/useTypedLabRun.ts'
import { buildRaftViewModel, type RaftViewModel } from './raftViewModel.ts'

/** Returns the view model of the current frame, or undefined if no Raft scenario is open. */
export function useRaftViewModel(): RaftViewModel | undefined {
  const { frame, config } = useTypedLabRun<RaftNodeState, RaftConfig>('raft') ?? {}
  return useMemo(() => frame && config && buildRaftViewModel(frame, config), [frame, config])
}
