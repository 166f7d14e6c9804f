import {
  chartAxisFromZero,
  defineLineChart,
  defineMetricCurve,
  fractionChartAxis,
  linearChartAxis,
  log10ChartAxis,
} from '../chartSpecs.ts'
import type { ExperimentAxis, ExperimentChartSpec, ParameterSweep } from '../experiment.ts'
import { QUORUM_SERIES_NAMES } from './seriesNames.ts'

const SHARE_OF_GETS: ExperimentAxis = { label: 'Fraction of reads', scale: 'linear', to: 1 }

/** The charts for a single run of the PBS (probabilistically bounded staleness) experiment. */
export const BOUNDED_STALENESS_CHARTS: readonly ExperimentChartSpec[] = [
  defineLineChart(
    'Fresh reads t ms after a write returns',
    chartAxisFromZero('Time after the write, t (ms)'),
    SHARE_OF_GETS,
    [QUORUM_SERIES_NAMES.freshness, QUORUM_SERIES_NAMES.exactFreshness],
  ),
  defineLineChart(
    'Reads and writes completed within x ms',
    log10ChartAxis('Latency (ms)'),
    fractionChartAxis('Fraction of operations'),
    [
      QUORUM_SERIES_NAMES.readLatency,
      QUORUM_SERIES_NAMES.writeLatency,
      QUORUM_SERIES_NAMES.exactReadLatency,
      QUORUM_SERIES_NAMES.exactWriteLatency,
    ],
  ),
  defineLineChart(
    'Reads that return one of the last k versions, if each write reaches only W replicas',
    { label: 'Number of versions, k', scale: 'linear', from: 1 },
    { ...SHARE_OF_GETS, from: 0 },
    [QUORUM_SERIES_NAMES.withinVersions, QUORUM_SERIES_NAMES.withinVersionsFormula],
  ),
]

const UNIT_RATES = { fit: 'exponential', rateA: 1, rateR: 1, rateS: 1, trials: 100_000 }

/** The three sweeps vary the speed of writes, the number of replicas N, and the read quorum size R. */
export const BOUNDED_STALENESS_SWEEPS: readonly ParameterSweep[] = [
  {
    title: 'Fresh reads right after a write vs. write speed',
    parameter: 'rateW',
    values: [0.1, 0.2, 0.5, 1, 2, 4],
    figures: [defineMetricCurve('freshAt0', 'fresh at t = 0'), defineMetricCurve('exactFreshAt0', 'exact')],
    x: log10ChartAxis('Write speed (1 / mean delay); other delays: 1 ms'),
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
      defineMetricCurve('t99_ms', '99 % fresh', '99% fresh'),
      defineMetricCurve('t999_ms', '99.9 % fresh', '99.9% fresh'),
    ],
    x: linearChartAxis('Number of replicas, N (W = R = 1)'),
    y: chartAxisFromZero('Time after the write (ms)'),
    reference: [],
    fixed: { w: 1, r: 1, trials: 100_000 },
  },
  {
    title: 'Staleness and read latency vs. read quorum size',
    parameter: 'r',
    values: [1, 2, 3, 4, 5],
    figures: [
      defineMetricCurve('t999_ms', '99.9 % fresh', 'time until 99.9% fresh'),
      defineMetricCurve('read999_ms', 'slowest get in 1,000', '99.9th percentile read latency'),
    ],
    x: linearChartAxis('Read quorum size, R (N = 5, W = 1)'),
    y: chartAxisFromZero('Time (ms)'),
    reference: [],
    fixed: { n: 5, w: 1, trials: 100_000 },
  },
]
