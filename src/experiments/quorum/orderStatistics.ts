import { RandomStream } from '../../engine/kernel/random.ts'
import { type Experiment, numberOf, rests } from '../experiment.ts'
import { integrate } from '../integrate.ts'
import { count, SEED } from '../parameters.ts'
import { atLeast } from './exponential.ts'
import { pointsOf } from './grids.ts'
import { LABELS, SERIES } from './seriesNames.ts'
import { exceeding } from './sizes.ts'

const TURN = 2000

/** Measures how long an operation takes if it waits for the k-th of n replies. */
export const orderStatistics: Experiment = {
  name: 'quorum/order-statistics',
  title: 'Waiting for the k-th reply',
  summary:
    'The mean time until k of n replicas have replied, when each one-way delay is exponentially distributed with mean 1.',
  parameters: [
    count('n', 'Number of replicas that receive the request.', 3, 100),
    count('k', 'Number of replies to wait for.', 2, 100),
    count(
      'legs',
      'Number of messages sent one after another to get one reply. A round trip has 2: the request and the reply.',
      2,
      20,
    ),
    count('trials', 'Number of simulated operations.', 100_000, 1_000_000),
    SEED,
  ],
  figures: {
    mean: 'Mean time until the k-th reply, calculated exactly. The unit is the mean one-way message delay.',
    simulated: 'Mean time until the k-th reply in the simulation. The unit is the mean one-way message delay.',
  },
  charts: [
    {
      title: 'Mean wait for the k-th reply',
      x: { label: 'Replies to wait for, k', scale: 'linear', from: 1 },
      y: { label: 'Mean wait (one-way delays)', scale: 'linear', from: 0 },
      kind: 'line',
      shows: [SERIES.simulated, SERIES.exact],
    },
  ],
  sweeps: [
    {
      title: 'Wait for the first reply vs. number of replicas',
      parameter: 'n',
      values: [1, 2, 3, 5, 7, 10],
      figures: [
        { figure: 'mean', name: 'exact' },
        { figure: 'simulated', name: 'drawn', label: 'simulated' },
      ],
      x: { label: 'Number of replicas, n', scale: 'linear' },
      y: { label: 'Mean wait (one-way delays)', scale: 'linear', from: 0 },
      reference: [],
      fixed: { k: 1, legs: 2 },
    },
  ],
  validate: (values) => exceeding(values, ['k'], 'n'),
  async run(values, control) {
    const [n, k, legs, trials] = ['n', 'k', 'legs', 'trials'].map((name) => numberOf(values, name)) as [
      number,
      number,
      number,
      number,
    ]
    const rest = rests(control)
    const dice = new RandomStream(numberOf(values, 'seed'), 'latency')
    const trips = new Float64Array(n)
    const sums = new Float64Array(n)
    for (let trial = 0; trial < trials; trial++) {
      for (let i = 0; i < n; i++) trips[i] = roundTripOf(legs, dice)
      trips.sort()
      for (let i = 0; i < n; i++) sums[i] = (sums[i] as number) + (trips[i] as number)
      if (trial % TURN === 0) await rest(trial / trials)
    }
    const ranks = Array.from({ length: n }, (_, i) => i + 1)
    return {
      name: orderStatistics.name,
      parameters: values,
      summary: { mean: meanOfRank(k, n, legs), simulated: (sums[k - 1] as number) / trials },
      series: [
        {
          name: SERIES.simulated,
          label: LABELS.simulated,
          points: pointsOf(ranks, (rank) => (sums[rank - 1] as number) / trials),
        },
      ],
      reference: [
        {
          name: SERIES.exact,
          source: 'the integral of the probability that fewer than k replies have arrived',
          points: pointsOf(ranks, (rank) => meanOfRank(rank, n, legs)),
        },
      ],
    }
  },
}

function roundTripOf(legs: number, dice: RandomStream): number {
  let sum = 0
  for (let leg = 0; leg < legs; leg++) sum -= Math.log(1 - dice.float())
  return sum
}

/**
 * Returns the mean of the k-th smallest of n reply times. Each reply time is the sum of `legs` exponential delays with
 * mean 1.
 */
export function meanOfRank(k: number, n: number, legs: number): number {
  // Fewer than k replicas have replied if at least n − k + 1 have not.
  return integrate((x) => atLeast(n - k + 1, n, erlangTail(legs, x)), { shortest: 1 / n, longest: legs })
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
