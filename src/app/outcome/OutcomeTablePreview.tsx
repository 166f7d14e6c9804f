import { useMemo } from 'react'
import { createPortal } from 'react-dom'
import { OUTCOME_TABLE_PREVIEW } from '../../narration/causes/outcomeTable.ts'
import { outcomeTableOf } from '../../store/session/conclusionOf.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { FactNumber } from '../../ui/stage/FactNumber.tsx'
import styles from './OutcomeTable.module.css'
import { OutcomeTable } from './OutcomeTable.tsx'
import { COMPARISON_TITLE, OutcomeTableButton } from './OutcomeTableButton.tsx'
import { TooLargeToRepeatNote } from './TooLargeToRepeatNote.tsx'
import { useEvidenceMarks } from './useEvidenceMarks.ts'

/** The first rows and columns of the outcome's table. Numbers tie the rows to the figure. */
export function OutcomeTablePreview({ opened }: { opened: LoadedRun }) {
  const table = outcomeTableOf(opened)
  const rows = useMemo(() => table.rows.slice(0, OUTCOME_TABLE_PREVIEW.rows), [table])
  const columns = table.columns.slice(0, OUTCOME_TABLE_PREVIEW.columns)
  const hasMore = rows.length < table.rows.length || columns.length < table.columns.length
  const { figure, marks = [], numbered = [] } = useEvidenceMarks(rows) ?? {}
  const renderNumber = (row: number) => (
    <FactNumber key={row} number={numbered.indexOf(row) + 1 || undefined} isBad={rows[row]?.isBad} />
  )
  return (
    <div className={styles.preview}>
      <div className={styles.heading}>
        <h2>{columns.length > 0 ? COMPARISON_TITLE : 'Outcome'}</h2>
        {hasMore && <OutcomeTableButton opened={opened} label="Show all" />}
      </div>
      <OutcomeTable {...{ opened, rows, columns }} renderNumber={numbered.length > 0 ? renderNumber : undefined} />
      <TooLargeToRepeatNote opened={opened} />
      {figure &&
        createPortal(
          marks.map(({ left, top, facts }, i) => (
            <div key={i} className={styles.marks} style={{ left, top }} data-evidence>
              {facts.map(renderNumber)}
            </div>
          )),
          figure,
        )}
    </div>
  )
}
