import { checkRaftLinearizability } from '../../../protocols/raft/linearizability.ts'
import { listRaftClientRequests } from '../model/text.ts'
import { useRaftViewModel } from '../model/useRaftViewModel.ts'
import styles from './panes.module.css'

/** Lists the clients' requests and replies, and reports whether this history is linearizable. */
export function RaftHistoryPane() {
  const frame = useRaftViewModel()?.frame
  if (frame === undefined) return null
  const requests = listRaftClientRequests(frame)
  const { verdict, witness } = checkRaftLinearizability(frame.operations)
  const summary =
    verdict === null
      ? 'Linearizability was not checked, because the requests have too many possible orders.'
      : verdict
        ? 'Linearizable: the results are the same as if the requests had run one at a time.'
        : 'Not linearizable: the results marked ✕ are impossible if the requests run one at a time.'
  return (
    <section className={styles.pane} aria-label="History of client requests">
      <h2>History of client requests</h2>
      <p>{requests.length > 0 ? summary : 'No client has sent a request yet.'}</p>
      <ol className={styles.history}>
        {requests.map(({ operation, client, asked, answer, time }, i) => {
          const isViolation = verdict === false && witness.includes(operation)
          return (
            <li key={i} className={isViolation ? styles.atOdds : undefined}>
              <b>
                {isViolation && '✕ '}
                {client}
              </b>{' '}
              <code>{asked}</code> <span>{answer}</span> <small>{time}</small>
            </li>
          )
        })}
      </ol>
    </section>
  )
}
