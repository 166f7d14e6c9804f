import { schedulerWorkloadScenario } from '../../../experiments/mesos/utilizationLoads.ts'
import type { SchedulerRunResult } from '../../../experiments/mesos/utilizationRun.ts'
import { linkToScenario } from '../../../store/linkToRun.ts'

/** Returns the URL that opens a run in the lab, where the user can step through it. */
export function getSchedulerRunLink({ load, scheduler }: SchedulerRunResult): string | undefined {
  return linkToScenario(schedulerWorkloadScenario(scheduler, { load, nodes: 8, seed: 1 }))
}
