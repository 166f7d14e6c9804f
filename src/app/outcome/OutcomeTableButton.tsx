import { useState } from 'react'
import { outcomeTableOf } from '../../store/session/conclusionOf.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { ModalDialog } from '../../ui/dialog/ModalDialog.tsx'
import styles from './OutcomeTable.module.css'
import { OutcomeTable } from './OutcomeTable.tsx'
import { TooLargeToRepeatNote } from './TooLargeToRepeatNote.tsx'

export const COMPARISON_TITLE = 'The effect of each change'

/** Opens the whole table of the outcome, for pages that have no space for it. */
export function OutcomeTableButton({ opened, label }: { opened: LoadedRun; label?: string }) {
  const [isOpen, setIsOpen] = useState(false)
  const table = outcomeTableOf(opened)
  const hasColumns = table.columns.length > 0
  if (table.rows.length === 0) return null
  return (
    <>
      <button
        type="button"
        className={styles.open}
        aria-haspopup="dialog"
        onClick={() => setIsOpen(true)}
        data-open-outcome
      >
        {label ?? (hasColumns ? 'Compare the runs' : 'Show the outcome’s values')}
      </button>
      {isOpen && (
        <ModalDialog
          title={hasColumns ? COMPARISON_TITLE : 'Outcome'}
          className={styles.dialog}
          onClose={() => setIsOpen(false)}
        >
          <div className={styles.whole}>
            <OutcomeTable opened={opened} {...table} />
            <TooLargeToRepeatNote opened={opened} />
          </div>
        </ModalDialog>
      )}
    </>
  )
}
