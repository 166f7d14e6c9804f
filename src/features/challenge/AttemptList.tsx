import type { OpenRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { describeUserAction } from '../../ui/timeline/timelineText.ts'
import styles from './ChallengePane.module.css'
import type { ChallengeAttempt } from './evaluateAttempts.ts'

/**
 * Lists the attempts at a challenge, with a bar for the number of conditions met. Clicking an attempt opens its branch.
 */
export function ChallengeAttemptList({ opened, attempts }: { opened: OpenRun; attempts: readonly ChallengeAttempt[] }) {
  const switchTo = useSession((session) => session.switchTo)
  return (
    <div className={styles.part}>
      <h3 className={styles.heading}>Attempts</h3>
      <ol className={styles.attempts}>
        {attempts.map(({ branch, moves, parts, isSampleSolution }, i) => {
          const met = parts.filter((part) => part.met).length
          const recording = opened.tree.recording(branch) ?? opened.recording
          const description = moves.map((move) => describeUserAction(move, opened.protocol, recording)).join(', ')
          return (
            <li key={branch}>
              <button
                type="button"
                aria-current={branch === opened.branch}
                title={description}
                onClick={() => switchTo(branch)}
              >
                <span className={styles.number}>{i + 1}</span>
                <span className={styles.words}>{isSampleSolution ? 'Sample solution' : description}</span>
                <meter className="visually-hidden" min={0} max={parts.length} value={met} />
                <svg className={styles.bar} aria-hidden="true">
                  <rect width="100%" height="6" y="5" className={styles.track} />
                  <rect width={`${(100 * met) / parts.length}%`} height="6" y="5" />
                </svg>
                <b>
                  {met} of {parts.length}
                </b>
              </button>
            </li>
          )
        })}
      </ol>
    </div>
  )
}
