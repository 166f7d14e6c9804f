import { chartAxisFromZero, defineLineChart, fractionChartAxis } from '../chartSpecs.ts'
import type { ExperimentSeries } from '../experiment.ts'
import { cumulativeDistribution } from '../statistics.ts'

const COMPLETED = { name: 'jobs done', label: 'completed jobs' }

/** Charts how long the jobs of a run took, from their arrival to the end of their last task. */
export const JOB_COMPLETION_CHART = defineLineChart(
  'Job completion times (CDF)',
  chartAxisFromZero('Time since the job arrived (s)'),
  fractionChartAxis('Fraction of jobs completed'),
  [COMPLETED.name],
)

export function createJobCompletionCdfSeries(times_s: readonly number[]): ExperimentSeries {
  return { ...COMPLETED, points: cumulativeDistribution(times_s, 0) }
}
