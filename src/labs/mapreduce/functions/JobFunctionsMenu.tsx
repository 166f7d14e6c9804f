import { lazy, Suspense, use, useState } from 'react'
import { Button } from '../../../ui/controls/Button.tsx'
import { CloseMoreActionsMenuContext } from '../../../ui/menus/MoreActionsMenu.tsx'
import { Popup } from '../../../ui/menus/Popup.tsx'

// Loaded on demand, because the editor is larger than the rest of the lab.
const FunctionsForm = lazy(async () => ({ default: (await import('./JobFunctionsForm.tsx')).JobFunctionsForm }))

/** A popup for choosing map, combine and reduce, either from an example job or as the user's own code. */
export function JobFunctionsMenu() {
  const [open, setOpen] = useState(false)
  const closeMoreActions = use(CloseMoreActionsMenuContext)
  const close = () => {
    setOpen(false)
    closeMoreActions?.()
  }
  return (
    <Popup
      trigger={<Button>Edit the functions</Button>}
      open={open}
      onOpenChange={setOpen}
      aria-label="Map, combine and reduce functions"
    >
      <Suspense fallback="Loading the editor…">
        <FunctionsForm onDone={close} />
      </Suspense>
    </Popup>
  )
}
