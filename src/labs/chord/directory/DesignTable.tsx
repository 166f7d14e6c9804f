import { ValueDiff } from '../../../ui/Diff.tsx'
import styles from './DesignTable.module.css'
import { type Measured, QUERIES } from './measure.ts'
import { DESIGNS, type Design } from './place.ts'
import { figure, percent } from './scenes.ts'
import type { Pair } from './useMeasured.ts'

export const TITLES = {
  directory: 'Central directory',
  successors: 'Successors only',
  fingers: 'Finger tables',
} as const satisfies Record<Design, string>

interface Row {
  readonly id: 'entries' | 'steps' | 'load' | 'correct'
  readonly label: string
  readonly text: (measured: Measured) => string
  /** The value to compare with the same design without the fault. */
  readonly value?: (measured: Measured) => number
  /** A smaller note in the same cell. */
  readonly note?: (measured: Measured) => string
}

const ENTRIES = {
  directory: () => 'all on one machine',
  successors: () => 'per node (two successors)',
  fingers: (max) => `per node, at most ${max}`,
} as const satisfies Record<Design, (max: string) => string>

const ROWS: readonly Row[] = [
  {
    id: 'entries',
    label: 'Routing entries',
    text: ({ entries }) => figure(entries.mean),
    note: ({ system, entries }) => ENTRIES[system.design](figure(entries.max)),
  },
  {
    id: 'steps',
    label: 'Hops per query',
    text: ({ steps, answered }) => (answered === 0 ? 'no answer' : figure(steps.mean)),
    value: ({ steps }) => steps.mean,
    note: ({ steps, answered }) => (answered === 0 ? '' : `at most ${figure(steps.max)}`),
  },
  {
    id: 'load',
    label: 'Peak load',
    text: ({ load }) => percent(load.max),
    value: ({ load }) => load.max,
    note: ({ load }) => `of queries; mean load ${percent(load.mean)}`,
  },
  {
    id: 'correct',
    label: 'Correct answers',
    text: ({ right }) => percent(right),
    value: ({ right }) => right,
    // With successors only, a query crosses half of the ring on average, so fewer queries are measured.
    note: ({ queries, system }) =>
      `of ${figure(queries)} ${system.design === 'successors' && queries < QUERIES ? 'sampled queries' : 'queries'}`,
  },
]

/** Shows the measurements of the three designs side by side. */
export function DesignTable({ pairs, selected }: { pairs: Readonly<Partial<Record<Design, Pair>>>; selected: Design }) {
  return (
    <table className={styles.table}>
      <caption className="visually-hidden">Measured cost of each design</caption>
      <colgroup>
        <col className={styles.heads} />
      </colgroup>
      <thead className={styles.head}>
        <tr>
          <td />
          {DESIGNS.map((design) => (
            <th key={design} scope="col">
              {TITLES[design]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {ROWS.map((row) => (
          <tr key={row.id}>
            <th scope="row">{row.label}</th>
            {DESIGNS.map((design) => (
              <td
                key={design}
                className={design === selected ? styles.selected : ''}
                data-figure={`${design} ${row.id}`}
              >
                {pairs[design] && <Cell row={row} pair={pairs[design]} />}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Cell({ row, pair: { now, base } }: { row: Row; pair: Pair }) {
  const text = row.text(now)
  const note = row.note?.(now)
  return (
    <>
      {hasChanged(row, now, base) ? <ValueDiff before={row.text(base)} after={text} /> : <b>{text}</b>}
      {note ? <small data-aside>{note}</small> : null}
    </>
  )
}

/** A difference of less than 10% is treated as sampling noise. */
function hasChanged({ value }: Row, now: Measured, base: Measured): boolean {
  if (value === undefined || now === base) return false
  const [before, after] = [value(base), value(now)]
  return Math.abs(after - before) > 0.1 * before
}
