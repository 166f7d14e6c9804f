import { chartAxisFromZero, linearChartAxis } from '../chartSpecs.ts'
import { createSortBenchmarkExperiment, MAPREDUCE_PAPER_CITATION, SIMULATED_JOB_TIME_CURVE } from './sortBenchmark.ts'

const SLOW = [0, 1, 2, 4, 8]

/**
 * Shows that one slow machine delays a whole job, unless other workers run backups of its last tasks (OSDI 2004,
 * sections 3.6 and 5.4).
 */
export default createSortBenchmarkExperiment({
  name: 'mapreduce/stragglers',
  title: 'Stragglers',
  summary: 'How much slow workers (stragglers) delay a job, with and without backup tasks.',
  sweeps: [true, false].map((speculative) => ({
    title: `Job time vs. stragglers, ${speculative ? 'with' : 'without'} backup tasks`,
    parameter: 'slow',
    values: SLOW,
    figures: [SIMULATED_JOB_TIME_CURVE],
    x: linearChartAxis('Stragglers (out of 44 workers)'),
    y: chartAxisFromZero('Job time (s)'),
    reference: [{ ...MAPREDUCE_PAPER_CITATION, points: [[1, speculative ? 891 : 1283]] }],
    fixed: { speculative },
  })),
})
