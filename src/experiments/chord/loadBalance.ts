import { range } from 'd3-array'
import { ITEMS_BETWEEN_GENERATOR_YIELDS } from '../../protocols/dht/distinctIntegers.ts'
import { shuffledCopy } from '../../protocols/shuffledCopy.ts'
import { chartAxisFromZero, defineLineChart, fractionChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import type { ReferenceSeries } from '../experiment.ts'
import { validateParameterAtMost } from '../parameterErrors.ts'
import { defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { arithmeticMean, percentileOfSorted, sortNumbersAscending } from '../statistics.ts'
import { buildChordTestRing } from './ChordTestRing.ts'
import { CHORD_SERIES_NAMES } from './seriesNames.ts'

/**
 * The theoretical 1st and 99th percentiles of a machine's load, as multiples of the mean load. `shape` is the number of
 * virtual nodes per machine. Each virtual node owns a key range of exponentially distributed length, so the sum of
 * these lengths follows a gamma distribution.
 */
const GAMMA = [
  { shape: 1, p1: 0.0101, p99: 4.605 },
  { shape: 2, p1: 0.0743, p99: 3.319 },
  { shape: 5, p1: 0.2558, p99: 2.321 },
  { shape: 10, p1: 0.413, p99: 1.878 },
  { shape: 20, p1: 0.5541, p99: 1.592 },
]
const GAMMA_SOURCE = 'gamma distribution (the total size of a machine’s key ranges, if identifiers are random)'

/** The maximum number of virtual nodes in the ring, over all machines. A larger ring takes too long to build. */
const MAX_IDENTIFIERS = 1_000_000

/** Measures how evenly keys are spread over the nodes (Stoica et al. 2003, section V-B, figures 8 and 9). */
export default defineExperiment({
  name: 'chord/load-balance',
  title: 'Load balance',
  summary: 'Measures how evenly keys are spread over the machines, with one or more virtual nodes per machine.',
  figures: {
    mean: 'Mean number of keys per machine.',
    p1: '1st percentile of the number of keys per machine, divided by the mean.',
    p99: '99th percentile of the number of keys per machine, divided by the mean.',
    max: 'Number of keys on the fullest machine, divided by the mean.',
    empty: 'Fraction of machines that store no keys.',
  },
  parameters: [
    defineIntegerParameter('nodes', 'Number of machines.', 10_000, 100_000),
    defineIntegerParameter('keys', 'Number of keys. Their identifiers are random.', 500_000, 1_000_000),
    defineIntegerParameter('virtualNodes', 'Number of virtual nodes per machine.', 1, 100),
    SEED_PARAMETER,
  ],
  charts: [
    defineLineChart(
      'Keys per machine, from least to most loaded',
      fractionChartAxis('Cumulative fraction of machines'),
      chartAxisFromZero('Keys, relative to the mean'),
      [CHORD_SERIES_NAMES.loadByRank, CHORD_SERIES_NAMES.exponential],
    ),
  ],
  sweeps: [
    {
      title: 'Load vs. virtual nodes per machine',
      parameter: 'virtualNodes',
      values: GAMMA.map(({ shape }) => shape),
      figures: [
        { figure: 'p99', name: '99th percentile', referenceIndex: 0 },
        { figure: 'p1', name: '1st percentile', referenceIndex: 1 },
      ],
      x: chartAxisFromZero('Virtual nodes per machine'),
      y: chartAxisFromZero('Keys, relative to the mean'),
      reference: [
        {
          name: '99th percentile of arcs',
          label: '99th percentile in theory',
          source: GAMMA_SOURCE,
          points: GAMMA.map(({ shape, p99 }) => [shape, p99]),
        },
        {
          name: '1st percentile of arcs',
          label: '1st percentile in theory',
          source: GAMMA_SOURCE,
          points: GAMMA.map(({ shape, p1 }) => [shape, p1]),
        },
      ],
      fixed: { nodes: 2000, keys: 100_000 },
    },
  ],
  validate({ nodes, virtualNodes }) {
    const context = `with ${nodes} machines (${MAX_IDENTIFIERS} virtual nodes in total)`
    return validateParameterAtMost('virtualNodes', virtualNodes, MAX_IDENTIFIERS / nodes, context)
  },
  async run(values, yieldControl) {
    const { nodes, virtualNodes } = values
    const ring = await buildChordTestRing(
      { nodes: { count: nodes, placement: 'random' }, virtualNodes, keys: { count: values.keys } },
      values.seed,
      (share) => yieldControl(0.9 * share),
    )
    const loads = Array<number>(nodes).fill(0)
    // Assign the shuffled virtual nodes to the machines in turn, so that each machine gets a random set of them.
    const ids = shuffledCopy(ring.live, (count) => ring.random.below(count))
    for (const [i, id] of ids.entries()) {
      const machine = i % nodes
      loads[machine] = (loads[machine] as number) + Object.keys(ring.stateOf(id).keys).length
      if (i % ITEMS_BETWEEN_GENERATOR_YIELDS === 0) await yieldControl(0.9 + (0.1 * i) / ids.length)
    }
    const average = arithmeticMean(loads)
    const sorted = sortNumbersAscending(loads).map((load) => load / average)
    return {
      summary: {
        mean: average,
        p1: percentileOfSorted(sorted, 0.01),
        p99: percentileOfSorted(sorted, 0.99),
        max: sorted.at(-1) as number,
        empty: sorted.filter((load) => load === 0).length / nodes,
      },
      series: [
        {
          name: CHORD_SERIES_NAMES.loadByRank,
          points: SHARES.map((share) => [share, percentileOfSorted(sorted, share)]),
        },
      ],
      reference: virtualNodes === 1 ? [EXPONENTIAL] : [],
    }
  },
})

const SHARES = range(99).map((i) => (i + 1) / 100)

/**
 * The theoretical load curve without virtual nodes. Each node then owns one key range, whose length is
 * approximately exponentially distributed.
 */
const EXPONENTIAL: ReferenceSeries = {
  name: CHORD_SERIES_NAMES.exponential,
  source: 'the distribution of key range sizes, if node identifiers are random',
  points: SHARES.map((share) => [share, -Math.log(1 - share)]),
}
