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

/** The legend text for those series whose name in `QUORUM_SERIES_NAMES` is not shown to readers. */
const LABELS = {
  withinVersions: 'one of the last k versions',
  withinVersionsFormula: '1 − P(stale)^k',
  simulated: 'simulated',
  slowestHedged: 'slowest shard, with hedging',
  exactSlowestShard: 'slowest shard, exact',
} as const

/** Returns the name and the label of a series that has both. */
export const quorumSeriesNameAndLabel = (key: keyof typeof LABELS) => ({
  name: QUORUM_SERIES_NAMES[key],
  label: LABELS[key],
})
