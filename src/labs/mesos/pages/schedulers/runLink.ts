import type { SchedulerRunResult } from '../../../../experiments/mesos/runScheduler.ts'
import { schedulerWorkloadScenario } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import { linkToScenario } from '../../../../store/url/linkToScenario.ts'

/** Returns the URL that opens a run in the lab, where the user can step through it. */
export function getSchedulerRunLink({ load, scheduler }: SchedulerRunResult): string | undefined {
  return linkToScenario(schedulerWorkloadScenario(scheduler, { load, nodes: 8, seed: 1 }))
}
