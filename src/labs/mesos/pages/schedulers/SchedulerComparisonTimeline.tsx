import { sum } from 'd3-array'
import { useMemo } from 'react'
import { distinctItems } from '../../../../engine/text/collections.ts'
import type { TaskExecutionInterval } from '../../../../experiments/mesos/runScheduler.ts'
import { getSchedulerWorkloadByName } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import type { ComparedSchedulerResults } from '../../../../page-models/mesos/schedulers/runs.ts'
import { getSchedulerEventTimes } from '../../../../page-models/mesos/schedulers/snapshot.ts'
import { PageTimeline } from '../../../../ui/page/PageTimeline.tsx'
import { usePagePlayback } from '../../../../ui/page/usePagePlayback.ts'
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
  const stops = useMemo(() => getSchedulerEventTimes(outcomes).map((at_us) => at_us / 1e6), [outcomes])
  const arrivals = getSchedulerWorkloadByName(outcomes[0]?.load ?? 'bursts').bursts.map(({ at_s }) => at_s)
  const playback = usePagePlayback({
    now: now_us / 1e6,
    last: last_us / 1e6,
    stops,
    milestones: arrivals,
    interval_ms: STOP_DURATION_ms,
    onGo: (to_s) => onGo(Math.round(to_s * 1e6)),
  })
  const tasks = outcomes[0]?.tasks ?? []
  /**
   * Counts the matching tasks. The runs may split the same work into different numbers of tasks, so the result lists
   * each distinct count, such as "10 or 100".
   */
  const count = (predicate: (task: TaskExecutionInterval) => boolean, separator: string) =>
    distinctItems(outcomes.map((outcome) => outcome.tasks.filter(predicate).length)).join(separator)
  const work_s = sum(tasks, ({ from_us, to_us }) => to_us - from_us) / 1e6
  const marks = arrivals.map((step) => {
    const shortLabel = `+${count(({ arrived_us }) => arrived_us === step * 1e6, '/')}`
    return { step, label: `${shortLabel} tasks`, shortLabel }
  })
  return (
    <PageTimeline className={styles.bar} playback={playback} quantity="Time" milestone="burst" marks={marks} data-aside>
      <p className={styles.work}>
        {count(() => true, ' or ')} tasks, {work_s} s of work.
        <br />
        Utilization = {work_s} / ({outcomes[0]?.machines.length} × total time)
      </p>
    </PageTimeline>
  )
}
