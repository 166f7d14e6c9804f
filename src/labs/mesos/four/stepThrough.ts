import { workloadUnder } from '../../../experiments/mesos/utilizationLoads.ts'
import type { Outcome } from '../../../experiments/mesos/utilizationRun.ts'
import { linkToRun } from '../../../store/linkToRun.ts'

/** Returns the URL that opens a run in the lab, where the user can step through it. */
export function stepThroughLink({ load, scheduler }: Outcome): string | undefined {
  return linkToRun(workloadUnder(scheduler, { load, nodes: 8, seed: 1 }))
}
