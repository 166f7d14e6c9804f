import {
  CLUSTER_SHARING_DURATION_s,
  SHARED_CLUSTER_FRAMEWORK_ARRIVALS,
} from '../../../../page-models/mesos/sharing/workload.ts'
import { PlayButton } from '../../../../ui/controls/PlayButton.tsx'
import { TimelineNavigationButtons } from '../../../../ui/controls/TimelineNavigationButtons.tsx'
import { LabPageTimeline } from '../../../../ui/page/LabPageFrame.tsx'
import { createPageNavigationHandlers } from '../../../../ui/page/timelineMoves.ts'
import { useTimelineKeyboardShortcuts } from '../../../../ui/page/useTimelineKeyboardShortcuts.ts'
import { SecondsSlider } from '../SecondsSlider.tsx'
import styles from './ClusterSharingTimeline.module.css'

/** The simulated time by which the Next and Previous buttons move the playhead. */
const STEP_s = 5

interface ClusterSharingTimelineProps {
  now_s: number
  playing: boolean
  /** The times at which remedies were applied. */
  applied_s: readonly number[]
  onGo: (to_s: number) => void
  onPlay: () => void
}

/** Controls the playhead with buttons, keys, a slider and autoplay. */
export function ClusterSharingTimeline({ now_s, playing, applied_s, onGo, onPlay }: ClusterSharingTimelineProps) {
  const milestones = [...SHARED_CLUSTER_FRAMEWORK_ARRIVALS.map(({ at_s }) => at_s), ...applied_s]
  const neighbors = [Math.max(0, now_s - STEP_s), Math.min(CLUSTER_SHARING_DURATION_s, now_s + STEP_s)] as const
  const moves = createPageNavigationHandlers(CLUSTER_SHARING_DURATION_s, milestones, now_s, onGo, neighbors)
  useTimelineKeyboardShortcuts({ ...moves, play: onPlay })
  return (
    <LabPageTimeline className={styles.bar}>
      <div className={styles.track}>
        <SecondsSlider now_s={now_s} last_s={CLUSTER_SHARING_DURATION_s} onGo={onGo} />
        <ul className={styles.events}>
          {SHARED_CLUSTER_FRAMEWORK_ARRIVALS.map(({ at_s, words }) => (
            <li key={at_s} style={{ left: `${(at_s / CLUSTER_SHARING_DURATION_s) * 100}%` }}>
              {words}
            </li>
          ))}
        </ul>
      </div>
      <div className={styles.moves} data-aside>
        <TimelineNavigationButtons moves={moves} milestone="event">
          <PlayButton playing={playing} onClick={onPlay} />
        </TimelineNavigationButtons>
        <p>
          <b>{now_s} s</b> of {CLUSTER_SHARING_DURATION_s} s
        </p>
      </div>
    </LabPageTimeline>
  )
}
