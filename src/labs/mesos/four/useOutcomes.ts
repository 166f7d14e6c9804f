import { useEffect, useState } from 'react'
import type { SchedulerLoadName, SchedulerWorkload } from '../../../experiments/mesos/utilizationLoads.ts'
import {
  runSchedulerWorkload,
  SCHEDULER_ARCHITECTURES,
  type SchedulerRunResult,
} from '../../../experiments/mesos/utilizationRun.ts'

/** The runs to compare. Each has a scheduler architecture and a workload. */
export type Runs = readonly {
  readonly scheduler: SchedulerRunResult['scheduler']
  readonly load: SchedulerWorkload['load']
}[]

const runsOf = (load: SchedulerLoadName): Runs => SCHEDULER_ARCHITECTURES.map((scheduler) => ({ scheduler, load }))
/** The four architectures for each workload. */
export const RUNS = { bursts: runsOf('bursts'), even: runsOf('even'), slow: runsOf('slow') }
/** The same work as a few long tasks and as many short tasks. */
export const GRAIN_RUNS: Runs = [
  { scheduler: 'mesos', load: 'coarse' },
  { scheduler: 'mesos', load: 'fine' },
]

type OneRun = Runs[number]
const known = new Map<string, SchedulerRunResult>()
const nameOf = ({ scheduler, load }: OneRun) => `${scheduler} ${load}`
const isKnown = (one: OneRun) => known.has(nameOf(one))

/**
 * Returns a run's cached outcome, computing it if necessary. It equals the result of `experiment mesos/utilization`
 * with default parameters.
 */
export function outcomeFor(one: OneRun): SchedulerRunResult {
  const { scheduler, load } = one
  const outcome = known.get(nameOf(one)) ?? runSchedulerWorkload(scheduler, { load, nodes: 8, seed: 1 })
  known.set(nameOf(one), outcome)
  return outcome
}

/** Returns the outcomes of the runs. The previous outcomes stay until the new ones have been computed. */
export function useOutcomes(runs: Runs): readonly SchedulerRunResult[] | undefined {
  const [outcomes, setOutcomes] = useState(() => (runs.every(isKnown) ? runs.map(outcomeFor) : undefined))
  useEffect(() => {
    let over = false
    const run = async () => {
      for (const one of runs) {
        // Yield between runs to keep the page responsive.
        if (!isKnown(one)) await new Promise((resume) => setTimeout(resume, 0))
        if (over) return
        outcomeFor(one)
      }
      setOutcomes(runs.map(outcomeFor))
    }
    void run()
    return () => {
      over = true
    }
  }, [runs])
  return outcomes
}
