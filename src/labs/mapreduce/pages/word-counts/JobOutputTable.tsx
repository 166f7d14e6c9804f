import { Download, Search } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import { formatCountWithSeparators } from '../../../../engine/text/plural.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { downloadFile } from '../../../../ui/dom/download.ts'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { filterOutputPairs, formatSpreadsheetCsv, sortOutputPairs } from './counting/wordTables.ts'
import type { ReducerOutputPair } from './inputUrl.ts'
import own from './JobOutputTable.module.css'
import styles from './WordCountResults.module.css'

const ORDERS = { written: 'Output order', key: 'A to Z', value: 'By value' } as const
/** Must match the row height in the style sheet. */
const ROW_HEIGHT_PX = 31

/** Lists the pairs that a job's reducers wrote. It works for any map and reduce functions. */
export function JobOutputTable({ name, pairs }: { name: string; pairs: readonly ReducerOutputPair[] }) {
  const [search, setSearch] = useState('')
  const [order, setOrder] = useState<keyof typeof ORDERS>('written')
  const ordered = useMemo(() => sortOutputPairs(pairs, order), [pairs, order])
  const rows = useMemo(() => filterOutputPairs(ordered, search), [ordered, search])
  const count = formatCountWithSeparators(pairs.length, 'pair')
  return (
    <section className={`${styles.main} ${own.main}`}>
      <h1>The reducers wrote {count}.</h1>
      <div className={styles.about}>
        <p>
          <b>{name}</b>
        </p>
      </div>
      <div className={styles.tools}>
        <label className={styles.search}>
          <Search size={16} aria-hidden="true" />
          <input
            type="search"
            value={search}
            placeholder={`Search ${count}`}
            aria-label="Search the pairs"
            onChange={({ target }) => setSearch(target.value)}
          />
        </label>
        <SegmentedControl label="Sort order" options={ORDERS} value={order} onChange={(to) => setOrder(to)} />
        <Button
          onClick={() =>
            downloadFile(`${name}-result.csv`, 'text/csv', formatSpreadsheetCsv(['reducer', 'key', 'value'], rows))
          }
        >
          <Download size={16} aria-hidden="true" />
          CSV
        </Button>
      </div>
      <Rows pairs={rows} />
    </section>
  )
}

/** Renders only the visible rows. */
function Rows({ pairs }: { pairs: readonly ReducerOutputPair[] }) {
  const box = useRef<HTMLElement>(null)
  const height = useElementSize(box)?.height ?? 0
  const [top, setTop] = useState(0)
  // Scroll to the top when the order or the search changes.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect must run again when the list changes
  useEffect(() => {
    if (box.current !== null) box.current.scrollTop = 0
  }, [pairs])
  const first = Math.min(Math.floor(top / ROW_HEIGHT_PX), Math.max(0, pairs.length - 1))
  return (
    <section
      ref={box}
      className={own.rows}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll this region
      tabIndex={0}
      aria-label="Pairs"
      onScroll={({ currentTarget }) => setTop(currentTarget.scrollTop)}
    >
      {pairs.length === 0 && <p>No pairs match your search.</p>}
      <ol style={{ height: pairs.length * ROW_HEIGHT_PX }}>
        {pairs.slice(first, Math.ceil((top + height) / ROW_HEIGHT_PX)).map(([reducer, key, value], i) => (
          <li
            key={`${reducer} ${key} ${first + i}`}
            style={{ top: (first + i) * ROW_HEIGHT_PX }}
            aria-posinset={first + i + 1}
            aria-setsize={pairs.length}
          >
            <span>r{reducer}</span>
            <b title={key}>{key}</b>
            <span title={String(value)}>{typeof value === 'number' ? value.toLocaleString('en') : value}</span>
          </li>
        ))}
      </ol>
    </section>
  )
}
