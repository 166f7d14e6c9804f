import { propertySuiteOf } from '../../../../engine/run/protocol.ts'
import { namesOfItems } from '../../../../engine/text/collections.ts'
import { narratedRaftProtocol } from '../../../../narration/raft/protocol.ts'
import { InvariantStatusIcon } from '../../../../ui/invariants/InvariantStatusIcon.tsx'
import { CalculatorSection, LabeledValueList } from '../../../../ui/page/CalculatorPage.tsx'
import { Table } from '../../../../ui/table/Table.tsx'
import { findLastElection } from './panelModel.ts'
import styles from './RaftFigure8Sidebar.module.css'
import {
  CURRENT_TERM_CHECK_CODE_LINE_ID,
  findStepOfLastCommitCheck,
  getFrameOfRaftFigure8Panel,
  RAFT_FIGURE8_ENDINGS,
  type RaftFigure8Run,
  type RaftFigure8RunsByEnding,
} from './runs.ts'
import type { RaftFigure8PanelLetter } from './urlState.ts'

const COMMIT_RULE_LINES = ['commit.majority', CURRENT_TERM_CHECK_CODE_LINE_ID, 'commit.apply']

export function RaftFigure8Sidebar({ runs, part }: { runs: RaftFigure8RunsByEnding; part: RaftFigure8PanelLetter }) {
  const { verdicts } = getFrameOfRaftFigure8Panel(runs, part)
  return (
    <>
      <CommitCheck run={runs.e} part="c" />
      <CommitCheck run={runs.e} part="e" />
      <Votes runs={runs} />
      <CalculatorSection title={`Invariants in panel (${part})`}>
        <LabeledValueList
          rows={propertySuiteOf(narratedRaftProtocol, {}).properties.flatMap(({ label, kind }, i) =>
            kind === 'always' ? [[label, verdicts[i]?.holds ? 'holds' : 'violated', !verdicts[i]?.holds] as const] : [],
          )}
        />
      </CalculatorSection>
    </>
  )
}

/** Shows the pseudocode of the commit rule, with the result of each line. */
function CommitCheck({ run, part }: { run: RaftFigure8Run; part: RaftFigure8PanelLetter }) {
  const notes = findStepOfLastCommitCheck(run.recording, part)?.notes ?? []
  const lines = narratedRaftProtocol
    .listing(run.scenario)
    .flatMap((item) => item.lines)
    .filter(({ id }) => COMMIT_RULE_LINES.includes(id))
  return (
    <CalculatorSection title={`The leader’s commit check in panel (${part})`}>
      {lines.map(({ id, text, indent }) => {
        const note = notes.find(({ line }) => line === id)
        const isDisabled = run.scenario.without?.includes(id)
        const found = note?.value ? `${note.value}? ${note.outcome ? 'yes' : 'no'}` : note ? 'runs' : 'skipped'
        return (
          <div key={id} className={styles.line} data-out={isDisabled} data-own={id === CURRENT_TERM_CHECK_CODE_LINE_ID}>
            <code>
              {' '.repeat(indent - (lines[0]?.indent ?? 0))}
              {text}
            </code>{' '}
            {isDisabled ? 'disabled' : found}
          </div>
        )
      })}
    </CalculatorSection>
  )
}

function Votes({ runs }: { runs: RaftFigure8RunsByEnding }) {
  const { candidate, term, voters: all } = findLastElection(runs.d)
  return (
    <CalculatorSection title={`Which servers vote for ${candidate} in term ${term}?`}>
      <p>
        A server refuses its vote if its last log entry has a higher term than the last log entry of candidate{' '}
        {candidate}.
      </p>
      <Table className={styles.votes} titles={['Last term', ...namesOfItems(all), 'Votes']}>
        {RAFT_FIGURE8_ENDINGS.map((ending) => {
          const { wins, voters } = findLastElection(runs[ending])
          return (
            <tr key={ending}>
              <th scope="row">
                <b>{ending}</b> {wins ? 'wins' : 'loses'}
              </th>
              {voters.map(({ name, lastTerm, says }) => (
                <td key={name}>
                  {says === 'down' ? (
                    'down'
                  ) : (
                    <>
                      {lastTerm}
                      <InvariantStatusIcon state={says === 'yes' ? 'holds' : 'violated'} />
                      <span className="visually-hidden">, {says}</span>
                    </>
                  )}
                </td>
              ))}
              <td>
                <b>
                  {voters.filter(({ says }) => says === 'yes').length} of {voters.length}
                </b>
              </td>
            </tr>
          )
        })}
      </Table>
    </CalculatorSection>
  )
}
