import { Suspense, useEffect } from 'react'
import { create } from 'zustand'
import { pausePlayback } from '../../../store/player/player.ts'
import { lazyComponent } from '../../../ui/lazyComponent.ts'

// Loaded on demand, because most visitors never open the editor.
export const LazyJobEditorDialog = lazyComponent(async () => (await import('./JobEditorDialog.tsx')).JobEditorDialog)

const useIsRequested = create<boolean>()(() => false)
const close = (): void => useIsRequested.setState(false)

/** Opens the job editor from outside the figure, such as from the Try it tab. */
export function openJobEditor(): void {
  pausePlayback()
  useIsRequested.setState(true)
}

/** Shows the job editor after a call of `openJobEditor`. */
export function OnDemandJobEditor() {
  const isOpen = useIsRequested()
  useEffect(() => close, [])
  return <Suspense>{isOpen && <LazyJobEditorDialog onClose={close} />}</Suspense>
}
