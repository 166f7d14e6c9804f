/** A chart selects its series by name, so the chart and the result both take the name from this table. */
export const SERIES = {
  pathLength: 'path length',
  timeouts: 'timeouts',
  distribution: 'distribution',
  halfLogN: '½ log₂ N',
  singleRings: 'single rings',
  modulo: 'modulo',
  consistent: 'consistent',
  fairShare: '1 / (N + 1)',
  loadByRank: 'load by rank',
  exponential: 'exponential',
  publishedPath: 'mean hops in the Chord paper',
  publishedTimeouts: 'mean timeouts in the Chord paper',
  publishedRing: 'the ring in the Chord paper',
} as const
