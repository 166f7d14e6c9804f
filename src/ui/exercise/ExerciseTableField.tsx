import { Plus, X } from 'lucide-react'
import { type ClipboardEvent, useId, useRef, useState } from 'react'
import { type PastedTableColumn, parsePastedTable } from '../../engine/text/pastedTable.ts'
import { Button } from '../controls/Button.tsx'
import { Table } from '../table/Table.tsx'
import styles from './ExerciseFields.module.css'
import { ExerciseFieldError } from './ExerciseFields.tsx'
import { useValidatedInputField, type ValidatedInputFieldOptions } from './useValidatedInputField.ts'

type Cells = readonly (readonly string[])[]

interface ExerciseTableColumn extends PastedTableColumn {
  /** The width in pixels. */
  readonly width?: number
  /** The default text for this column if a pasted row has no value for it. If omitted, the cell stays empty. */
  readonly fallback?: string
}

/** `format` and `parse` convert between the value and rows of cells. An error should name its row and column. */
interface ExerciseTableFieldProps<Value> extends ValidatedInputFieldOptions<Value, Cells> {
  label: string
  columns: readonly ExerciseTableColumn[]
  /** The noun for one row, such as "framework". */
  rowNoun: string
  maxRows: number
  /** Returns the cells of a new row. Without it, the user cannot add or remove rows. */
  createRow?(rows: Cells): readonly string[]
}

/**
 * An editable table. Pasted rows fill the cells starting at the focused cell. If pasted into the first row, they
 * replace all rows.
 */
export function ExerciseTableField<Value>(props: ExerciseTableFieldProps<Value>) {
  const { label, columns, rowNoun, maxRows, createRow } = props
  const { draft: rows, setDraft, error } = useValidatedInputField(props)
  const [pasteError, setPasteError] = useState<string>()
  const table = useRef<HTMLTableElement>(null)
  const errorId = useId()

  function setRows(next: Cells): void {
    setPasteError(undefined)
    setDraft(next)
  }

  function pasteTable(event: ClipboardEvent, top: number, left: number): void {
    const parsed = parsePastedTable(event.clipboardData.getData('text'), columns, left)
    if (parsed === undefined) return
    event.preventDefault()
    if (!parsed.ok) return setPasteError(parsed.error)
    const pasted = parsed.value
    const rowLimit = createRow ? maxRows : rows.length
    if (top + pasted.length > rowLimit)
      return setPasteError(`The pasted table has too many rows. The limit is ${rowLimit}.`)
    const [name, ...values] = pasted[0] ?? []
    const replacesAllRows = createRow && top === 0 && pasted.length > 1 && name !== undefined && values.some(Boolean)
    const next = replacesAllRows ? [] : [...rows]
    for (const [i, cells] of pasted.entries()) {
      const old = next[top + i] ?? createRow?.(next).slice(0, 1)
      next[top + i] = columns.map(({ fallback = '' }, column) => (cells[column] ?? old?.[column]) || fallback)
    }
    setRows(next)
  }

  function removeRow(row: number): void {
    setRows(rows.toSpliced(row, 1))
    // The clicked button may disappear with its row, so move the focus to the first cell.
    table.current?.querySelector('input')?.focus()
  }

  return (
    <div className={`${styles.field} ${styles.table}`}>
      <Table
        ref={table}
        caption={label}
        visuallyHidden="caption"
        isCompact
        titles={columns.map(({ title, width = 76 }) => ({ title, style: { width } }))}
      >
        {rows.map((cells, row) => (
          <tr key={row}>
            {columns.map(({ title }, column) => (
              <td key={column}>
                <input
                  type="text"
                  size={1}
                  className={styles.input}
                  aria-label={`${title} of ${rowNoun} ${row + 1}`}
                  aria-describedby={errorId}
                  autoComplete="off"
                  spellCheck={false}
                  value={cells[column] ?? ''}
                  onFocus={(event) => event.target.select()}
                  onChange={({ target }) =>
                    setRows(
                      rows.with(
                        row,
                        cells.map((cell, j) => (j === column ? target.value : cell)),
                      ),
                    )
                  }
                  onPaste={(event) => pasteTable(event, row, column)}
                />
              </td>
            ))}
            {createRow && (
              <td>
                <Button
                  weight="quiet"
                  aria-label={`Remove ${rowNoun} ${row + 1}`}
                  disabled={rows.length === 1}
                  onClick={() => removeRow(row)}
                >
                  <X size={15} />
                </Button>
              </td>
            )}
          </tr>
        ))}
      </Table>
      {createRow && (
        <Button weight="quiet" disabled={rows.length >= maxRows} onClick={() => setRows([...rows, createRow(rows)])}>
          <Plus size={15} />
          Add {rowNoun}
        </Button>
      )}
      <ExerciseFieldError id={errorId} error={pasteError ?? error} />
    </div>
  )
}
