import { createSortBenchmarkExperiment, SORT_BENCHMARK_KILLED_WORKERS, SORT_BENCHMARK_SOURCE } from './sortBenchmark.ts'

/**
 * Shows that crashed workers delay a job only slightly, because only their work is re-executed (OSDI 2004, sections 3.3
 * and 5.5).
 */
export const workerFailuresExperiment = createSortBenchmarkExperiment(
  {
    name: 'mapreduce/failures',
    title: 'Worker crashes',
    summary: 'How much longer a job takes when workers crash while it runs.',
    sweeps: [
      {
        title: 'Job time vs. crashed workers',
        parameter: 'killed',
        values: [0, SORT_BENCHMARK_KILLED_WORKERS, 10, 20, 40],
        figures: [{ figure: 'makespan_s', name: 'measured', label: 'Simulated' }],
        x: { label: 'Crashed workers (out of 44)', scale: 'linear' },
        y: { label: 'Job time (s)', scale: 'linear', from: 0 },
        reference: [
          {
            name: 'the paper',
            label: 'MapReduce paper',
            source: SORT_BENCHMARK_SOURCE,
            points: [
              [0, 891],
              [SORT_BENCHMARK_KILLED_WORKERS, 933],
            ],
          },
        ],
      },
    ],
  },
  { killed: SORT_BENCHMARK_KILLED_WORKERS },
)
