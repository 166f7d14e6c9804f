import { useMemo } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import type { RaftConfig } from '../../../protocols/raft/config.ts'
import type { RaftState } from '../../../protocols/raft/state.ts'
import { useSession } from '../../../store/session/session.ts'
import { buildRaftViewModel, type RaftViewModel } from './raftViewModel.ts'

/** Returns the view model of the current frame, or undefined if no Raft scenario is open. */
export function useRaftViewModel(): RaftViewModel | undefined {
  const frame = useSession(({ opened }) => opened?.frame)
  const scenario = useSession(({ opened }) => opened?.scenario)
  return useMemo(
    () =>
      scenario?.lab === 'raft'
        ? buildRaftViewModel(frame as Frame<RaftState>, scenario.config as RaftConfig)
        : undefined,
    [frame, scenario],
  )
}
