import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { createRecord } from '../../../engine/text/collections.ts'
import type { SchedulerRunResult } from '../../../experiments/mesos/runScheduler.ts'
import { WORKLOAD_FRAMEWORK_NAMES } from '../../../experiments/mesos/schedulerWorkloads.ts'
import {
  type ComparedSchedulerResults,
  getSchedulerRunResult,
  SCHEDULER_RUN_SPECS_BY_WORKLOAD,
  TASK_GRANULARITY_RUN_SPECS,
} from './runs.ts'
import { getClusterStatusAt } from './snapshot.ts'
import { schedulersUrlCodec, taskGranularityUrlCodec } from './urlState.ts'

/** Returns the results of the page “Four scheduler architectures”, by architecture. */
export async function computeSchedulersPageResults(urlState: string): Promise<RunResultSnapshot> {
  const { load, now_us } = schedulersUrlCodec.read(urlState)
  return factsOf(SCHEDULER_RUN_SPECS_BY_WORKLOAD[load].map(getSchedulerRunResult), now_us, ({ scheduler }) => scheduler)
}

/** Returns the results of the page “Task granularity”, by granularity. */
export async function computeGranularityPageResults(urlState: string): Promise<RunResultSnapshot> {
  const { now_us } = taskGranularityUrlCodec.read(urlState)
  return factsOf(TASK_GRANULARITY_RUN_SPECS.map(getSchedulerRunResult), now_us, ({ load }) => load)
}

/** Returns each run's status at `now_us` and its final metrics. */
function factsOf(outcomes: ComparedSchedulerResults, now_us: number, nameOf: (outcome: SchedulerRunResult) => string) {
  return Object.fromEntries(
    outcomes.map((outcome) => {
      const { utilization, meanWait_s, makespan_s } = outcome.figures
      const tasks = createRecord(
        WORKLOAD_FRAMEWORK_NAMES,
        (name) => outcome.tasks.filter(({ framework }) => framework === name).length,
      )
      return [nameOf(outcome), { ...getClusterStatusAt(outcome, now_us), utilization, meanWait_s, makespan_s, tasks }]
    }),
  )
}
