import type { ExperimentChartSpec, ParameterSweep } from '../experiment.ts'
import { QUORUM_SERIES_NAMES } from './seriesNames.ts'

/** The charts for a single run of the fan-out experiment. */
export const FAN_OUT_CHARTS: readonly ExperimentChartSpec[] = [
  {
    title: 'Requests completed within x ms',
    x: { label: 'Latency (ms)', scale: 'log10' },
    y: { label: 'Fraction of requests', scale: 'linear', from: 0, to: 1 },
    kind: 'line',
    shows: [
      QUORUM_SERIES_NAMES.oneShard,
      QUORUM_SERIES_NAMES.slowestShard,
      QUORUM_SERIES_NAMES.slowestHedged,
      QUORUM_SERIES_NAMES.exactSlowestShard,
    ],
  },
]

const SHARDS = [1, 2, 5, 10, 20, 50, 100]
const HEDGES = [0.5, 0.8, 0.9, 0.95, 0.99, 1]

/**
 * Returns 1 + 1/2 + … + 1/k. The slowest of k exponential delays is, on average, this many times as long as a single
 * delay.
 */
const harmonic = (k: number) => Array.from({ length: k }, (_, i) => 1 / (i + 1)).reduce((a, b) => a + b, 0)

/** Sweeps over the number of shards and over the hedging threshold. */
export const FAN_OUT_SWEEPS: readonly ParameterSweep[] = [
  {
    title: 'Mean latency vs. number of shards',
    parameter: 'shards',
    values: SHARDS,
    figures: [
      { figure: 'plainMean_ms', name: 'slowest shard', label: 'without hedging' },
      { figure: 'mean_ms', name: 'with second requests', label: 'with hedging' },
    ],
    x: { label: 'Number of shards, k (mean shard latency 10 ms)', scale: 'log10' },
    y: { label: 'Mean latency (ms)', scale: 'linear', from: 0 },
    reference: [
      {
        name: 'H(k) / rate',
        source: 'the expected wait for the slowest of k replies with exponential delays; H(k) = 1 + 1/2 + … + 1/k',
        points: SHARDS.map((k) => [k, 10 * harmonic(k)]),
      },
    ],
    fixed: { fit: 'exponential', rate: 0.1 },
  },
  {
    title: '99th percentile latency vs. hedging threshold',
    parameter: 'hedge',
    values: HEDGES,
    figures: [
      { figure: 'p99_ms', name: 'with second requests', label: 'with hedging' },
      { figure: 'plain99_ms', name: 'without', label: 'without hedging' },
    ],
    x: { label: 'Hedging threshold (quantile of shard latency)', scale: 'linear', to: 1 },
    y: { label: 'Latency (ms)', scale: 'linear', from: 0 },
    reference: [],
  },
  {
    title: 'Extra load vs. hedging threshold',
    parameter: 'hedge',
    values: HEDGES,
    figures: [{ figure: 'extraLoad', name: 'second requests', label: 'hedged requests' }],
    x: { label: 'Hedging threshold (quantile of shard latency)', scale: 'linear', to: 1 },
    y: { label: 'Hedged requests per original request', scale: 'linear', from: 0 },
    reference: [
      {
        name: '1 − share',
        label: '1 − threshold',
        source: 'the fraction of responses that are slower than the threshold',
        points: HEDGES.map((hedge) => [hedge, 1 - hedge]),
      },
    ],
  },
]
