import { useMemo } from 'react'
import { useChosenNode } from '../../../store/view.ts'
import { useOverlayRun } from '../typedRun.ts'
import type { OverlayViewModel } from './overlayViewModel.ts'
import { buildOverlayViewModel } from './overlayViewModel.ts'

/** Returns the view model of the current step, or undefined if no overlay scenario is open. */
export function useOverlayViewModel(): OverlayViewModel | undefined {
  const frame = useOverlayRun()?.frame
  const selected = useChosenNode()
  return useMemo(() => frame && buildOverlayViewModel(frame, selected), [frame, selected])
}
