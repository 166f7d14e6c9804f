import type { CurvePoints, ExperimentSeries, ReferenceSeries } from '../experiment.ts'

/** Charts and other programs select series by these names. To reword a legend, change `LABELS` below instead. */
export const QUORUM_SERIES_NAMES = {
  freshness: 'freshness',
  exactFreshness: 'exact freshness',
  readLatency: 'read latency',
  writeLatency: 'write latency',
  exactReadLatency: 'exact read latency',
  exactWriteLatency: 'exact write latency',
  withinVersions: 'among the last k',
  withinVersionsFormula: '1 − miss^k',
  staleFormula: 'C(N − W + k, R) / C(N, R)',
  simulated: 'drawn',
  exact: 'exact',
  availability: 'availability',
  unavailability: 'unavailability',
  load: 'load',
  oneReplica: 'one replica',
  oneShard: 'one shard',
  slowestShard: 'slowest shard',
  slowestHedged: 'slowest, second requests',
  exactSlowestShard: 'exact slowest shard',
} as const

/** The legend texts. A series without an entry here shows its name in the legend. */
const LABELS: Readonly<Partial<Record<SeriesKey, string>>> = {
  withinVersions: 'one of the last k versions',
  withinVersionsFormula: '1 − P(stale)^k',
  simulated: 'simulated',
  slowestHedged: 'slowest shard, with hedging',
  exactSlowestShard: 'slowest shard, exact',
}

type SeriesKey = keyof typeof QUORUM_SERIES_NAMES

/** Returns a measured series, with the name and the legend text that belong to `key`. */
export const createQuorumSeries = (key: SeriesKey, points: CurvePoints): ExperimentSeries => ({
  name: QUORUM_SERIES_NAMES[key],
  ...(key in LABELS && { label: LABELS[key] }),
  points,
})

/** Returns a theoretical curve, with the name and the legend text that belong to `key`. */
export function createTheoreticalQuorumSeries(key: SeriesKey, source: string, curve: CurvePoints): ReferenceSeries {
  const { points, ...names } = createQuorumSeries(key, curve)
  return { ...names, source, points }
}
