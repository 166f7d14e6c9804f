import {
  runSchedulerWorkload,
  SCHEDULER_ARCHITECTURES,
  type SchedulerRunResult,
} from '../../../experiments/mesos/runScheduler.ts'
import type { SchedulerWorkloadName } from '../../../experiments/mesos/schedulerWorkloads.ts'
import { getOrCompute } from '../../../protocols/collections.ts'

/** The runs to compare. Each has a scheduler architecture and a workload. */
export type SchedulerRunSpecs = readonly Pick<SchedulerRunResult, 'scheduler' | 'load'>[]

/** The results of the runs that a page compares. */
export type ComparedSchedulerResults = readonly SchedulerRunResult[]

const runsOf = (load: SchedulerWorkloadName): SchedulerRunSpecs =>
  SCHEDULER_ARCHITECTURES.map((scheduler) => ({ scheduler, load }))
/** For each workload, the four runs to compare: one for each scheduler architecture. */
export const SCHEDULER_RUN_SPECS_BY_WORKLOAD = { bursts: runsOf('bursts'), even: runsOf('even'), slow: runsOf('slow') }
/** The same work as a few long tasks and as many short tasks. */
export const TASK_GRANULARITY_RUN_SPECS: SchedulerRunSpecs = [
  { scheduler: 'mesos', load: 'coarse' },
  { scheduler: 'mesos', load: 'fine' },
]

type OneRun = SchedulerRunSpecs[number]
const outcomeCache = new Map<string, SchedulerRunResult>()
const nameOf = ({ scheduler, load }: OneRun) => `${scheduler} ${load}`
export const isSchedulerRunCached = (spec: OneRun) => outcomeCache.has(nameOf(spec))

/**
 * Returns a run's result from the cache, and computes it first if necessary. The command `experiment mesos/utilization`
 * gives the same result with its default parameters.
 */
export function getSchedulerRunResult(spec: OneRun): SchedulerRunResult {
  const { scheduler, load } = spec
  return getOrCompute(outcomeCache, nameOf(spec), () => runSchedulerWorkload(scheduler, { load, nodes: 8, seed: 1 }))
}
