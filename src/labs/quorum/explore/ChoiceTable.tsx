import { type CSSProperties, type KeyboardEvent, useEffect, useRef } from 'react'
import { sizesAround } from '../sizes.ts'
import styles from './ChoiceTable.module.css'
import type { Choice } from './choice.ts'
import { figureOf } from './figures.ts'
import { movedCell } from './grid.ts'

/** Every W and R of an N with one figure of each; the keys of a grid or a click choose both. */
export function ChoiceTable({
  choice,
  onChoose,
}: {
  choice: Choice
  onChoose(sizes: { readonly w: number; readonly r: number }): void
}) {
  const table = useRef<HTMLTableElement>(null)
  const moving = useRef(false)
  const { n, w, r } = choice
  const figure = figureOf(choice.figure)
  const rows = sizesAround(w, n)
  const columns = sizesAround(r, n)
  const press = (event: KeyboardEvent) => {
    if (event.altKey || event.metaKey) return
    const to = movedCell(event, { row: w - 1, column: r - 1 }, n, n)
    if (to === undefined) return
    event.preventDefault()
    event.stopPropagation()
    moving.current = true
    onChoose({ w: to.row + 1, r: to.column + 1 })
  }
  // The focus goes with the choice, but only where a key has moved it.
  useEffect(() => {
    if (!moving.current) return
    moving.current = false
    table.current?.querySelector<HTMLElement>(`[data-sizes="${w} ${r}"]`)?.focus()
  }, [w, r])
  return (
    <table
      ref={table}
      className={styles.table}
      style={{ '--rows': rows.length } as CSSProperties}
      aria-label={`${figure.name} for each W and R, with N = ${n}`}
    >
      <thead>
        <tr>
          <td />
          {columns.map((column) => (
            <th key={column} scope="col">
              R = {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row}>
            <th scope="row">W = {row}</th>
            {columns.map((column) => {
              // Of a smaller write set no more copies can be lost than it has.
              const value = figure.of({ ...choice, w: row, r: column, lost: Math.min(choice.lost, row) })
              const isStale = figure.id === 'stale' && value > 0
              const isChosen = row === w && column === r
              return (
                <td key={column}>
                  <button
                    type="button"
                    // One stop of the tab key; arrows go on from there.
                    tabIndex={isChosen ? 0 : -1}
                    aria-pressed={isChosen}
                    aria-label={`W = ${row}, R = ${column}: ${figure.name} ${figure.text(value)}`}
                    className={isStale ? styles.risky : undefined}
                    style={isStale ? ({ '--chance': value } as CSSProperties) : undefined}
                    data-sizes={`${row} ${column}`}
                    onClick={() => onChoose({ w: row, r: column })}
                    onKeyDown={press}
                  >
                    {(figure.short ?? figure.text)(value)}
                  </button>
                </td>
              )
            })}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
