import { InvariantStatusIcon } from '../../ui/invariants/InvariantStatusIcon.tsx'
import styles from './FinalVerdictIcons.module.css'
import type { FinalVerdictChange } from './useFinalVerdictChanges.ts'

/** The column headings for `FinalVerdictIcons`, or a note that the code change affects no invariant. */
export function FinalVerdictHeader({ isSame }: { isSame: boolean }) {
  if (isSame)
    return (
      <p className={styles.head}>
        At the end of this run, every invariant has the same status with and without your code change.
      </p>
    )
  return (
    <p className={styles.head}>
      At the end of the run
      <span className={styles.marks}>
        <span>Original</span>
        <span>Modified</span>
      </span>
    </p>
  )
}

/** Shows whether a property holds at the end of the run, with the original code and with the modified code. */
export function FinalVerdictIcons({ end }: { end: FinalVerdictChange }) {
  return (
    <span className={styles.marks}>
      {(
        [
          ['written', 'Original code'],
          ['changed', 'Modified code'],
        ] as const
      ).map(([code, label]) => {
        const { holds, where = [] } = end[code]
        return (
          <span key={code} className={holds ? '' : styles.broken} data-end={`${code} ${holds}`}>
            <span className="visually-hidden">
              {label}: {holds ? 'holds' : 'does not hold'}{' '}
            </span>
            <span className={styles.where}>{where.slice(0, 3).join(', ')}</span>
            <InvariantStatusIcon state={holds ? 'holds' : 'violated'} />
          </span>
        )
      })}
    </span>
  )
}
