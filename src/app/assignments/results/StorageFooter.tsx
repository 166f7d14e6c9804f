import { useState } from 'react'
import { Button } from '../../../ui/controls/Button.tsx'
import { ModalDialog } from '../../../ui/dialog/ModalDialog.tsx'
import styles from './GradingPage.module.css'
import { cancelGradingJob, changeClassWork, deleteClassWork, unlockClassWork, useGrading } from './gradingStore.ts'
import type { StorageStatus } from './StoredClassWork.ts'

const SAVED_TEXT =
  'The results and your decisions are saved in this browser. They stay when you add files or correct the assignment.'
const ADVICE = 'Download your decisions before you leave.'

const STATUS_TEXTS: Record<StorageStatus, string> = {
  loading: 'Loading the stored results…',
  // Saving takes a moment, and a screen reader would announce two sentences for each decision.
  saving: SAVED_TEXT,
  saved: SAVED_TEXT,
  locked: 'Without your password, this page can neither read nor save the results.',
  damaged: `The stored results are damaged, so your changes are not saved. ${ADVICE}`,
  refused: `The browser’s storage is full or blocked, so your changes are not saved. ${ADVICE}`,
}

/** Says whether a reload keeps the teacher's work, and lets the teacher delete that work. */
export function StorageFooter() {
  const status = useGrading(({ storage }) => storage)
  const [isConfirming, setIsConfirming] = useState(false)
  const hasProblem = status === 'locked' || status === 'damaged' || status === 'refused'
  const deleteEverything = () => {
    setIsConfirming(false)
    void deleteClassWork()
  }
  const deleteHandIns = () => {
    setIsConfirming(false)
    cancelGradingJob()
    changeClassWork('files', () => [])
  }
  return (
    <div className={`${styles.toolbar} ${styles.storage}`} data-storage={status} data-problem={hasProblem || undefined}>
      <p role="status" className={hasProblem ? 'error-text' : undefined}>
        {STATUS_TEXTS[status]}
      </p>
      {(status === 'locked' || status === 'refused') && (
        <Button onClick={() => void unlockClassWork()}>
          {status === 'locked' ? 'Enter a password…' : 'Try again'}
        </Button>
      )}
      <Button weight="quiet" onClick={() => setIsConfirming(true)}>
        Delete the results…
      </Button>
      {isConfirming && (
        <ModalDialog title="Delete the results?" onClose={() => setIsConfirming(false)}>
          <div className={styles.itemDetails}>
            <p>
              This browser stores the hand-ins, the class list and your decisions for this assignment. You cannot undo
              the deletion. To keep your decisions, download them first.
            </p>
            <div className={styles.toolbar}>
              <Button onClick={() => setIsConfirming(false)}>Cancel</Button>
              <Button onClick={deleteHandIns}>Delete only the hand-ins</Button>
              <Button weight="solid" onClick={deleteEverything}>
                Delete everything
              </Button>
            </div>
          </div>
        </ModalDialog>
      )}
    </div>
  )
}
