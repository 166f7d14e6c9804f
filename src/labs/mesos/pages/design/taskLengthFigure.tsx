import { getSchedulerRunResult, TASK_GRANULARITY_RUN_SPECS } from '../../../../page-models/mesos/schedulers/runs.ts'
import { getSchedulerRunLabels } from '../schedulers/labels.ts'
import type { MesosDesignFigure } from './panel.tsx'
import { ScheduleGanttPanel } from './ScheduleGanttPanel.tsx'

/** Shows how long MPI waits when Hadoop does the same work in long tasks and in short tasks. */
export function buildTaskLengthFigure(): MesosDesignFigure {
  const runs = TASK_GRANULARITY_RUN_SPECS.map(getSchedulerRunResult)
  const end_s = Math.max(...runs.map(({ figures }) => figures.makespan_s)) + 10
  const rows = runs.map((run) => [getSchedulerRunLabels(run).description, `${run.figures.meanWait_s.toFixed(1)} s`])
  const [long, short] = runs.map((run, i) => (
    <ScheduleGanttPanel
      key={run.load}
      title={getSchedulerRunLabels(run).description}
      subtitle={`MPI’s mean wait: ${rows[i]?.[1]}`}
      run={run}
      end_s={end_s}
      showsWaits
    />
  ))
  return {
    sentence: '*Short tasks* free machines often, so MPI waits less.',
    panels: [long, short],
    table: { titles: ['Workload', 'Mean wait'], rows },
  }
}
