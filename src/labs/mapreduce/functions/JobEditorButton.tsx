import { Suspense, use, useState } from 'react'
import { findTeacherAccess } from '../../../store/drafts/teacherAccess.ts'
import { pausePlayback } from '../../../store/player/player.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { CloseMoreActionsMenuContext } from '../../../ui/controls/openActionForm.ts'
import { LazyJobEditorDialog, openJobEditor } from './OnDemandJobEditor.tsx'

export const EDIT_JOB_LABEL = 'Edit the job'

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
        {EDIT_JOB_LABEL}
      </Button>
      <Suspense>{isOpen && <LazyJobEditorDialog onClose={close} />}</Suspense>
    </>
  )
}
