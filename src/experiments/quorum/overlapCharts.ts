import type { ExperimentAxis, ExperimentChartSpec, ParameterSweep } from '../experiment.ts'
import { QUORUM_SERIES_NAMES } from './seriesNames.ts'

const CHANCE: ExperimentAxis = { label: 'Probability of a stale read', scale: 'linear', from: 0, to: 1 }

/** The charts for a single run. */
export const QUORUM_OVERLAP_CHARTS: readonly ExperimentChartSpec[] = [
  {
    title: 'Stale reads when k replicas lose the latest write',
    x: { label: 'Replicas that lose the write, k', scale: 'linear', from: 0 },
    y: CHANCE,
    kind: 'line',
    shows: [QUORUM_SERIES_NAMES.simulated, QUORUM_SERIES_NAMES.staleFormula],
  },
  {
    title: 'Reads that return one of the last k versions',
    x: { label: 'Number of versions, k', scale: 'linear', from: 1 },
    y: { label: 'Fraction of reads', scale: 'linear', from: 0, to: 1 },
    kind: 'line',
    shows: [QUORUM_SERIES_NAMES.withinVersions],
  },
]

const FORMULA_AND_SIMULATION = [
  { figure: 'probability', name: 'formula' },
  { figure: 'simulated', name: 'drawn', label: 'simulated' },
] as const

/** Sweeps over R and over the number of replicas that lose the write. */
export const QUORUM_OVERLAP_SWEEPS: readonly ParameterSweep[] = [
  {
    title: 'Stale reads vs. read quorum size',
    parameter: 'r',
    values: [1, 2, 3, 4, 5],
    figures: FORMULA_AND_SIMULATION,
    x: { label: 'Read quorum size, R (N = 5, W = 2)', scale: 'linear' },
    y: CHANCE,
    reference: [],
    fixed: { n: 5, w: 2, lost: 0 },
  },
  {
    title: 'Why W + R > N + 1 helps: stale reads vs. lost replicas',
    parameter: 'lost',
    values: [0, 1, 2, 3, 4],
    figures: FORMULA_AND_SIMULATION,
    x: { label: 'Replicas that lose the write (N = 5, W = 4, R = 3)', scale: 'linear' },
    y: CHANCE,
    reference: [],
    fixed: { n: 5, w: 4, r: 3 },
  },
]
