import { chartAxisFromZero, linearChartAxis } from '../chartSpecs.ts'
import {
  createSortBenchmarkExperiment,
  MAPREDUCE_PAPER_CITATION,
  SIMULATED_JOB_TIME_CURVE,
  SORT_JOB_CRASHED_WORKER_COUNT,
} from './sortBenchmark.ts'

/**
 * Shows that crashed workers delay a job only slightly, because only their work is re-executed (OSDI 2004, sections 3.3
 * and 5.5).
 */
export default createSortBenchmarkExperiment(
  {
    name: 'mapreduce/failures',
    title: 'Worker crashes',
    summary: 'How much longer a job takes when workers crash while it runs.',
    sweeps: [
      {
        title: 'Job time vs. crashed workers',
        parameter: 'killed',
        values: [0, SORT_JOB_CRASHED_WORKER_COUNT, 10, 20, 40],
        figures: [SIMULATED_JOB_TIME_CURVE],
        x: linearChartAxis('Crashed workers (out of 44)'),
        y: chartAxisFromZero('Job time (s)'),
        reference: [
          {
            ...MAPREDUCE_PAPER_CITATION,
            points: [
              [0, 891],
              [SORT_JOB_CRASHED_WORKER_COUNT, 933],
            ],
          },
        ],
      },
    ],
  },
  { killed: SORT_JOB_CRASHED_WORKER_COUNT },
)
