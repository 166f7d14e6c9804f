import { useMemo } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import type { OverlayPeer } from '../../../protocols/overlays/peer.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import type { OverlayViewModel } from './overlayViewModel.ts'
import { buildOverlayViewModel } from './overlayViewModel.ts'

/** Returns the view model of the current step, or undefined if no overlay scenario is open. */
export function useOverlayViewModel(): OverlayViewModel | undefined {
  const frame = useSession(({ opened }) => (opened?.scenario.lab === 'overlays' ? opened.frame : undefined))
  const selected = useView((view) => view.selected)
  return useMemo(() => frame && buildOverlayViewModel(frame as Frame<OverlayPeer>, selected), [frame, selected])
}
