import { type CSSProperties, useId } from 'react'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { listQuorumSizesNearChosenSize } from '../actions/scenarioEdits.ts'
import { createGridKeyHandler } from '../pages/explore/gridNavigation.ts'
import styles from './QuorumSizesGrid.module.css'

export interface QuorumSizesGridCell {
  readonly text: string
  /** The unabbreviated text of the cell, for screen readers. */
  readonly label: string
  /** From 0 to 1. A cell with a higher risk is redder. */
  readonly risk: number
}

/** A grid with more columns than this omits "R = " from its headings and the unit from its cells, to save space. */
export const MAX_COLUMNS_WITH_FULL_LABELS = 7

export type QuorumSizesChangeHandler = (sizes: Pick<ReplicaCountAndQuorumSizes, 'w' | 'r'>) => void

interface QuorumSizesGridProps {
  name: string
  sizes: ReplicaCountAndQuorumSizes
  maxSize: number
  cellOf(w: number, r: number): QuorumSizesGridCell
  onChoose: QuorumSizesChangeHandler
}

/**
 * Shows one value for each W (rows) and R (columns). The whole table is one control: a click or an arrow key sets both
 * sizes.
 *
 * @param maxSize A larger table shows only this many rows and columns around the chosen cell.
 */
export function QuorumSizesGrid({ name, sizes: { n, w, r }, maxSize, cellOf, onChoose }: QuorumSizesGridProps) {
  const id = useId()
  const rows = listQuorumSizesNearChosenSize(w, n, maxSize)
  const columns = listQuorumSizesNearChosenSize(r, n, maxSize)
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
      style={{ '--rows': rows.length + 1 } as CSSProperties}
      aria-label={`${name} for each W and R, with N = ${n}`}
      aria-activedescendant={`${id}-${w}-${r}`}
      onKeyDown={move}
    >
      <thead>
        <tr>
          <td>{isDense && 'R ='}</td>
          {columns.map((column) => (
            <th key={column} scope="col" data-chosen={column === r || undefined}>
              {isDense ? column : `R = ${column}`}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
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
                  aria-label={`W = ${row}, R = ${column}: ${label}`}
                  className={risk > 0 ? styles.risky : undefined}
                  style={{ '--risk': risk } as CSSProperties}
                  data-sizes={`${row} ${column}`}
                  onClick={() => onChoose({ w: row, r: column })}
                >
                  {text}
                </td>
              )
            })}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
