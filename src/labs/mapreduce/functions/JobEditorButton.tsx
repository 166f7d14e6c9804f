import { Suspense, use, useState } from 'react'
import { findTeacherAccess } from '../../../store/drafts/teacherAccess.ts'
import { pausePlayback } from '../../../store/player/player.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { CloseMoreActionsMenuContext } from '../../../ui/menus/MoreActionsMenu.tsx'
import { LazyJobEditorDialog, openJobEditor } from './OnDemandJobEditor.tsx'

/** Opens the editor for the job's functions and input files. */
export function JobEditorButton() {
  const [isOpen, setOpen] = useState(false)
  const closeMoreActions = use(CloseMoreActionsMenuContext)
  const open = () => {
    // A teacher's password dialog closes the menu around this button, so that editor must open outside the menu.
    if (findTeacherAccess()) {
      closeMoreActions?.()
      return openJobEditor('edit')
    }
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
