import type { ReactNode } from 'react'
import { type EventHistory, type LogicalEvent, letterLabelOfEvent } from '../../engine/logical-time/eventHistory.ts'
import { type CausalOrder, causalOrderOf } from '../../engine/logical-time/happensBefore.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { Table } from '../../ui/table/Table.tsx'
import { buildEventHistoryWithSelection } from './diagramModel.ts'
import { describeLogicalEvent, explainLamportClockComparison, explainVectorClockComparison } from './eventText.ts'
import styles from './LogicalTimeEventsPane.module.css'
import { useLogicalTimeSettings } from './settings.ts'

const RELATIONS: readonly (readonly [CausalOrder, string])[] = [
  ['before', 'Causal past'],
  ['concurrent', 'Concurrent'],
  ['after', 'Causal future'],
]
const MAX_LISTED_EVENTS = 12

/** The timestamps of the chosen events, compared entry by entry. */
export function LogicalTimeEventsPane() {
  const opened = useLoadedRun()
  const settings = useLogicalTimeSettings()
  if (opened === undefined || settings === undefined) return null
  const { history, chosen } = buildEventHistoryWithSelection(opened, settings)
  const [first, second] = chosen
  if (first === undefined) return <p className={styles.pane}>This run does not have the chosen event.</p>
  return (
    <div className={styles.pane}>
      <h2>{second ? 'Compare the two events' : 'Chosen event'}</h2>
      <ul>
        {chosen.map((event) => (
          <li key={event.index}>
            <b>Event {letterLabelOfEvent(event)}:</b> {describeLogicalEvent(event, opened)}.
          </li>
        ))}
      </ul>
      <TimestampTable history={history} first={first} second={second} />
      {second && (
        <>
          <p>
            <b>Vector:</b> {explainVectorClockComparison(history, first, second)}
          </p>
          <p>
            <b>Lamport:</b> {explainLamportClockComparison(first, second)}
          </p>
        </>
      )}
      <h2>Relative to event {letterLabelOfEvent(first)}</h2>
      <dl>
        {RELATIONS.map(([order, title]) => {
          const events = history.events.filter((event) => causalOrderOf(event, first) === order)
          return (
            <div key={order}>
              <dt>{title}</dt>
              <dd>
                {events.length > MAX_LISTED_EVENTS
                  ? `${events.length} events`
                  : events.map(letterLabelOfEvent).join(', ') || 'none'}
              </dd>
            </div>
          )
        })}
      </dl>
    </div>
  )
}

interface TimestampTableProps {
  history: EventHistory
  first: LogicalEvent
  second: LogicalEvent | undefined
}

function TimestampTable({ history, first, second }: TimestampTableProps) {
  const valuesOf = ({ lamport, vector }: LogicalEvent) => [...vector, lamport]
  const otherValues = second && valuesOf(second)
  const cells = (values: readonly ReactNode[]) => values.map((value, column) => <td key={column}>{value}</td>)
  const row = (event: LogicalEvent) => (
    <tr>
      <th scope="row">{letterLabelOfEvent(event)}</th>
      {cells(valuesOf(event))}
    </tr>
  )
  const signs =
    otherValues &&
    valuesOf(first).map((value, column) => '<=>'.charAt(Math.sign(value - (otherValues[column] as number)) + 1))
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll a long vector
    <div className={styles.table} tabIndex={0} role="group" aria-label="Vector and Lamport timestamps">
      <Table isCompact titles={['Event', ...history.nodes.map(String), 'Lamport']}>
        {row(first)}
        {signs && <tr>{cells(['', ...signs])}</tr>}
        {second && row(second)}
      </Table>
    </div>
  )
}
