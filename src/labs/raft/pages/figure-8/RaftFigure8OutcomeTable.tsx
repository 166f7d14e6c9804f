import { InvariantStatusIcon } from '../../../../ui/invariants/InvariantStatusIcon.tsx'
import { Table } from '../../../../ui/table/Table.tsx'
import { buildRaftFigure8Panel } from './panelModel.ts'
import styles from './RaftFigure8OutcomeTable.module.css'
import { RAFT_FIGURE8_ENDINGS, type RaftFigure8RunsByCommitRule } from './runs.ts'
import {
  describeFigure8EndingResult,
  describeFigure8EntryStatus,
  FIGURE8_TRACKED_ENTRY_LABEL,
  formatFigure8ReplicaCount,
} from './text.ts'
import type { RaftFigure8UrlState } from './urlState.ts'

interface Figure8OutcomesProps {
  runsByRule: RaftFigure8RunsByCommitRule
  state: RaftFigure8UrlState
}

/**
 * The table of the four outcomes: ending (d) or (e), each with and without the rule that a leader commits only entries
 * of its current term. The ending depends only on when the leader crashes, not on the rule.
 */
export function RaftFigure8OutcomeTable({ runsByRule, state }: Figure8OutcomesProps) {
  const c = buildRaftFigure8Panel(runsByRule.in, 'c')
  return (
    <div className={styles.outcomes}>
      <h2 data-aside>
        In panel (c), {FIGURE8_TRACKED_ENTRY_LABEL} is on {formatFigure8ReplicaCount(c)} servers. Is it committed?
      </h2>
      <Table
        aria-label="The four outcomes"
        isCompact
        titles={[
          '',
          ...RAFT_FIGURE8_ENDINGS.map((ending) => ({
            title: (
              <>
                <b>{ending}</b> {c.leader} {ending === 'd' ? 'crashes' : 'replicates'} first
              </>
            ),
          })),
        ]}
      >
        {(['in', 'out'] as const).map((line) => (
          <tr key={line}>
            <th scope="row">
              <b>{line === 'in' ? 'With' : 'Without'} the rule</b>{' '}
              <span data-aside>
                {buildRaftFigure8Panel(runsByRule[line], 'c').wasCommitted
                  ? 'committed in (c)'
                  : 'not committed in (c)'}
              </span>
            </th>
            {RAFT_FIGURE8_ENDINGS.map((ending) => {
              const panel = buildRaftFigure8Panel(runsByRule[line], ending)
              return (
                <td key={ending}>
                  <a
                    href={runsByRule[line][ending].link}
                    data-lost={panel.isLost}
                    aria-current={line === state.line && ending === state.part}
                  >
                    <InvariantStatusIcon state={panel.isLost ? 'violated' : 'holds'} />
                    <b>{describeFigure8EntryStatus(panel)}</b>{' '}
                    <span>{describeFigure8EndingResult(runsByRule[line], ending)}</span>
                  </a>
                </td>
              )
            })}
          </tr>
        ))}
      </Table>
      <p data-aside>Select an outcome to step through it, starting from panel (c).</p>
    </div>
  )
}
