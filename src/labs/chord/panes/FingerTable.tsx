import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { Id } from '../../../protocols/dht/identifiers.ts'
import type { Focus } from '../../../scene/focus.ts'
import { Diff } from '../../../ui/Diff.tsx'
import { type Decision, TRIED_TEXT, type Tried, triedOf } from '../picture/decision.ts'
import { type FingerRow, fingerRows, rowsAround, startText } from '../picture/fingers.ts'
import styles from './FingerTable.module.css'

/** On a ring of more bits than this, the sums are too long for the pane. */
const MOST_BITS_WITH_SUMS = 12

/**
 * The finger table of a node: where each entry begins, what it covers, and the node that it points to. Where the
 * node has just searched its table, what it found of each entry stands in the place of what that covers.
 */
export function FingerTable({
  id,
  state,
  focus,
  bits,
  decision,
  most = bits,
}: {
  id: Id
  state: ChordState
  focus: Focus
  bits: number
  decision: Decision | undefined
  /** How many rows there is room for: those about the entry of the event stay. */
  most?: number
}) {
  const rows = fingerRows(id, state, focus, bits).reverse()
  const hasSums = bits <= MOST_BITS_WITH_SUMS
  const tried = decision && triedOf(rows, decision)
  const inEvent = (row: FingerRow) => tried?.get(row.i) === 'yes' || (!tried && isChanged(row))
  const { shown, above, below } = rowsAround(rows, inEvent, most)
  return (
    <table className={styles.table} data-fingers={id}>
      <caption className="visually-hidden">Finger table of node {id}</caption>
      <thead>
        <tr>
          <th scope="col">i</th>
          <th scope="col">
            {hasSums ? id : 'n'} + 2<sup>i</sup> mod 2<sup>{bits}</sup>
          </th>
          {decision === undefined && (
            <th scope="col" className={styles.covers}>
              Interval
            </th>
          )}
          <th scope="col">Node</th>
          {decision !== undefined && <th scope="col">In {decision.interval}?</th>}
        </tr>
      </thead>
      <tbody>
        <More count={above} />
        {shown.map((row) => (
          <tr key={row.i} className={rowClass(row, tried?.get(row.i))} data-finger-row={row.i}>
            <th scope="row">{row.i}</th>
            <td>
              {hasSums && <small>{startText(id, row, bits)} = </small>}
              {row.start}
            </td>
            {decision === undefined && (
              <td className={styles.covers}>
                [{row.start}, {row.end})
              </td>
            )}
            <td data-field="node">
              <Entry row={row} />
            </td>
            {tried !== undefined && <TriedCell tried={tried.get(row.i) ?? 'untried'} />}
          </tr>
        ))}
        <More count={below} />
      </tbody>
    </table>
  )
}

/** What is left out above or below. */
function More({ count }: { count: number }) {
  return count === 0 ? null : (
    <tr className={styles.more}>
      <td colSpan={4}>{count} more</td>
    </tr>
  )
}

const isChanged = ({ before, after }: FingerRow) => before !== after

function rowClass(row: FingerRow, tried: Tried | undefined): string | undefined {
  if (tried === 'yes') return styles.stopped
  return isChanged(row) ? styles.changed : undefined
}

function TriedCell({ tried }: { tried: Tried }) {
  return (
    <td data-field="tried" data-tried={tried} className={tried === 'untried' ? styles.notTried : ''}>
      {tried === 'yes' ? <b>{TRIED_TEXT[tried]}</b> : TRIED_TEXT[tried]}
    </td>
  )
}

function Entry({ row }: { row: FingerRow }) {
  const { before, after } = row
  if (!isChanged(row)) return <b>{after ?? 'not set'}</b>
  return <Diff before={before ?? 'none'} after={after ?? 'none'} />
}
