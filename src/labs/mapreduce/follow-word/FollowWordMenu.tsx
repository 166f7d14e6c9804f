import { useState } from 'react'
import { useView } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { Popup } from '../../../ui/menus/Popup.tsx'
import { FollowWordPicker } from './FollowWordPane.tsx'

/** A popup in which the user picks a word to follow through the job. */
export function FollowWordMenu() {
  const [open, setOpen] = useState(false)
  const followed = useView((view) => view.followedWord)
  const [before, setBefore] = useState(followed)
  if (before !== followed) {
    setBefore(followed)
    setOpen(false)
  }
  return (
    <Popup
      open={open}
      onOpenChange={setOpen}
      aria-label="Choose a word to follow"
      trigger={<Button>Follow a word</Button>}
    >
      <FollowWordPicker />
    </Popup>
  )
}
