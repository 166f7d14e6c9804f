import { lazy, Suspense, use, useState } from 'react'
import { Button } from '../../../ui/Button.tsx'
import { CloseMoreActions } from '../../../ui/MoreActions.tsx'
import { Popup } from '../../../ui/Popup.tsx'

// The editor is larger than the rest of the lab.
const FunctionsForm = lazy(async () => ({ default: (await import('./FunctionsForm.tsx')).FunctionsForm }))

/** What map, combine and reduce do: a ready job, or functions of the user's own. */
export function FunctionsMenu() {
  const [open, setOpen] = useState(false)
  const closeMoreActions = use(CloseMoreActions)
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
