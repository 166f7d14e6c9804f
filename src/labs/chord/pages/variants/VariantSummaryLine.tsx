import styles from './ChordVariantsPage.module.css'
import type { VariantSummary } from './variantText.ts'

/** Shows the differences between the variants at a position in one line. */
export function VariantSummaryLine({ said }: { said: readonly VariantSummary[] }) {
  return (
    <p className={styles.summary} aria-hidden="true">
      {said.map(({ variant, rings, ringsBroken, broken }) => (
        <span key={variant}>
          {variant}: <b data-broken={ringsBroken || undefined}>{rings}</b>
          {broken !== undefined && <small data-broken>{broken}</small>}
        </span>
      ))}
    </p>
  )
}
