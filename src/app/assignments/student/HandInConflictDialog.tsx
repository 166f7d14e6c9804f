import { Button } from '../../../ui/controls/Button.tsx'
import { ModalDialog } from '../../../ui/dialog/ModalDialog.tsx'
import page from '../../lecture/LecturePage.module.css'
import { toAnswersById } from './itemAnswers.ts'
import { formatItemTitle } from './itemLabels.ts'
import { type HandInConflict, useHandInConflict } from './openHandIn.ts'
import styles from './StudentAssignmentPage.module.css'
import { saveAnswers } from './studentWork.ts'

const close = () => useHandInConflict.setState({ conflict: undefined })

/** Asks before the answers of an opened hand-in replace other answers in this browser. */
export function HandInConflictDialog({ conflict: { handIn, items } }: { conflict: HandInConflict }) {
  const replaceAnswers = () => {
    saveAnswers(handIn.assignment, handIn.student, toAnswersById(items))
    close()
  }
  return (
    <ModalDialog title="Replace your answers?" onClose={close}>
      <div className={styles.form}>
        <p>This browser has different answers to these items. They may be newer than the answers in the file.</p>
        <ul>
          {items.map((item) => (
            <li key={item.id}>{formatItemTitle(item)}</li>
          ))}
        </ul>
        <div className={page.actions}>
          <Button weight="solid" onClick={close}>
            Keep this browser’s answers
          </Button>
          <Button onClick={replaceAnswers}>Use the file’s answers</Button>
        </div>
      </div>
    </ModalDialog>
  )
}
