import { raftProtocol } from '../../../protocols/raft/protocol.ts'
import { InvariantStatusIcon } from '../../../ui/PropertyIcon.tsx'
import { CalculatorSection, StatList } from '../../../ui/sheet/Sheet.tsx'
import type { Part } from './address.ts'
import { ballotOf, countingIn } from './picture.ts'
import styles from './Rail.module.css'
import { ENDINGS, frameOf, OWN_TERM, type Run, type Story } from './runs.ts'
import { VOTE_LABELS } from './words.ts'

const RULE = ['commit.majority', OWN_TERM, 'commit.apply']

export function Rail({ story, part }: { story: Story; part: Part }) {
  const { verdicts } = frameOf(story, part)
  return (
    <>
      <Counting run={story.e} part="c" />
      <Counting run={story.e} part="e" />
      <Votes story={story} />
      <CalculatorSection title={`Invariants in panel (${part})`}>
        <StatList
          rows={raftProtocol.suite.properties.flatMap(({ label, kind }, i) =>
            kind === 'always' ? [[label, verdicts[i]?.holds ? 'holds' : 'violated', !verdicts[i]?.holds] as const] : [],
          )}
        />
      </CalculatorSection>
    </>
  )
}

/** Shows the pseudocode of the commit rule, with the result of each line. */
function Counting({ run, part }: { run: Run; part: Part }) {
  const notes = countingIn(run, part)
  const lines = raftProtocol
    .listing(run.scenario)
    .flatMap((one) => one.lines)
    .filter(({ id }) => RULE.includes(id))
  return (
    <CalculatorSection title={`The leader’s commit check in panel (${part})`}>
      {lines.map(({ id, text, indent }) => {
        const note = notes.find(({ line }) => line === id)
        const isOut = run.scenario.without?.includes(id)
        const found = note?.value ? `${note.value}? ${note.outcome ? 'yes' : 'no'}` : note ? 'runs' : 'skipped'
        return (
          <div key={id} className={styles.line} data-out={isOut} data-own={id === OWN_TERM}>
            <code>
              {' '.repeat(indent - (lines[0]?.indent ?? 0))}
              {text}
            </code>{' '}
            {isOut ? 'disabled' : found}
          </div>
        )
      })}
    </CalculatorSection>
  )
}

function Votes({ story }: { story: Story }) {
  const { candidate, term, voters: all } = ballotOf(story.d)
  return (
    <CalculatorSection title={`Which servers vote for ${candidate} in term ${term}?`}>
      <p>
        A server refuses its vote if its last log entry has a higher term than the last log entry of candidate{' '}
        {candidate}.
      </p>
      <table className={styles.votes}>
        <thead>
          <tr>
            {['Last term', ...all.map(({ name }) => name), 'Votes'].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {ENDINGS.map((ending) => {
            const { wins, voters } = ballotOf(story[ending])
            return (
              <tr key={ending}>
                <th scope="row">
                  <b>{ending}</b> {wins ? 'wins' : 'loses'}
                </th>
                {voters.map(({ name, lastTerm, says }) => (
                  <td key={name}>
                    {says === 'down' ? (
                      VOTE_LABELS.down
                    ) : (
                      <>
                        {lastTerm}
                        <InvariantStatusIcon state={says === 'yes' ? 'holds' : 'violated'} />
                        <span className="visually-hidden">, {VOTE_LABELS[says]}</span>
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
        </tbody>
      </table>
    </CalculatorSection>
  )
}
