import { sum } from 'd3-array'
import { inclusiveIntegerRange } from '../../engine/text/collections.ts'
import {
  chartAxisFromZero,
  defineLineChart,
  defineMetricCurve,
  fractionChartAxis,
  log10ChartAxis,
} from '../chartSpecs.ts'
import type { ExperimentChartSpec, ParameterSweep } from '../experiment.ts'
import { QUORUM_SERIES_NAMES } from './seriesNames.ts'

/** The charts for a single run of the fan-out experiment. */
export const FAN_OUT_CHARTS: readonly ExperimentChartSpec[] = [
  defineLineChart(
    'Requests completed within x ms',
    log10ChartAxis('Latency (ms)'),
    fractionChartAxis('Fraction of requests'),
    [
      QUORUM_SERIES_NAMES.oneShard,
      QUORUM_SERIES_NAMES.slowestShard,
      QUORUM_SERIES_NAMES.slowestHedged,
      QUORUM_SERIES_NAMES.exactSlowestShard,
    ],
  ),
]

const SHARDS = [1, 2, 5, 10, 20, 50, 100]
const HEDGES = [0.5, 0.8, 0.9, 0.95, 0.99, 1]

/**
 * Returns 1 + 1/2 + … + 1/k. The slowest of k exponential delays is, on average, this many times as long as a single
 * delay.
 */
const harmonic = (k: number) => sum(inclusiveIntegerRange(1, k), (i) => 1 / i)

/** The sweeps vary the number of shards, or how long a request waits before it asks a slow shard again (hedging). */
export const FAN_OUT_SWEEPS: readonly ParameterSweep[] = [
  {
    title: 'Mean latency vs. number of shards',
    parameter: 'shards',
    values: SHARDS,
    figures: [
      defineMetricCurve('plainMean_ms', 'slowest shard', 'without hedging'),
      defineMetricCurve('mean_ms', 'with second requests', 'with hedging'),
    ],
    x: log10ChartAxis('Number of shards, k (mean shard latency 10 ms)'),
    y: chartAxisFromZero('Mean latency (ms)'),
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
      defineMetricCurve('p99_ms', 'with second requests', 'with hedging'),
      defineMetricCurve('plain99_ms', 'without', 'without hedging'),
    ],
    x: { label: 'Hedging threshold (quantile of shard latency)', scale: 'linear', to: 1 },
    y: chartAxisFromZero('Latency (ms)'),
    reference: [],
  },
  {
    title: 'Extra load vs. hedging threshold',
    parameter: 'hedge',
    values: HEDGES,
    figures: [defineMetricCurve('extraLoad', 'second requests', 'hedged requests')],
    x: { label: 'Hedging threshold (quantile of shard latency)', scale: 'linear', to: 1 },
    y: chartAxisFromZero('Hedged requests per original request'),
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
