import type { ReactNode } from 'react'
import styles from './ValueDiff.module.css'

/** Shows a changed value: the old value struck through, then the new value highlighted. */
export function ValueDiff({ before, after }: { before: ReactNode; after: ReactNode }) {
  return (
    <span className={styles.diff}>
      <s data-value-is="old">{before}</s>
      <span aria-hidden="true">→</span>
      <span className="visually-hidden">changes to</span>
      <b data-value-is="new">{after}</b>
    </span>
  )
}

/** Renders a value as it is, or as a `ValueDiff` if it has changed. */
export const renderValueOrDiff = (before: string | number, after: string | number): ReactNode =>
  before === after ? after : <ValueDiff before={before} after={after} />
