import { LOOKUP_METHODS, type LookupMethod } from '../../../../../page-models/chord/directory/directoryState.ts'
import {
  type LookupMeasurement,
  QUERIES_PER_MEASUREMENT,
} from '../../../../../page-models/chord/directory/measureLookupSystem.ts'
import { ValueDiff } from '../../../../../ui/panes/ValueDiff.tsx'
import { Table } from '../../../../../ui/table/Table.tsx'
import { formatHopOrEntryCount, formatQueryPercentage } from './designSteps.ts'
import styles from './LookupMethodTable.module.css'
import type { LookupMeasurementWithBaseline, MeasurementsByLookupMethod } from './useLookupMeasurements.ts'

export const LOOKUP_METHOD_TITLES = {
  directory: 'Central directory',
  successors: 'Successors only',
  fingers: 'Finger tables',
} satisfies Record<LookupMethod, string>

interface Row {
  readonly id: 'entries' | 'steps' | 'load' | 'correct'
  readonly label: string
  readonly text: (measured: LookupMeasurement) => string
  /**
   * Returns the row's metric as a number. If the injected fault changes this number, the cell shows two values: without
   * the fault and with it.
   */
  readonly value?: (measured: LookupMeasurement) => number
  /** A smaller note in the same cell. */
  readonly note?: (measured: LookupMeasurement) => string
}

const ENTRY_NOTES = {
  directory: () => 'all on one machine',
  successors: () => 'per node (two successors)',
  fingers: (max) => `per node, at most ${max}`,
} as const satisfies Record<LookupMethod, (max: string) => string>

const ROWS: readonly Row[] = [
  {
    id: 'entries',
    label: 'Routing entries',
    text: ({ entries }) => formatHopOrEntryCount(entries.mean),
    note: ({ system, entries }) => ENTRY_NOTES[system.design](formatHopOrEntryCount(entries.max)),
  },
  {
    id: 'steps',
    label: 'Hops per query',
    text: ({ steps, answered }) => (answered === 0 ? 'no answer' : formatHopOrEntryCount(steps.mean)),
    value: ({ steps }) => steps.mean,
    note: ({ steps, answered }) => (answered === 0 ? '' : `at most ${formatHopOrEntryCount(steps.max)}`),
  },
  {
    id: 'load',
    label: 'Peak load',
    text: ({ load }) => formatQueryPercentage(load.max),
    value: ({ load }) => load.max,
    note: ({ load }) => `of queries; mean load ${formatQueryPercentage(load.mean)}`,
  },
  {
    id: 'correct',
    label: 'Correct answers',
    text: ({ right }) => formatQueryPercentage(right),
    value: ({ right }) => right,
    // With successors only, each query takes many hops, so a large ring runs fewer queries. The note then calls them
    // "sampled queries".
    note: ({ queries, system }) =>
      `of ${formatHopOrEntryCount(queries)} ${system.design === 'successors' && queries < QUERIES_PER_MEASUREMENT ? 'sampled queries' : 'queries'}`,
  },
]

interface LookupMethodTableProps {
  pairs: MeasurementsByLookupMethod
  selected: LookupMethod
}

/** Shows the measurements of the three designs side by side. */
export function LookupMethodTable({ pairs, selected }: LookupMethodTableProps) {
  return (
    <Table
      className={styles.table}
      caption="Measured cost of each design"
      visuallyHidden="caption"
      firstColumnWidth="var(--row-heads)"
      titles={['', ...LOOKUP_METHODS.map((design) => LOOKUP_METHOD_TITLES[design])]}
    >
      {ROWS.map((row) => (
        <tr key={row.id}>
          <th scope="row">{row.label}</th>
          {LOOKUP_METHODS.map((design) => (
            <td key={design} className={design === selected ? styles.selected : ''} data-figure={`${design} ${row.id}`}>
              {pairs[design] && <Cell row={row} pair={pairs[design]} />}
            </td>
          ))}
        </tr>
      ))}
    </Table>
  )
}

function Cell({ row, pair: { now, base } }: { row: Row; pair: LookupMeasurementWithBaseline }) {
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
function hasChanged({ value }: Row, now: LookupMeasurement, base: LookupMeasurement): boolean {
  if (value === undefined || now === base) return false
  const [before, after] = [value(base), value(now)]
  return Math.abs(after - before) > 0.1 * before
}
