import { useMemo } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ThreadsNodeState } from '../../../protocols/threads/state.ts'
import { useSession } from '../../../store/session/session.ts'
import { buildThreadsViewModel, type ThreadsViewModel } from './threadsViewModel.ts'

/** Returns the view model of the current frame, or undefined if the open run is from another lab. */
export function useThreadsViewModel(): ThreadsViewModel | undefined {
  const frame = useSession(({ opened }) => (opened?.scenario.lab === 'threads' ? opened.frame : undefined))
  return useMemo(() => frame && buildThreadsViewModel(frame as Frame<ThreadsNodeState>), [frame])
}
