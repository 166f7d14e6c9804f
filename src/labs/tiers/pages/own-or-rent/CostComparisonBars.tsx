import styles from './CostComparisonBars.module.css'
import { billTotal_ct, type CapacityCosts } from './costs.ts'
import { formatCentsAsDollars } from './text.ts'

/**
 * Compares the costs of owning, renting and the cheapest mix. The owned part of each bar is solid, and the rented part
 * is striped.
 */
export function CostComparisonBars({
  costs: { owned, owning, renting, cheapest, turnedAway },
}: {
  costs: CapacityCosts
}) {
  const rows = [
    { way: 'own', name: `Own ${owned}${turnedAway > 0 ? ' (too few)' : ''}`, bill: owning },
    { way: 'rent', name: 'Rent all', bill: renting },
    { way: 'both', name: `Own ${cheapest.owned}, rent the rest`, bill: cheapest },
  ]
  const max_ct = Math.max(1, ...rows.map(({ bill }) => billTotal_ct(bill)))
  return rows.map(({ way, name, bill }) => (
    <div key={way} className={styles.bill}>
      {name}
      <svg aria-hidden="true">
        <rect width={`${(100 * billTotal_ct(bill)) / max_ct}%`} height="100%" fill="url(#stripes-cat-2)" />
        <rect width={`${(100 * bill.own_ct) / max_ct}%`} height="100%" fill="var(--cat-1)" />
      </svg>
      <b data-value={way}>{formatCentsAsDollars(billTotal_ct(bill))}</b>
    </div>
  ))
}
