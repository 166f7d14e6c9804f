import {
  chartAxisFromZero,
  defineLineChart,
  defineMetricCurve,
  fractionChartAxis,
  linearChartAxis,
} from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import type { ParameterValues, ReferenceSeries } from '../experiment.ts'
import { defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import {
  arithmeticMean,
  percentileOfSorted,
  sampleVariance,
  sortNumbersAscending,
  verticalLineAt,
} from '../statistics.ts'
import { buildChordTestRing, NO_LOOKUP_ANSWERED_NOTE, seedOfTestRing } from './ChordTestRing.ts'
import {
  buildChordHistogramSeries,
  CHORD_METRIC_DESCRIPTIONS,
  defineChordLookupHistogram,
  SUCCESSOR_COUNT_PARAMETER,
} from './lookupMetrics.ts'
import { CHORD_SERIES_LABELS, CHORD_SERIES_NAMES } from './seriesNames.ts'

/** The lookups are spread over several rings. With fewer than this per ring, a ring's mean would be too noisy. */
const MIN_LOOKUPS_PER_RING = 50
/** The experiment builds several rings. This is the maximum number of nodes in all of them together. */
const MAX_TOTAL_NODES = 200_000

const SOURCE = 'Stoica et al. 2003, table II: 1,000 nodes, 20 successors per node'

/** The mean hops and timeouts per lookup that the Chord paper measured, for each fraction (`share`) of failed nodes. */
const TABLE_II = [
  { share: 0, path: 3.84, timeouts: 0 },
  { share: 0.1, path: 4.03, timeouts: 0.6 },
  { share: 0.2, path: 4.22, timeouts: 1.17 },
  { share: 0.3, path: 4.44, timeouts: 2.02 },
  { share: 0.4, path: 4.69, timeouts: 3.23 },
  { share: 0.5, path: 5.09, timeouts: 5.1 },
] as const

const tableII = (name: string, figure: 'path' | 'timeouts'): ReferenceSeries => ({
  name,
  label: 'Chord paper, table II',
  source: SOURCE,
  points: TABLE_II.map((row) => [row.share, row[figure]]),
})

const FAILED_SWEEP = {
  parameter: 'failed',
  values: TABLE_II.map(({ share }) => share),
  x: chartAxisFromZero('Fraction of nodes that crashed'),
} as const

/**
 * Measures lookups after many nodes have failed at once, before any repair (Stoica et al. 2003, section V-E, table II).
 *
 * Every contact with a dead node on the way to the key's predecessor counts as a timeout, because each node must detect
 * a failure itself. The paper counts the same way: if a fraction p of the nodes is dead, each hop causes p / (1 − p)
 * timeouts on average.
 *
 * The paper measured only one ring for each p, but random rings differ a lot. With p = 0.1, the mean timeouts of 60
 * rings ranged from 0.40 to 0.68. The result therefore also includes the mean of each ring.
 */
export default defineExperiment({
  name: 'chord/failures',
  title: 'Lookups after failures',
  summary:
    'Some of the nodes crash at once, and no stabilization runs. When a node does not reply, the lookup tries another node.',
  figures: {
    ...CHORD_METRIC_DESCRIPTIONS,
    p1Path: '1st percentile of hops per lookup.',
    p99Path: '99th percentile of hops per lookup.',
    correct: 'Fraction of lookups that found the live node responsible for the key.',
    answered: 'Fraction of lookups that got an answer.',
    ringDeviation: 'How much the mean number of timeouts varies from ring to ring (standard deviation).',
    lowestRing: 'Mean number of timeouts per lookup in the ring with the fewest timeouts.',
    highestRing: 'Mean number of timeouts per lookup in the ring with the most timeouts.',
  },
  parameters: [
    defineIntegerParameter('nodes', 'Number of nodes in each ring.', 1000, 100_000, 2),
    SUCCESSOR_COUNT_PARAMETER,
    defineDecimalParameter('failed', 'Fraction of nodes that crash.', 0.5, 0.95),
    defineIntegerParameter(
      'lookups',
      'Number of lookups. Each starts at a random live node and looks for a random key.',
      30_000,
      1_000_000,
    ),
    defineIntegerParameter(
      'rings',
      'Number of separate rings to simulate. The lookups are divided among them. All rings together can have at most 200,000 nodes.',
      60,
      1000,
    ),
    SEED_PARAMETER,
  ],
  charts: [
    defineChordLookupHistogram('Hops', CHORD_SERIES_NAMES.pathLength, CHORD_SERIES_NAMES.publishedPath),
    defineChordLookupHistogram('Timeouts', CHORD_SERIES_NAMES.timeouts, CHORD_SERIES_NAMES.publishedTimeouts),
    defineLineChart(
      'Variation in timeouts between rings',
      linearChartAxis('Mean timeouts per lookup in one ring'),
      fractionChartAxis('Cumulative fraction of rings'),
      [CHORD_SERIES_NAMES.singleRings, CHORD_SERIES_NAMES.publishedRing],
    ),
  ],
  sweeps: [
    {
      title: 'Path length vs. crashed nodes',
      ...FAILED_SWEEP,
      figures: [defineMetricCurve('meanPath')],
      y: chartAxisFromZero('Mean hops'),
      reference: [tableII('table II', 'path')],
    },
    {
      title: 'Timeouts vs. crashed nodes',
      ...FAILED_SWEEP,
      figures: [
        { figure: 'meanTimeouts', name: 'timeouts', referenceIndex: 0 },
        defineMetricCurve('lowestRing', 'lowest ring', 'best ring'),
        defineMetricCurve('highestRing', 'highest ring', 'worst ring'),
      ],
      y: chartAxisFromZero('Mean timeouts'),
      reference: [tableII('timeouts, table II', 'timeouts')],
    },
    {
      title: 'Successful lookups vs. crashed nodes (1,024 nodes, 10 successors each)',
      ...FAILED_SWEEP,
      values: [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9],
      figures: [defineMetricCurve('correct')],
      y: fractionChartAxis('Fraction of lookups'),
      reference: [],
      fixed: { nodes: 1024, successors: 10, lookups: 2000 },
    },
  ],
  async run(values, yieldControl) {
    const { nodes, lookups, seed } = values
    const maxRings = Math.min(Math.ceil(lookups / MIN_LOOKUPS_PER_RING), Math.floor(MAX_TOTAL_NODES / nodes))
    const rings = Math.max(1, Math.min(values.rings, maxRings))
    const lengths: number[] = []
    const timeoutsByRing: number[][] = []
    let asked = 0
    let correct = 0
    for (let i = 0; i < rings; i++) {
      const yieldWithProgress = () => yieldControl(asked / lookups)
      const ring = await buildChordTestRing(
        { nodes: { count: nodes, placement: 'random' }, successors: values.successors },
        seedOfTestRing(seed, i),
        yieldWithProgress,
      )
      const dead = Math.min(nodes - 1, Math.round(nodes * values.failed))
      await ring.crashRandomNodes(dead, yieldWithProgress)
      const until = Math.round((lookups * (i + 1)) / rings)
      const timeouts: number[] = []
      timeoutsByRing.push(timeouts)
      for (; asked < until; asked++) {
        const key = ring.randomIdentifier()
        const found = ring.lookup(ring.randomNode(), key)
        timeouts.push(found.timeouts)
        if (found.owner !== null) lengths.push(found.forwardings)
        if (found.owner === ring.ownerOf(key)) correct++
        await yieldWithProgress()
      }
    }
    const noneAnswered = lengths.length === 0
    const sorted = noneAnswered ? [0] : sortNumbersAscending(lengths)
    const timeouts = timeoutsByRing.flat()
    const means = ringMeans(timeoutsByRing)
    return {
      summary: {
        meanPath: arithmeticMean(sorted),
        meanTimeouts: arithmeticMean(timeouts),
        p1Path: percentileOfSorted(sorted, 0.01),
        p99Path: percentileOfSorted(sorted, 0.99),
        correct: correct / lookups,
        answered: lengths.length / lookups,
        ringDeviation: Math.sqrt(sampleVariance(means)),
        lowestRing: means[0] as number,
        highestRing: means.at(-1) as number,
      },
      series: [
        ...buildChordHistogramSeries(lengths, timeouts),
        { name: CHORD_SERIES_NAMES.singleRings, points: means.map((one, i) => [one, (i + 1) / means.length]) },
      ],
      reference: publishedMeans(values),
      ...(noneAnswered && { note: NO_LOOKUP_ANSWERED_NOTE }),
    }
  },
})

/**
 * Returns an estimate of each ring's true mean, in ascending order. The measured means differ more than the true means
 * do, because each comes from only a few lookups. To correct for this sampling noise, each measured mean is moved
 * toward the average of all rings.
 */
function ringMeans(samples: readonly (readonly number[])[]): number[] {
  const means = sortNumbersAscending(samples.map(arithmeticMean))
  const middle = arithmeticMean(means)
  const totalVariance = sampleVariance(means)
  const samplingVariance = arithmeticMean(samples.map((sample) => sampleVariance(sample) / sample.length))
  const shrinkFactor = totalVariance === 0 ? 0 : Math.sqrt(Math.max(0, 1 - samplingVariance / totalVariance))
  return means.map((mean) => middle + (mean - middle) * shrinkFactor)
}

/** Returns vertical lines at the published means, if the run uses the paper's settings. */
function publishedMeans({ nodes, successors, failed }: ParameterValues): ReferenceSeries[] {
  const row = TABLE_II.find(({ share }) => share === failed)
  if (row === undefined || nodes !== 1000 || successors !== 20) return []
  const verticalLine = (key: keyof typeof CHORD_SERIES_LABELS, x: number): ReferenceSeries => ({
    name: CHORD_SERIES_NAMES[key],
    label: CHORD_SERIES_LABELS[key],
    source: SOURCE,
    points: verticalLineAt(x),
  })
  return [
    verticalLine('publishedPath', row.path),
    verticalLine('publishedTimeouts', row.timeouts),
    verticalLine('publishedRing', row.timeouts),
  ]
}
