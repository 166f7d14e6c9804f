import { RandomStream } from '../../engine/kernel/random.ts'
import { inclusiveIntegerRange } from '../../engine/text/collections.ts'
import { chartAxisFromZero, defineLineChart, defineMetricCurve, linearChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { integrateToInfinity } from '../integrate.ts'
import { defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { probabilityOfAtLeastKSuccesses } from './probability.ts'
import { tabulateFunction } from './samplePoints.ts'
import { createQuorumSeries, createTheoreticalQuorumSeries, QUORUM_SERIES_NAMES } from './seriesNames.ts'
import { validateAtMostOtherParameter } from './sizeParameters.ts'

const TRIALS_PER_YIELD = 2000

/** Measures how long an operation takes if it waits for the k-th of n replies. */
export default defineExperiment({
  name: 'quorum/order-statistics',
  title: 'Waiting for the k-th reply',
  summary:
    'The mean time until k of n replicas have replied, when each one-way delay is exponentially distributed with mean 1.',
  parameters: [
    defineIntegerParameter('n', 'Number of replicas that receive the request.', 3, 100),
    defineIntegerParameter('k', 'Number of replies to wait for.', 2, 100),
    defineIntegerParameter(
      'legs',
      'Number of messages sent one after another to get one reply. A round trip has 2: the request and the reply.',
      2,
      20,
    ),
    defineIntegerParameter('trials', 'Number of simulated operations.', 100_000, 1_000_000),
    SEED_PARAMETER,
  ],
  figures: {
    mean: 'Mean time until the k-th reply, calculated exactly. The unit is the mean one-way message delay.',
    simulated: 'Mean time until the k-th reply in the simulation. The unit is the mean one-way message delay.',
  },
  charts: [
    defineLineChart(
      'Mean wait for the k-th reply',
      { label: 'Replies to wait for, k', scale: 'linear', from: 1 },
      chartAxisFromZero('Mean wait (one-way delays)'),
      [QUORUM_SERIES_NAMES.simulated, QUORUM_SERIES_NAMES.exact],
    ),
  ],
  sweeps: [
    {
      title: 'Wait for the first reply vs. number of replicas',
      parameter: 'n',
      values: [1, 2, 3, 5, 7, 10],
      figures: [defineMetricCurve('mean', 'exact'), defineMetricCurve('simulated', 'drawn', 'simulated')],
      x: linearChartAxis('Number of replicas, n'),
      y: chartAxisFromZero('Mean wait (one-way delays)'),
      reference: [],
      fixed: { k: 1, legs: 2 },
    },
  ],
  validate: (values) => validateAtMostOtherParameter(values, ['k'], 'n'),
  async run(values, yieldControl) {
    const { n, k, legs, trials } = values
    const random = new RandomStream(values.seed, 'latency')
    const trips = new Float64Array(n)
    const sums = new Float64Array(n)
    for (let trial = 0; trial < trials; trial++) {
      for (let i = 0; i < n; i++) trips[i] = drawRoundTrip(legs, random)
      trips.sort()
      for (let i = 0; i < n; i++) sums[i] = (sums[i] as number) + (trips[i] as number)
      if (trial % TRIALS_PER_YIELD === 0) await yieldControl(trial / trials)
    }
    const ranks = inclusiveIntegerRange(1, n)
    return {
      summary: { mean: meanTimeOfKthReply(k, n, legs), simulated: (sums[k - 1] as number) / trials },
      series: [
        createQuorumSeries(
          'simulated',
          tabulateFunction(ranks, (rank) => (sums[rank - 1] as number) / trials),
        ),
      ],
      reference: [
        createTheoreticalQuorumSeries(
          'exact',
          'the integral of the probability that fewer than k replies have arrived',
          tabulateFunction(ranks, (rank) => meanTimeOfKthReply(rank, n, legs)),
        ),
      ],
    }
  },
})

function drawRoundTrip(legs: number, random: RandomStream): number {
  let sum = 0
  for (let leg = 0; leg < legs; leg++) sum -= Math.log(1 - random.float())
  return sum
}

/**
 * Returns the mean of the k-th smallest of n reply times. Each reply time is the sum of `legs` exponential delays with
 * mean 1.
 */
export function meanTimeOfKthReply(k: number, n: number, legs: number): number {
  // The mean is the integral over x of the probability that the k-th reply has not arrived by time x. This is the
  // probability that at least n − k + 1 replies take longer than x.
  return integrateToInfinity((x) => probabilityOfAtLeastKSuccesses(n - k + 1, n, erlangTail(legs, x)), {
    shortest: 1 / n,
    longest: legs,
  })
}

/** Returns the probability that the sum of `legs` exponential delays with mean 1 exceeds x. */
function erlangTail(legs: number, x: number): number {
  let term = Math.exp(-x)
  let sum = term
  for (let i = 1; i < legs; i++) {
    term *= x / i
    sum += term
  }
  return Math.min(1, sum)
}
