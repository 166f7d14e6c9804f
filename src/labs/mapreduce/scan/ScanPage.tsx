import { useId, useMemo, useState } from 'react'
import { formatByteSize, formatHumanDuration, formatLargeNumber } from '../../../ui/amounts.ts'
import { ChartPanel } from '../../../ui/chart/ChartFigure.tsx'
import { formatChartNumber } from '../../../ui/chart/picture.ts'
import { PageNarration } from '../../../ui/Narration.tsx'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { PageProps } from '../../lab.ts'
import { formatUpdate, readUpdate, readValue, VALUES } from './address.ts'
import { pictureOf } from './chart.ts'
import styles from './ScanPage.module.css'
import { SEEKS, scanning_s, seeking_s, type Update, updated } from './times.ts'
import { comparison } from './words.ts'

/**
 * Compares sequential with random access (R7): updating some records in place, or reading and rewriting all of them.
 */
export function ScanPage({ urlState, saveUrlState }: PageProps) {
  const [update, change] = useUrlState(urlState, saveUrlState, readUpdate, formatUpdate)
  const picture = useMemo(() => pictureOf(update), [update])
  const set = (name: keyof Update, value: number) => change((old) => ({ ...old, [name]: value }))
  const { records, bytes, seek_ms, rate_mb_s, percent } = update
  const all = formatByteSize(records * bytes)
  return (
    <div className={styles.page} data-projected>
      <form data-aside className={styles.setup} aria-label="Parameters" noValidate onSubmit={(e) => e.preventDefault()}>
        <h1>Sequential vs. random access</h1>
        {VALUES.map((value) => (
          <Field key={value.name} value={value} now={update[value.name]} onChange={(to) => set(value.name, to)} />
        ))}
        <p className={styles.note}>
          {formatLargeNumber(records)} records, {all} in total, on one disk.
        </p>
      </form>
      <div className={styles.result} data-percent={percent}>
        <PageNarration sentence={[comparison(update).join(' ')]} />
        <ChartPanel
          chart={picture}
          height={380}
          fileName="seek-against-scan"
          choice={{ x: percent, choose: (to) => set('percent', to) }}
        />
        <table className={styles.ways} data-aside>
          <tbody>
            <tr data-way="seek">
              <th scope="row">Random access</th>
              <td>
                {formatLargeNumber(updated(update))} updates × ({SEEKS} seeks × {formatChartNumber(seek_ms)} ms + time
                to read and write one record)
              </td>
              <td>{formatHumanDuration(seeking_s(update))}</td>
            </tr>
            <tr data-way="scan">
              <th scope="row">Sequential scan</th>
              <td>
                2 × {all} / {formatChartNumber(rate_mb_s)} MB/s (read everything, then write everything)
              </td>
              <td>{formatHumanDuration(scanning_s(update))}</td>
            </tr>
          </tbody>
        </table>
        <p className={styles.note} data-aside>
          Disk seeks are slow, but sequential transfer is fast. MapReduce therefore reads and writes whole blocks
          sequentially.
        </p>
      </div>
    </div>
  )
}

/** An input for a number. An invalid value changes nothing and shows the allowed range. */
function Field({ value, now, onChange }: { value: (typeof VALUES)[number]; now: number; onChange(to: number): void }) {
  const id = useId()
  const [typed, setTyped] = useState<string>()
  const isBad = typed !== undefined && readValue(value, typed) === undefined
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{value.title}</label>
      <input
        id={id}
        type="text"
        inputMode="decimal"
        autoComplete="off"
        value={typed ?? now.toLocaleString('en', { maximumSignificantDigits: 12 })}
        aria-invalid={isBad}
        aria-describedby={isBad ? `${id}-fault` : undefined}
        onChange={(event) => {
          setTyped(event.target.value)
          const to = readValue(value, event.target.value)
          if (to !== undefined) onChange(to)
        }}
        onBlur={() => setTyped(undefined)}
      />
      {isBad && (
        <p id={`${id}-fault`} className={styles.fault}>
          Enter a number from {formatChartNumber(value.min)} to {formatChartNumber(value.max)}.
        </p>
      )}
    </div>
  )
}
