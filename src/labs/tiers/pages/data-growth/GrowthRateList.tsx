import type { AnnualGrowthRate } from '../../../../page-models/tiers/data-growth/growthRates.ts'
import styles from './GrowthRateList.module.css'

/** Lists growth rates, each with its source or marked as assumed. */
export function GrowthRateList({ rates }: { rates: readonly AnnualGrowthRate[] }) {
  return (
    <ul className={styles.rates}>
      {rates.map(({ id, name, percent, source }) => (
        <li key={id}>
          {name} <b>{Math.round(percent)}%</b> <small>{source ?? 'Assumed'}</small>
        </li>
      ))}
    </ul>
  )
}
