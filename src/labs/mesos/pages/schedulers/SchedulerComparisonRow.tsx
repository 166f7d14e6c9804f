import { useMemo } from 'react'
import type { SchedulerRunResult } from '../../../../experiments/mesos/runScheduler.ts'
import { createScenarioForWorkload } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import type { ComparedSchedulerResults } from '../../../../page-models/mesos/schedulers/runs.ts'
import { getClusterStatusAt } from '../../../../page-models/mesos/schedulers/snapshot.ts'
import { linkToScenario } from '../../../../store/url/linkToScenario.ts'
import { useMeasuredSize } from '../../../../ui/hooks/useElementSize.ts'
import { getSchedulerRunLabels } from './labels.ts'
import styles from './SchedulerComparisonRow.module.css'
import { getSchedulerGanttScale, SchedulerGanttChart } from './SchedulerGanttChart.tsx'

interface SchedulerComparisonRowProps {
  outcome: SchedulerRunResult
  /** All compared runs, which share one scale. */
  outcomes: ComparedSchedulerResults
  now_us: number
}

/** One of the compared runs: its current status, its Gantt chart and its final metrics. */
export function SchedulerComparisonRow({ outcome, outcomes, now_us }: SchedulerComparisonRowProps) {
  const [box, size] = useMeasuredSize()
  const scale = useMemo(() => size && getSchedulerGanttScale(outcomes, size), [outcomes, size])
  const { scheduler, load, figures } = outcome
  const { name, description, decisions } = getSchedulerRunLabels(outcome)
  // This URL opens the run in the lab, where the user can step through it.
  const link = useMemo(
    () => linkToScenario(createScenarioForWorkload(scheduler, { load, nodes: 8, seed: 1 })),
    [scheduler, load],
  )
  const isFastest = outcomes.every((other) => other.figures.makespan_s >= figures.makespan_s)
  const { idle, locked, waits, conflicts } = getClusterStatusAt(outcome, now_us)
  return (
    <section className={styles.row} aria-label={name} data-scheduler={scheduler} data-load={load}>
      <div className={styles.now}>
        <h2>
          <a href={link} title="Step through this run">
            {name}
          </a>
        </h2>
        {/* With more than two runs, presenter mode hides the description, because a row has no space for it. */}
        <p data-aside={outcomes.length > 2 || undefined}>{description}</p>
        <dl>
          <Metric id="idle" label="idle" value={idle} />
          {outcome.locked.length > 0 && <Metric id="locked" label="locked" value={locked} />}
          {scheduler === 'sharedState' && <Metric id="conflicts" label="conflicts" value={conflicts} />}
          <Metric id="wait" label="queued" value={waits} />
        </dl>
      </div>
      <div ref={box} className={styles.chart}>
        {size && scale && <SchedulerGanttChart outcome={outcome} scale={scale} now_us={now_us} size={size} />}
      </div>
      <div className={styles.result} data-first={isFastest || undefined}>
        <dl>
          <Metric id="utilization" label="utilization" value={Math.round(figures.utilization * 100)} unit="%" />
          <Metric id="meanWait" label="mean wait" value={figures.meanWait_s.toFixed(1)} unit="s" />
          <Metric id="makespan" label="makespan" value={figures.makespan_s} unit="s" />
        </dl>
        <p data-aside>{decisions(figures)}</p>
      </div>
    </section>
  )
}

function Metric({ id, label, value, unit }: { id: string; label: string; value: number | string; unit?: string }) {
  return (
    <div data-figure={id}>
      <dt>{label}</dt>
      <dd>
        {value}
        {unit && <small> {unit}</small>}
      </dd>
    </div>
  )
}
