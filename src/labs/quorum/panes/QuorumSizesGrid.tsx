import { type CSSProperties, useId } from 'react'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { createGridKeyHandler } from '../pages/explore/gridNavigation.ts'
import styles from './QuorumSizesGrid.module.css'

export interface QuorumSizesGridCell {
  readonly text: string
  /** The unabbreviated text of the cell, for screen readers. */
  readonly label: string
  /** From 0 to 1. A cell with a higher risk is redder. */
  readonly risk: number
}

/** A grid with more columns than this omits "R = " from its headings, to save space. */
const MAX_COLUMNS_WITH_FULL_LABELS = 5

export type QuorumSizesChangeHandler = (sizes: Pick<ReplicaCountAndQuorumSizes, 'w' | 'r'>) => void

interface QuorumSizesGridProps {
  name: string
  sizes: ReplicaCountAndQuorumSizes
  /** Returns the values of W or R that get a row or a column. They must include the chosen value. */
  listSizes(chosen: number): readonly number[]
  /** A label beside the rows up to `lastW`. */
  bracket?: { readonly lastW: number; readonly text: string } | undefined
  /** Whether the chosen column is wider, because only the chosen cell has a number. */
  widensChosenColumn?: boolean
  cellOf(w: number, r: number): QuorumSizesGridCell
  onChoose: QuorumSizesChangeHandler
}

/**
 * Shows one value for each W (rows) and R (columns). The whole table is one control: a click or an arrow key sets both
 * sizes.
 */
export function QuorumSizesGrid(props: QuorumSizesGridProps) {
  const { name, sizes, listSizes, bracket, widensChosenColumn, cellOf, onChoose } = props
  const { n, w, r } = sizes
  const id = useId()
  const [rows, columns] = [listSizes(w), listSizes(r)]
  const bracketedRows = rows.filter((row) => bracket && row <= bracket.lastW).length
  const isDense = columns.length > MAX_COLUMNS_WITH_FULL_LABELS
  const move = createGridKeyHandler({ row: w - 1, column: r - 1 }, n, n, ({ row, column }) =>
    onChoose({ w: row + 1, r: column + 1 }),
  )
  return (
    <table
      // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a table of selectable cells is an ARIA grid
      role="grid"
      tabIndex={0}
      className={`${styles.grid} ${isDense ? styles.dense : ''}`}
      style={{ '--rows': rows.length + 1, '--digits': String(n).length } as CSSProperties}
      aria-label={`${name} for each W and R, with N = ${n}`}
      aria-activedescendant={`${id}-${w}-${r}`}
      onKeyDown={move}
    >
      <thead>
        <tr>
          <td>{isDense && 'R ='}</td>
          {columns.map((column) => (
            <th
              key={column}
              scope="col"
              className={widensChosenColumn && column === r ? styles.wide : undefined}
              data-chosen={column === r || undefined}
            >
              {isDense ? column : `R = ${column}`}
            </th>
          ))}
          {bracket && <td className={styles.margin} aria-hidden="true" />}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, i) => (
          <tr key={row}>
            <th scope="row" data-chosen={row === w || undefined}>
              W = {row}
            </th>
            {columns.map((column) => {
              const { text, label, risk } = cellOf(row, column)
              return (
                // biome-ignore lint/a11y/useAriaPropsSupportedByRole: a td in a grid has the role gridcell
                // biome-ignore lint/a11y/useKeyWithClickEvents: the grid handles the keys
                <td
                  key={column}
                  id={`${id}-${row}-${column}`}
                  aria-selected={row === w && column === r}
                  aria-label={`W = ${row}, R = ${column}: ${formatSpokenValue(text, label)}${i < bracketedRows ? `. ${bracket?.text}` : ''}`}
                  className={risk > 0 ? styles.risky : undefined}
                  style={{ '--risk': risk } as CSSProperties}
                  data-sizes={`${row} ${column}`}
                  onClick={() => onChoose({ w: row, r: column })}
                >
                  <span>{text}</span>
                </td>
              )
            })}
            {i === 0 && bracketedRows > 0 && (
              <td className={styles.bracket} rowSpan={bracketedRows} aria-hidden="true">
                <span>{bracket?.text}</span>
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** Speech input needs a cell's visible text in its name. A symbol such as ✓ is not text that a user would say. */
const formatSpokenValue = (text: string, label: string): string =>
  /\w/.test(text) && !label.includes(text) ? `${text}, ${label}` : label
