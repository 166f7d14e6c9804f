import styles from './FactNumber.module.css'

/** The number that ties a fact of an outcome to its marks in the figure. Without a number, it only takes space. */
export function FactNumber({ number, isBad }: { number: number | undefined; isBad: boolean | undefined }) {
  return (
    <span className={styles.number} data-bad={isBad || undefined} aria-hidden="true">
      {number}
    </span>
  )
}
