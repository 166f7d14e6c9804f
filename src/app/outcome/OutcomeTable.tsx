import type { ReactNode } from 'react'
import {
  MISSING_VALUE_TEXT,
  type OutcomeColumn,
  type OutcomeTableContent,
} from '../../narration/causes/outcomeTable.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { Table } from '../../ui/table/Table.tsx'
import styles from './OutcomeTable.module.css'

/** A value such as "No answer" stays on one line, and its label wraps instead. */
const MAX_UNBROKEN_LENGTH = 9
/** The line above a comparison has space for this many values. */
const MAX_VALUES_IN_COMPARISON = 2

interface OutcomeTableProps extends OutcomeTableContent {
  readonly opened: LoadedRun
  /** Returns the number that ties a row to its marks in the figure. */
  readonly renderNumber?: ((row: number) => ReactNode) | undefined
}

/** The values at the end of the user's run, beside those of the runs without each change. */
export function OutcomeTable({ opened, rows, columns, renderNumber }: OutcomeTableProps) {
  const showRun = (column: number, { fullTitle, scenario }: OutcomeColumn) => {
    const differing = rows.filter(({ cells }) => ![undefined, MISSING_VALUE_TEXT].includes(cells[column]))
    const values = differing.slice(0, MAX_VALUES_IN_COMPARISON).map(({ label, cells }) => `${label}: ${cells[column]}`)
    const result = [fullTitle, ...values].join('. ')
    void import('../compare/openComparison.ts').then(
      ({ compareWithRepeatedRun }) => compareWithRepeatedRun(opened, scenario, fullTitle, result),
      () => showLoadErrorNotice('the comparison'),
    )
  }
  const titles = columns.map(({ title, fullTitle }) => ({
    title: <span title={fullTitle}>{title}</span>,
  }))
  const footer = (
    <tfoot className="screen-only">
      <tr>
        <td colSpan={2} />
        {columns.map((column, i) => (
          <td key={i}>
            <button type="button" aria-label={`Show this run: ${column.title}`} onClick={() => showRun(i, column)}>
              Show this run
            </button>
          </td>
        ))}
      </tr>
    </tfoot>
  )
  return (
    <Table
      className={styles.table}
      aria-label="Outcome"
      data-outcome-table={columns.length}
      titles={['', { title: 'Your run', className: styles.own }, ...titles]}
      sections={columns.length > 0 && footer}
    >
      {rows.map(({ id, label, text, isBad, cells }, row) => (
        <tr key={id}>
          <th scope="row">
            <div>
              {renderNumber?.(row)}
              <bdi>{label}</bdi>
            </div>
          </th>
          <td className={styles.own} data-bad={isBad || undefined}>
            <Value text={text} />
          </td>
          {columns.map((_, i) => (
            <td key={i}>{cells[i] === undefined ? 'same' : <Value text={cells[i]} isMarked />}</td>
          ))}
        </tr>
      ))}
    </Table>
  )
}

function Value({ text, isMarked }: { text: string; isMarked?: boolean }) {
  if (text === MISSING_VALUE_TEXT)
    return (
      <span role="img" aria-label="no value" title="This run has no such value.">
        {text}
      </span>
    )
  const Element = isMarked ? 'mark' : 'span'
  return (
    <Element dir="auto" className={text.length <= MAX_UNBROKEN_LENGTH ? styles.short : undefined}>
      {text}
    </Element>
  )
}
