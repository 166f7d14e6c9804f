import styles from './Bills.module.css'
import { type Costs, total_ct } from './costs.ts'
import { moneyText } from './words.ts'

/**
 * Compares the costs of owning, renting and the cheapest mix. The owned part of each bar is solid, and the rented part
 * is striped.
 */
export function Bills({ costs: { owned, owning, renting, cheapest, turnedAway } }: { costs: Costs }) {
  const rows = [
    { way: 'own', name: `Own ${owned}${turnedAway > 0 ? ' (too few)' : ''}`, bill: owning },
    { way: 'rent', name: 'Rent all', bill: renting },
    { way: 'both', name: `Own ${cheapest.owned}, rent the rest`, bill: cheapest },
  ]
  const most_ct = Math.max(1, ...rows.map(({ bill }) => total_ct(bill)))
  return rows.map(({ way, name, bill }) => (
    <div key={way} className={styles.bill}>
      {name}
      <svg aria-hidden="true">
        <rect width={`${(100 * total_ct(bill)) / most_ct}%`} height="100%" fill="url(#stripes-cat-2)" />
        <rect width={`${(100 * bill.own_ct) / most_ct}%`} height="100%" fill="var(--cat-1)" />
      </svg>
      <b data-value={way}>{moneyText(total_ct(bill))}</b>
    </div>
  ))
}
