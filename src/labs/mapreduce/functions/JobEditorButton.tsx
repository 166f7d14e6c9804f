import { lazy, Suspense, use, useState } from 'react'
import { usePlayer } from '../../../store/player/player.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { CloseMoreActionsMenuContext } from '../../../ui/menus/MoreActionsMenu.tsx'

// Loaded on demand, because most visitors never open the editor.
const LazyDialog = lazy(async () => ({ default: (await import('./JobEditorDialog.tsx')).JobEditorDialog }))

/** Opens the editor for the job's functions and input files. */
export function JobEditorButton({ label }: { label: string }) {
  const [isOpen, setOpen] = useState(false)
  const closeMoreActions = use(CloseMoreActionsMenuContext)
  const open = () => {
    // Pause playback, because the dialog hides the run.
    usePlayer.getState().pause()
    setOpen(true)
  }
  const close = () => {
    setOpen(false)
    closeMoreActions?.()
  }
  return (
    <>
      <Button aria-haspopup="dialog" onClick={open}>
        {label}
      </Button>
      <Suspense>{isOpen && <LazyDialog onClose={close} />}</Suspense>
    </>
  )
}
