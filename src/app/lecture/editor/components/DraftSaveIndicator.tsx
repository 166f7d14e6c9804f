import { useEffect } from 'react'
import { Button } from '../../../../ui/controls/Button.tsx'
import { protectPrivateWork } from '../../../assignments/teacher/unlockAssignments.tsx'
import { useDraftFilesStatus } from '../draftFiles.ts'
import { useLectureDraftsRevision } from '../draftList.ts'
import { type DraftSaveStatus, findSaveStatus } from '../draftStorage.ts'
import { useLectureEditor } from '../editorStore.ts'
import styles from './DraftSaveIndicator.module.css'

const STATUS_TEXTS: Record<DraftSaveStatus, string> = {
  saved: 'Draft saved in this browser',
  saving: 'Saving the slides…',
  locked: 'Draft not saved: its private parts need a password',
  refused: 'Draft not saved: the storage is full or blocked',
  missing: 'Draft saved without its PDF, which this browser has lost',
}

/** The click that ends the typing must reach its control before the dialog covers that control. */
const DIALOG_DELAY_ms = 400

/** A teacher who has closed the dialog gets only the button. */
const askedDraftIds = new Set<string>()

/** Says whether a reload keeps the open draft, and asks for the password as soon as the draft needs one. */
export function DraftSaveIndicator() {
  useLectureDraftsRevision()
  useDraftFilesStatus()
  const id = useLectureEditor(({ draftId }) => draftId)
  // While the teacher types, a dialog would take the next keys for the password.
  const isTyping = useLectureEditor(({ typedField }) => typedField !== undefined)
  const status = findSaveStatus(id)
  useEffect(() => {
    if (status !== 'locked' || isTyping || askedDraftIds.has(id)) return
    const ask = () => {
      if (document.activeElement?.matches('textarea, input[type="text"], input:not([type])')) return
      clearInterval(timer)
      askedDraftIds.add(id)
      void protectPrivateWork(id)
    }
    const timer = setInterval(ask, DIALOG_DELAY_ms)
    return () => clearInterval(timer)
  }, [id, status, isTyping])
  return (
    <>
      <span className={styles.status} data-draft-status={status}>
        {STATUS_TEXTS[status]}
      </span>
      {status === 'locked' && <Button onClick={() => void protectPrivateWork(id)}>Enter a password…</Button>}
    </>
  )
}
