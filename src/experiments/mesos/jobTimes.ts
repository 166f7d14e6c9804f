import type { ExperimentChartSpec, ExperimentSeries } from '../experiment.ts'
import { sortSamples } from '../statistics.ts'

const COMPLETED = { name: 'jobs done', label: 'completed jobs' }

/** Charts how long the jobs of a run took, from their arrival to the end of their last task. */
export const JOB_COMPLETION_CHART: ExperimentChartSpec = {
  title: 'Job completion times (CDF)',
  x: { label: 'Time since the job arrived (s)', scale: 'linear', from: 0 },
  y: { label: 'Fraction of jobs completed', scale: 'linear', from: 0, to: 1 },
  kind: 'line',
  shows: [COMPLETED.name],
}

export function jobCompletionSeries(times_s: readonly number[]): ExperimentSeries {
  const points = sortSamples(times_s).map((time_s, i) => [time_s, (i + 1) / times_s.length] as const)
  return { ...COMPLETED, points: [[0, 0], ...points] }
}
