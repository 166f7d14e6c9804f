import { useEffect, useState } from 'react'
import {
  type ComparedSchedulerResults,
  getSchedulerRunResult,
  isSchedulerRunCached,
  type SchedulerRunSpecs,
} from '../../../../page-models/mesos/schedulers/runs.ts'
import { runCancelable } from '../../../runCancelable.ts'

/** Returns the results of the runs. After `runs` changes, returns the old results until the new ones are ready. */
export function useSchedulerRunResults(runs: SchedulerRunSpecs): ComparedSchedulerResults | undefined {
  const [outcomes, setOutcomes] = useState(() =>
    runs.every(isSchedulerRunCached) ? runs.map(getSchedulerRunResult) : undefined,
  )
  useEffect(() => {
    return runCancelable(async (isCanceled) => {
      for (const spec of runs) {
        // Yield between runs to keep the page responsive.
        if (!isSchedulerRunCached(spec)) await new Promise((resume) => setTimeout(resume, 0))
        if (isCanceled()) return
        getSchedulerRunResult(spec)
      }
      setOutcomes(runs.map(getSchedulerRunResult))
    })
  }, [runs])
  return outcomes
}
