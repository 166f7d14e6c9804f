import { useMemo } from 'react'
import { useThreadsRun } from '../typedRun.ts'
import { buildThreadsViewModel, type ThreadsViewModel } from './threadsViewModel.ts'

/** Returns the view model of the current frame, or undefined if the open run is from another lab. */
export function useThreadsViewModel(): ThreadsViewModel | undefined {
  const frame = useThreadsRun()?.frame
  return useMemo(() => frame && buildThreadsViewModel(frame), [frame])
}
