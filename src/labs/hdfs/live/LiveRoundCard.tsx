import type { LiveHdfsFigureState } from '../../../page-models/live/systems/LiveHdfs.ts'
import type { LiveFigureProps } from '../../live/LivePage.tsx'
import { describeLiveRound } from './describeNamenode.ts'
import styles from './LiveHdfsPage.module.css'

const EVENTS = ['A restart of 18 s', 'One disk fails', '45 s later, two more']

/** Shows how far the current round of failures is, and the verdict on the latest complete round. */
export function LiveRoundCard({ snapshot: { figure, settings } }: LiveFigureProps<LiveHdfsFigureState>) {
  const verdict = figure.verdict && describeLiveRound(figure.verdict, settings)
  return (
    <div className={styles.round}>
      <ol>
        <li>This round</li>
        {EVENTS.map((text, i) => (
          <li key={text} aria-current={figure.eventCount === i + 1 && 'step'}>
            {text}
          </li>
        ))}
      </ol>
      <p role="status" data-passed={verdict?.isPassed}>
        <b>{verdict?.result ?? 'Watch one whole round with these settings to get a verdict.'}</b> {verdict?.reason}
      </p>
    </div>
  )
}
