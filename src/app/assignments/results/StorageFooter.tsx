import { useEffect, useState } from 'react'
import { Button } from '../../../ui/controls/Button.tsx'
import { ModalDialog } from '../../../ui/dialog/ModalDialog.tsx'
import { downloadDecisions } from './downloads.ts'
import { countDecisions } from './editDecisions.ts'
import styles from './GradingPage.module.css'
import { cancelGradingJob, changeClassWork, deleteClassWork, unlockClassWork, useGrading } from './gradingStore.ts'
import type { StorageStatus } from './StoredClassWork.ts'
import { discardTypedInput } from './typedInput.ts'

const PERSISTENT_TEXT =
  'This page saves the results and your decisions in this browser. They stay until you delete them or clear the browser’s data.'
const NOT_PERSISTENT_TEXT =
  'This page saves the results and your decisions in this browser, but the browser may delete them, for example when the disk is nearly full. Keep the hand-ins, and download your decisions.'
const NO_ASSIGNMENT_TEXT = 'These files are not saved until you choose an assignment.'
const ADVICE = 'Download your decisions before you leave.'

// Saving has no text of its own. It takes a moment, and a screen reader would announce two sentences for each decision.
const STATUS_TEXTS: Partial<Record<StorageStatus, string>> = {
  loading: 'Loading the stored results…',
  locked: 'Without your password, this page can neither read nor save the results.',
  damaged: `The stored results are damaged, so your changes are not saved. ${ADVICE}`,
  refused: `The browser’s storage is full or blocked, so your changes are not saved. ${ADVICE}`,
}

/** Whether the browser has promised to keep its storage. Saving a decision asks for that, so each status checks again. */
function useIsStoragePersistent(status: StorageStatus): boolean {
  const [isPersistent, setIsPersistent] = useState(false)
  useEffect(() => {
    // The method is missing on plain HTTP and in some browsers.
    if (status === 'saved') navigator.storage?.persisted?.().then(setIsPersistent, () => setIsPersistent(false))
  }, [status])
  return isPersistent
}

/** Says whether a reload keeps the teacher's work, and lets the teacher delete that work. */
export function StorageFooter({ title }: { title: string | undefined }) {
  const { storage: status, assignmentId, decisions } = useGrading()
  const isPersistent = useIsStoragePersistent(status)
  const savedText = isPersistent ? PERSISTENT_TEXT : NOT_PERSISTENT_TEXT
  const [isConfirming, setIsConfirming] = useState(false)
  const hasProblem = status === 'locked' || status === 'damaged' || status === 'refused'
  const deleteEverything = () => {
    setIsConfirming(false)
    discardTypedInput()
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
        {assignmentId === undefined ? NO_ASSIGNMENT_TEXT : (STATUS_TEXTS[status] ?? savedText)}
      </p>
      {(hasProblem || !isPersistent) && decisions && countDecisions(decisions) > 0 && (
        <Button onClick={() => downloadDecisions({ title: title ?? decisions.assignment }, decisions)}>
          Download your decisions
        </Button>
      )}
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
