import { formatNodeName } from '../../scene/nodeName.ts'
import { InvariantStatusIcon } from '../../ui/invariants/InvariantStatusIcon.tsx'
import { Table } from '../../ui/table/Table.tsx'
import type { ComparedInvariantStatus, FrameDifferences } from './frameDifferences.ts'
import styles from './RunDifferenceTable.module.css'

interface DifferenceTableProps {
  differences: FrameDifferences
  summary: string
}

/**
 * Lists the differences at the current step. Each row has the name in the middle and each run's value below that run's
 * figure.
 */
export function RunDifferenceTable({ differences: { checks, values, isPartial }, summary }: DifferenceTableProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll this region
    <section className={styles.differences} aria-label="Differences" tabIndex={0}>
      <p className={styles.summary} aria-live="polite">
        {summary}
      </p>
      {checks.length + values.length > 0 && (
        <Table
          isCompact
          titles={['A', 'Invariant or field', 'B'].map((word) => ({
            title: <span className="visually-hidden">{word}</span>,
          }))}
        >
          {checks.map(({ label, statuses: [a, b] }) => (
            <tr key={label}>
              <InvariantCell standing={a} />
              <th scope="row">{label}</th>
              <InvariantCell standing={b} />
            </tr>
          ))}
          {values.map(({ node, what, values: [a, b] }) => (
            <tr key={`${node} ${what}`}>
              <td>
                <code>{a}</code>
              </td>
              <th scope="row">
                <b>{formatNodeName(node)}:</b> {what}
              </th>
              <td>
                <code>{b}</code>
              </td>
            </tr>
          ))}
        </Table>
      )}
      {isPartial && <p>This list may be incomplete. To see a run’s full state, open that run on its own.</p>}
    </section>
  )
}

function InvariantCell({ standing }: { standing: ComparedInvariantStatus }) {
  return (
    <td data-state={standing.state}>
      <InvariantStatusIcon state={standing.state} /> {standing.words}
    </td>
  )
}
