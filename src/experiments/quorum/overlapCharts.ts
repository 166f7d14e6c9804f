import {
  chartAxisFromZero,
  defineLineChart,
  defineMetricCurve,
  fractionChartAxis,
  linearChartAxis,
} from '../chartSpecs.ts'
import type { ExperimentChartSpec, ParameterSweep } from '../experiment.ts'
import { QUORUM_SERIES_NAMES } from './seriesNames.ts'

const CHANCE = fractionChartAxis('Probability of a stale read')

export const QUORUM_OVERLAP_CHARTS: readonly ExperimentChartSpec[] = [
  defineLineChart(
    'Stale reads when k replicas lose the latest write',
    chartAxisFromZero('Replicas that lose the write, k'),
    CHANCE,
    [QUORUM_SERIES_NAMES.simulated, QUORUM_SERIES_NAMES.staleFormula],
  ),
  defineLineChart(
    'Reads that return one of the last k versions',
    { label: 'Number of versions, k', scale: 'linear', from: 1 },
    fractionChartAxis('Fraction of reads'),
    [QUORUM_SERIES_NAMES.withinVersions],
  ),
]

const FORMULA_AND_SIMULATION = [
  defineMetricCurve('probability', 'formula'),
  defineMetricCurve('simulated', 'drawn', 'simulated'),
] as const

/** One sweep varies the read quorum size R. The other varies the number of replicas that lose the write. */
export const QUORUM_OVERLAP_SWEEPS: readonly ParameterSweep[] = [
  {
    title: 'Stale reads vs. read quorum size',
    parameter: 'r',
    values: [1, 2, 3, 4, 5],
    figures: FORMULA_AND_SIMULATION,
    x: linearChartAxis('Read quorum size, R (N = 5, W = 2)'),
    y: CHANCE,
    reference: [],
    fixed: { n: 5, w: 2, lost: 0 },
  },
  {
    title: 'Why W + R > N + 1 helps: stale reads vs. lost replicas',
    parameter: 'lost',
    values: [0, 1, 2, 3, 4],
    figures: FORMULA_AND_SIMULATION,
    x: linearChartAxis('Replicas that lose the write (N = 5, W = 4, R = 3)'),
    y: CHANCE,
    reference: [],
    fixed: { n: 5, w: 4, r: 3 },
  },
]
