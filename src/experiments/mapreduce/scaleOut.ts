import { log10ChartAxis } from '../chartSpecs.ts'
import { createSortBenchmarkExperiment, SIMULATED_JOB_TIME_CURVE, SORT_JOB_SEQUENTIAL_TIME_s } from './sortBenchmark.ts'

const WORKERS = [2, 5, 10, 20, 50, 100, 200]

/**
 * Shows scaling out: more machines, instead of a faster machine, speed up a job as long as there are enough tasks for
 * them.
 */
export default createSortBenchmarkExperiment(
  {
    name: 'mapreduce/scale-out',
    title: 'Scale out',
    summary: 'How much faster a job finishes when it runs on more workers.',
    sweeps: [
      {
        title: 'Job time vs. number of workers',
        parameter: 'workers',
        values: WORKERS,
        figures: [SIMULATED_JOB_TIME_CURVE],
        x: log10ChartAxis('Workers'),
        y: log10ChartAxis('Job time (s)'),
        reference: [
          {
            name: 'work / workers',
            label: 'Ideal speedup',
            source: 'total task time divided by the number of workers',
            points: WORKERS.map((workers) => [workers, SORT_JOB_SEQUENTIAL_TIME_s / workers]),
          },
        ],
      },
    ],
  },
  { slow: 0 },
)
