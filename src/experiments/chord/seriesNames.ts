/** Charts and other programs select series by these names. To reword a legend, change `CHORD_SERIES_LABELS` instead. */
export const CHORD_SERIES_NAMES = {
  pathLength: 'path length',
  timeouts: 'timeouts',
  distribution: 'distribution',
  halfLogN: 'half of log2 N',
  singleRings: 'single rings',
  modulo: 'modulo',
  consistent: 'consistent',
  fairShare: '1 / (N + 1)',
  loadByRank: 'load by rank',
  exponential: 'exponential',
  publishedPath: 'published mean path',
  publishedTimeouts: 'published mean timeouts',
  publishedRing: 'published ring',
} as const

/** The legend texts. A series without an entry here shows its name in the legend. */
export const CHORD_SERIES_LABELS = {
  halfLogN: '½ log₂ N',
  publishedPath: 'mean hops in the Chord paper',
  publishedTimeouts: 'mean timeouts in the Chord paper',
  publishedRing: 'the ring in the Chord paper',
} as const
