import { Search } from 'lucide-react'
import { useState } from 'react'
import { typedObjectKeys } from '../../../../engine/text/collections.ts'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import styles from './WordCountResults.module.css'

/**
 * Keeps the search text and the sort order of a list, and returns them with their two controls.
 *
 * @param orders the label of each sort order. The first order is the default.
 */
export function useSearchAndSortControls<Order extends string>(
  noun: string,
  placeholder: string,
  orders: Record<Order, string>,
) {
  const [search, setSearch] = useState('')
  const [order, setOrder] = useState(typedObjectKeys(orders)[0] as Order)
  const controls = (
    <>
      <label className={styles.search}>
        <Search size={16} />
        <input
          type="search"
          value={search}
          placeholder={placeholder}
          aria-label={`Search the ${noun}`}
          onChange={({ target }) => setSearch(target.value)}
        />
      </label>
      <SegmentedControl<Order> label="Sort order" options={orders} value={order} onChange={setOrder} />
    </>
  )
  return { search, order, controls }
}
