import type { ExperimentAxis, ExperimentChartSpec, ParameterSweep } from '../experiment.ts'
import { QUORUM_SERIES_NAMES } from './seriesNames.ts'

const SHARE_OF_GETS: ExperimentAxis = { label: 'Fraction of reads', scale: 'linear', to: 1 }

/** The charts for a single run of the PBS (probabilistically bounded staleness) experiment. */
export const BOUNDED_STALENESS_CHARTS: readonly ExperimentChartSpec[] = [
  {
    title: 'Fresh reads t ms after a write returns',
    x: { label: 'Time after the write, t (ms)', scale: 'linear', from: 0 },
    y: SHARE_OF_GETS,
    kind: 'line',
    shows: [QUORUM_SERIES_NAMES.freshness, QUORUM_SERIES_NAMES.exactFreshness],
  },
  {
    title: 'Reads and writes completed within x ms',
    x: { label: 'Latency (ms)', scale: 'log10' },
    y: { label: 'Fraction of operations', scale: 'linear', from: 0, to: 1 },
    kind: 'line',
    shows: [
      QUORUM_SERIES_NAMES.readLatency,
      QUORUM_SERIES_NAMES.writeLatency,
      QUORUM_SERIES_NAMES.exactReadLatency,
      QUORUM_SERIES_NAMES.exactWriteLatency,
    ],
  },
  {
    title: 'Reads that return one of the last k versions, if each write reaches only W replicas',
    x: { label: 'Number of versions, k', scale: 'linear', from: 1 },
    y: { ...SHARE_OF_GETS, from: 0 },
    kind: 'line',
    shows: [QUORUM_SERIES_NAMES.withinVersions, QUORUM_SERIES_NAMES.withinVersionsFormula],
  },
]

const UNIT_RATES = { fit: 'exponential', rateA: 1, rateR: 1, rateS: 1, trials: 100_000 }

/** Sweeps over the write rate, over N and over R. */
export const BOUNDED_STALENESS_SWEEPS: readonly ParameterSweep[] = [
  {
    title: 'Fresh reads right after a write vs. write speed',
    parameter: 'rateW',
    values: [0.1, 0.2, 0.5, 1, 2, 4],
    figures: [
      { figure: 'freshAt0', name: 'fresh at t = 0' },
      { figure: 'exactFreshAt0', name: 'exact' },
    ],
    x: { label: 'Write speed (1 / mean delay); other delays: 1 ms', scale: 'log10' },
    y: { ...SHARE_OF_GETS, from: 0 },
    reference: [
      {
        name: 'N = 3, W = R = 1',
        source: 'derived from the WARS model, with the settings of Bailis et al. 2012, figure 4',
        points: [
          [0.1, 0.4196],
          [1, 0.7518],
          [4, 0.9429],
        ],
      },
    ],
    fixed: { ...UNIT_RATES, n: 3, w: 1, r: 1 },
  },
  {
    title: 'Time until reads are fresh vs. number of replicas',
    parameter: 'n',
    values: [2, 3, 5, 7, 10],
    figures: [
      { figure: 't99_ms', name: '99 % fresh', label: '99% fresh' },
      { figure: 't999_ms', name: '99.9 % fresh', label: '99.9% fresh' },
    ],
    x: { label: 'Number of replicas, N (W = R = 1)', scale: 'linear' },
    y: { label: 'Time after the write (ms)', scale: 'linear', from: 0 },
    reference: [],
    fixed: { w: 1, r: 1, trials: 100_000 },
  },
  {
    title: 'Staleness and read latency vs. read quorum size',
    parameter: 'r',
    values: [1, 2, 3, 4, 5],
    figures: [
      { figure: 't999_ms', name: '99.9 % fresh', label: 'time until 99.9% fresh' },
      { figure: 'read999_ms', name: 'slowest get in 1,000', label: '99.9th percentile read latency' },
    ],
    x: { label: 'Read quorum size, R (N = 5, W = 1)', scale: 'linear' },
    y: { label: 'Time (ms)', scale: 'linear', from: 0 },
    reference: [],
    fixed: { n: 5, w: 1, trials: 100_000 },
  },
]
