import { checkRaftLinearizability } from '../../../protocols/raft/history.ts'
import { requestsOf } from '../picture/words.ts'
import { usePicture } from '../usePicture.ts'
import styles from './panes.module.css'

/** Lists the clients' requests and replies, and reports whether this history is linearizable. */
export function HistoryPane() {
  const frame = usePicture()?.frame
  if (frame === undefined) return null
  const requests = requestsOf(frame)
  const { verdict, witness } = checkRaftLinearizability(frame.operations)
  const words =
    verdict === null
      ? 'Linearizability was not checked, because the requests have too many possible orders.'
      : verdict
        ? 'Linearizable: the results are the same as if the requests had run one at a time.'
        : 'Not linearizable: the results marked ✕ are impossible if the requests run one at a time.'
  return (
    <section className={styles.pane} aria-label="History of client requests">
      <h2>History of client requests</h2>
      <p>{requests.length > 0 ? words : 'No client has sent a request yet.'}</p>
      <ol className={styles.history}>
        {requests.map(({ operation, client, asked, answer, time }, i) => {
          const isAtOdds = verdict === false && witness.includes(operation)
          return (
            <li key={i} className={isAtOdds ? styles.atOdds : undefined}>
              <b>
                {isAtOdds && '✕ '}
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
