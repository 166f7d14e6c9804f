import { createSortBenchmarkExperiment, SORT_BENCHMARK_SOURCE } from './sortBenchmark.ts'

const SLOW = [0, 1, 2, 4, 8]

/**
 * Shows that one slow machine delays a whole job, unless other workers run backups of its last tasks (OSDI 2004,
 * sections 3.6 and 5.4).
 */
export const stragglersExperiment = createSortBenchmarkExperiment({
  name: 'mapreduce/stragglers',
  title: 'Stragglers',
  summary: 'How much slow workers (stragglers) delay a job, with and without backup tasks.',
  sweeps: [true, false].map((speculative) => ({
    title: `Job time vs. stragglers, ${speculative ? 'with' : 'without'} backup tasks`,
    parameter: 'slow',
    values: SLOW,
    figures: [{ figure: 'makespan_s', name: 'measured', label: 'Simulated' }],
    x: { label: 'Stragglers (out of 44 workers)', scale: 'linear' },
    y: { label: 'Job time (s)', scale: 'linear', from: 0 },
    reference: [
      {
        name: 'the paper',
        label: 'MapReduce paper',
        source: SORT_BENCHMARK_SOURCE,
        points: [[1, speculative ? 891 : 1283]],
      },
    ],
    fixed: { speculative },
  })),
})
