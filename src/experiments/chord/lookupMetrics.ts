import { chartAxisFromZero } from '../chartSpecs.ts'
import type { ExperimentChartSpec, ExperimentSeries } from '../experiment.ts'
import { defineIntegerParameter } from '../parameters.ts'
import { relativeFrequencies } from '../statistics.ts'
import { CHORD_SERIES_NAMES } from './seriesNames.ts'

export const SUCCESSOR_COUNT_PARAMETER = defineIntegerParameter('successors', 'Length of each successor list.', 20, 64)

export const CHORD_METRIC_DESCRIPTIONS = {
  meanPath: 'Mean number of hops per answered lookup.',
  meanTimeouts: 'Mean number of timeouts per lookup. A timeout occurs when a lookup contacts a dead node.',
}

/** Describes a histogram of the hops or timeouts per lookup. */
export const defineChordLookupHistogram = (label: 'Hops' | 'Timeouts', ...shows: string[]): ExperimentChartSpec => ({
  title: `${label} per lookup`,
  x: chartAxisFromZero(label),
  y: chartAxisFromZero('Fraction of lookups'),
  kind: 'bars',
  shows,
})

/** Returns the data for two histograms: hops per lookup and timeouts per lookup. */
export const buildChordHistogramSeries = (
  lengths: readonly number[],
  timeouts: readonly number[],
): ExperimentSeries[] => [
  { name: CHORD_SERIES_NAMES.pathLength, points: relativeFrequencies(lengths) },
  { name: CHORD_SERIES_NAMES.timeouts, points: relativeFrequencies(timeouts) },
]
