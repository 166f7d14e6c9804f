import { sum } from 'd3-array'
import { useMemo } from 'react'
import { distinctItems } from '../../../../engine/text/collections.ts'
import type { TaskExecutionInterval } from '../../../../experiments/mesos/runScheduler.ts'
import { getSchedulerWorkloadByName } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import type { ComparedSchedulerResults } from '../../../../page-models/mesos/schedulers/runs.ts'
import { getSchedulerEventTimes } from '../../../../page-models/mesos/schedulers/snapshot.ts'
import { PlayButton } from '../../../../ui/controls/PlayButton.tsx'
import { TimelineNavigationButtons } from '../../../../ui/controls/TimelineNavigationButtons.tsx'
import { LabPageTimeline } from '../../../../ui/page/LabPageFrame.tsx'
import { usePagePlayback } from '../../../../ui/page/usePagePlayback.ts'
import { SecondsSlider } from '../SecondsSlider.tsx'
import styles from './SchedulerComparisonTimeline.module.css'

/** How long automatic playback shows one event before it moves to the next. */
const STOP_DURATION_ms = 700

interface SchedulersTimelineProps {
  outcomes: ComparedSchedulerResults
  now_us: number
  last_us: number
  onGo: (to_us: number) => void
}

/** Controls the playhead that all runs share, with buttons, keys, a slider and autoplay. */
export function SchedulerComparisonTimeline({ outcomes, now_us, last_us, onGo }: SchedulersTimelineProps) {
  const stops = useMemo(() => getSchedulerEventTimes(outcomes), [outcomes])
  const arrivals = getSchedulerWorkloadByName(outcomes[0]?.load ?? 'bursts').bursts.map(({ at_s }) => at_s * 1e6)
  const { moves, playing, goTo } = usePagePlayback(
    { stops, milestones: arrivals, now: now_us, last: last_us },
    STOP_DURATION_ms,
    onGo,
  )
  const tasks = outcomes[0]?.tasks ?? []
  /**
   * Counts the matching tasks. The runs may split the same work into different numbers of tasks, so the result lists
   * each distinct count, such as "10 or 100".
   */
  const count = (predicate: (task: TaskExecutionInterval) => boolean, separator: string) =>
    distinctItems(outcomes.map((outcome) => outcome.tasks.filter(predicate).length)).join(separator)
  const work_s = sum(tasks, ({ from_us, to_us }) => to_us - from_us) / 1e6
  return (
    <LabPageTimeline className={styles.bar} data-aside>
      <div className={styles.moves}>
        <p>
          <b>{now_us / 1e6} s</b> of {last_us / 1e6} s
        </p>
        <TimelineNavigationButtons moves={moves} milestone="burst">
          <PlayButton playing={playing} onClick={moves.play} />
        </TimelineNavigationButtons>
      </div>
      <div className={styles.track}>
        <SecondsSlider now_s={now_us / 1e6} last_s={last_us / 1e6} onGo={(to_s) => goTo(to_s * 1e6)} />
        <svg className={styles.marks} width="100%" height="22" aria-hidden="true">
          {arrivals.map((at_us, i) => (
            <text
              key={at_us}
              x={`${(at_us / last_us) * 100}%`}
              y="15"
              textAnchor={i === 0 ? 'start' : 'middle'}
              data-past={at_us <= now_us || undefined}
            >
              +{count(({ arrived_us }) => arrived_us === at_us, '/')}
              <tspan className={styles.wide}> tasks</tspan>
            </text>
          ))}
        </svg>
      </div>
      <p className={styles.work}>
        {count(() => true, ' or ')} tasks, {work_s} s of work.
        <br />
        Utilization = {work_s} / ({outcomes[0]?.machines.length} × total time)
      </p>
    </LabPageTimeline>
  )
}
