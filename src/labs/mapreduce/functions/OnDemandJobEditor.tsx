import { lazy, Suspense, useEffect } from 'react'
import { create } from 'zustand'
import { usePlayer } from '../../../store/player/player.ts'

// Loaded on demand, because most visitors never open the editor.
export const LazyJobEditorDialog = lazy(async () => ({
  default: (await import('./JobEditorDialog.tsx')).JobEditorDialog,
}))

const useIsRequested = create<boolean>()(() => false)
const close = (): void => useIsRequested.setState(false)

/** Opens the job editor from outside the figure, such as from the Try it tab. */
export function openJobEditor(): void {
  usePlayer.getState().pause()
  useIsRequested.setState(true)
}

/** Shows the job editor after a call of `openJobEditor`. */
export function OnDemandJobEditor() {
  const isOpen = useIsRequested()
  useEffect(() => close, [])
  return <Suspense>{isOpen && <LazyJobEditorDialog onClose={close} />}</Suspense>
}
