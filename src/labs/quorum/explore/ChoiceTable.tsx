import { type GridCell, MAX_WIDE_COLUMNS, SizesGrid } from '../SizesGrid.tsx'
import styles from './ChoiceTable.module.css'
import type { Choice } from './choice.ts'
import { figureOf } from './figures.ts'

/** Shows the selected metric for each W and R. */
export function ChoiceTable({
  choice,
  onChoose,
}: {
  choice: Choice
  onChoose(sizes: { readonly w: number; readonly r: number }): void
}) {
  const figure = figureOf(choice.figure)
  const cellOf = (w: number, r: number): GridCell => {
    // A write quorum cannot lose more replicas than it has.
    const value = figure.of({ ...choice, w, r, lost: Math.min(choice.lost, w) })
    return {
      text: (figure.short ?? figure.text)(value),
      label: `${figure.name} ${figure.text(value)}`,
      risk: figure.id === 'stale' ? value : 0,
    }
  }
  return (
    <div className={styles.table}>
      <SizesGrid name={figure.name} sizes={choice} maxSize={MAX_WIDE_COLUMNS} cellOf={cellOf} onChoose={onChoose} />
    </div>
  )
}
