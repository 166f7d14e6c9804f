import { cumsum } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import { inclusiveIntegerRange } from '../../engine/text/collections.ts'
import {
  defineLineChart,
  defineMetricCurve,
  fractionChartAxis,
  linearChartAxis,
  log10ChartAxis,
} from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { probabilityOfAtLeastKSuccesses, probabilityUnavailable } from './probability.ts'
import { logarithmicallySpacedValues, tabulateFunction } from './samplePoints.ts'
import { createQuorumSeries, createTheoreticalQuorumSeries, QUORUM_SERIES_NAMES } from './seriesNames.ts'
import { validateAtMostOtherParameter } from './sizeParameters.ts'

const TRIALS_PER_YIELD = 5000

/** Measures how often enough replicas are up, and the load on each replica (Naor and Wool 1998). */
export default defineExperiment({
  name: 'quorum/availability',
  title: 'Quorum availability',
  summary:
    'How likely is it that at least q of n replicas are up, if each replica is down with probability p? The experiment also shows the load on each replica.',
  parameters: [
    defineIntegerParameter('n', 'Number of replicas.', 3, 100),
    defineIntegerParameter('q', 'Quorum size: the number of replicas that an operation needs.', 2, 100),
    defineDecimalParameter('p', 'Probability that a replica is down.', 0.01, 1),
    defineIntegerParameter('trials', 'Number of random trials.', 100_000, 1_000_000),
    SEED_PARAMETER,
  ],
  figures: {
    probability: 'Exact probability that at least q replicas are up.',
    simulated: 'Fraction of the trials in which at least q replicas are up.',
    unavailability: 'Probability that fewer than q replicas are up.',
    majority: 'Probability that no majority of the replicas is up.',
    load: 'Fraction of all operations that each replica serves, q / n, if the operations are spread evenly.',
    tolerates: 'Number of replicas that can be down while a quorum is still available: n − q.',
  },
  charts: [
    defineLineChart(
      'Availability and load vs. quorum size',
      { label: 'Quorum size, q', scale: 'linear', from: 1 },
      fractionChartAxis('Availability or load'),
      [QUORUM_SERIES_NAMES.availability, QUORUM_SERIES_NAMES.load, QUORUM_SERIES_NAMES.simulated],
    ),
    defineLineChart(
      'Unavailability vs. failure probability',
      log10ChartAxis('Probability that a replica is down, p'),
      { label: 'Probability that no quorum is up', scale: 'log10', from: 1e-9, to: 1 },
      [QUORUM_SERIES_NAMES.unavailability, QUORUM_SERIES_NAMES.oneReplica],
    ),
  ],
  sweeps: [
    {
      title: 'Unavailability of majority quorums vs. number of replicas',
      parameter: 'n',
      values: [3, 4, 5, 6, 7, 8, 9],
      figures: [defineMetricCurve('majority', 'no majority is up')],
      x: linearChartAxis('Number of replicas, n'),
      y: log10ChartAxis('Probability'),
      reference: [],
      fixed: { q: 1, trials: 1 },
    },
  ],
  validate: (values) => validateAtMostOtherParameter(values, ['q'], 'n'),
  async run(values, yieldControl) {
    const { n, q, p, trials } = values
    const random = new RandomStream(values.seed, 'choices')
    const counts = Array<number>(n + 1).fill(0)
    for (let trial = 0; trial < trials; trial++) {
      let up = 0
      for (let i = 0; i < n; i++) if (random.float() >= p) up++
      counts[up] = (counts[up] as number) + 1
      if (trial % TRIALS_PER_YIELD === 0) await yieldControl(trial / trials)
    }
    // simulated[i] is the fraction of trials in which at least i replicas were up.
    const simulated = [0, ...cumsum(counts)].map((below) => (trials - below) / trials)
    const sizes = inclusiveIntegerRange(1, n)
    return {
      summary: {
        probability: probabilityOfAtLeastKSuccesses(q, n, 1 - p),
        simulated: simulated[q] as number,
        unavailability: probabilityUnavailable(n, q, p),
        majority: probabilityUnavailable(n, Math.floor(n / 2) + 1, p),
        load: q / n,
        tolerates: n - q,
      },
      series: [
        createQuorumSeries(
          'availability',
          tabulateFunction(sizes, (size) => probabilityOfAtLeastKSuccesses(size, n, 1 - p)),
        ),
        createQuorumSeries(
          'load',
          tabulateFunction(sizes, (size) => size / n),
        ),
        createQuorumSeries(
          'simulated',
          tabulateFunction(sizes, (size) => simulated[size] as number),
        ),
        createQuorumSeries(
          'unavailability',
          tabulateFunction(PROBABILITIES, (down) => probabilityUnavailable(n, q, down)),
        ),
      ],
      reference: [
        createTheoreticalQuorumSeries('oneReplica', 'a system with one replica is down whenever that replica is down', [
          [0.001, 0.001],
          [0.5, 0.5],
        ]),
      ],
    }
  },
})

const PROBABILITIES = logarithmicallySpacedValues(0.001, 0.5)
