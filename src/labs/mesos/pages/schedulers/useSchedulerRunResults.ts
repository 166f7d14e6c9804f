import { useEffect, useState } from 'react'
import {
  runSchedulerWorkload,
  SCHEDULER_ARCHITECTURES,
  type SchedulerRunResult,
} from '../../../../experiments/mesos/runScheduler.ts'
import type { SchedulerJobMixName, SchedulerWorkload } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import { runCancelable } from '../../../runCancelable.ts'

/** The runs to compare. Each has a scheduler architecture and a workload. */
export type SchedulerRunSpecs = readonly {
  readonly scheduler: SchedulerRunResult['scheduler']
  readonly load: SchedulerWorkload['load']
}[]

const runsOf = (load: SchedulerJobMixName): SchedulerRunSpecs =>
  SCHEDULER_ARCHITECTURES.map((scheduler) => ({ scheduler, load }))
/** The four architectures for each workload. */
export const SCHEDULER_RUNS_BY_WORKLOAD = { bursts: runsOf('bursts'), even: runsOf('even'), slow: runsOf('slow') }
/** The same work as a few long tasks and as many short tasks. */
export const TASK_GRANULARITY_RUNS: SchedulerRunSpecs = [
  { scheduler: 'mesos', load: 'coarse' },
  { scheduler: 'mesos', load: 'fine' },
]

type OneRun = SchedulerRunSpecs[number]
const outcomeCache = new Map<string, SchedulerRunResult>()
const nameOf = ({ scheduler, load }: OneRun) => `${scheduler} ${load}`
const isCached = (spec: OneRun) => outcomeCache.has(nameOf(spec))

/**
 * Returns a run's result from the cache, and computes it first if necessary. The command `experiment mesos/utilization`
 * gives the same result with its default parameters.
 */
export function getSchedulerRunResult(spec: OneRun): SchedulerRunResult {
  const { scheduler, load } = spec
  const outcome = outcomeCache.get(nameOf(spec)) ?? runSchedulerWorkload(scheduler, { load, nodes: 8, seed: 1 })
  outcomeCache.set(nameOf(spec), outcome)
  return outcome
}

/** Returns the outcomes of the runs. The previous outcomes stay until the new ones have been computed. */
export function useSchedulerRunResults(runs: SchedulerRunSpecs): readonly SchedulerRunResult[] | undefined {
  const [outcomes, setOutcomes] = useState(() => (runs.every(isCached) ? runs.map(getSchedulerRunResult) : undefined))
  useEffect(() => {
    return runCancelable(async (isCanceled) => {
      for (const spec of runs) {
        // Yield between runs to keep the page responsive.
        if (!isCached(spec)) await new Promise((resume) => setTimeout(resume, 0))
        if (isCanceled()) return
        getSchedulerRunResult(spec)
      }
      setOutcomes(runs.map(getSchedulerRunResult))
    })
  }, [runs])
  return outcomes
}
