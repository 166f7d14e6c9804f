import { Suspense, use, useState } from 'react'
import { pausePlayback } from '../../../store/player/player.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { CloseMoreActionsMenuContext } from '../../../ui/menus/MoreActionsMenu.tsx'
import { LazyJobEditorDialog } from './OnDemandJobEditor.tsx'

/** Opens the editor for the job's functions and input files. */
export function JobEditorButton() {
  const [isOpen, setOpen] = useState(false)
  const closeMoreActions = use(CloseMoreActionsMenuContext)
  const open = () => {
    // Pause playback, because the dialog hides the run.
    pausePlayback()
    setOpen(true)
  }
  const close = () => {
    setOpen(false)
    closeMoreActions?.()
  }
  return (
    <>
      <Button aria-haspopup="dialog" onClick={open}>
        Edit the job
      </Button>
      <Suspense>{isOpen && <LazyJobEditorDialog onClose={close} />}</Suspense>
    </>
  )
}
