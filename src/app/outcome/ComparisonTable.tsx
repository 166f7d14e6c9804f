import { createPortal } from 'react-dom'
import type { ComparedMeasure } from '../../store/session/compareWithOriginalRun.ts'
import { FactNumber } from '../../ui/stage/FactNumber.tsx'
import { Table } from '../../ui/table/Table.tsx'
import styles from './ComparisonTable.module.css'
import { useEvidenceMarks } from './useEvidenceMarks.ts'

/** A value such as "No answer" stays on one line, and its label wraps instead. */
const MAX_UNBROKEN_LENGTH = 10

/** Up to three facts about the end of the run, beside those of the original run. Numbers tie them to the figure. */
export function ComparisonTable({ rows }: { rows: readonly ComparedMeasure[] }) {
  const hasOriginal = rows.some(({ original }) => original !== undefined)
  const { figure, marks = [], numbered = [] } = useEvidenceMarks(rows) ?? {}
  const renderNumber = (row: number) => (
    <FactNumber key={row} number={numbered.indexOf(row) + 1 || undefined} isBad={rows[row]?.isBad} />
  )
  const renderCell = (text: string) => (
    <td dir="auto" className={text.length <= MAX_UNBROKEN_LENGTH ? styles.short : undefined}>
      {text}
    </td>
  )
  return (
    <>
      <Table
        className={styles.table}
        aria-label="Facts about this run"
        data-comparison
        alignRight="result"
        titles={['', hasOriginal && { title: 'Original run', className: styles.short }, 'Your run']}
      >
        {rows.map(({ label, original = '–', value, isBad }, i) => (
          <tr key={label} data-bad={isBad || undefined} data-unchanged={value === original || undefined}>
            <th scope="row">
              <div>
                {numbered.length > 0 && renderNumber(i)}
                {label}
              </div>
            </th>
            {hasOriginal && renderCell(original)}
            {renderCell(value)}
          </tr>
        ))}
      </Table>
      {figure &&
        createPortal(
          marks.map(({ left, top, facts }, i) => (
            <div key={i} className={styles.marks} style={{ left, top }} data-evidence>
              {facts.map(renderNumber)}
            </div>
          )),
          figure,
        )}
    </>
  )
}
