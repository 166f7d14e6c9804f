import { RandomStream } from '../../engine/kernel/random.ts'
import { binomialCoefficient, quorumMissProbability } from '../../protocols/quorum/subsets.ts'
import { type Experiment, numberOf, rests } from '../experiment.ts'
import { count, SEED } from '../parameters.ts'
import { interval95 } from '../statistics.ts'
import { countStale, simulateMisses, simulateStepwise } from './readSets.ts'
import { LABELS, SERIES } from './seriesNames.ts'
import { exceeding, sizeParameters, sizesOf } from './sizes.ts'
import { SUBSETS_CHARTS, SUBSETS_SWEEPS } from './subsetsPictures.ts'
import { withinVersions } from './versions.ts'

/** Up to this N, all pairs of quorums are enumerated. */
const COUNTED = 7
/** Up to this N, the number of pairs, a product of two binomial coefficients, fits into a floating-point number. */
const MOST_REPLICAS = 500
/** The chart shows at most this many lost replicas, because each point needs its own simulation. */
const MOST_LOST = 50
/** The largest k on the k-staleness curve. */
const MOST_VERSIONS = 10

/** Measures how often a read quorum misses the latest put, if no write arrives late. */
export const subsets: Experiment = {
  name: 'quorum/subsets',
  title: 'Overlap of write and read quorums',
  summary:
    'How often does a read quorum miss the latest write? You can also let some replicas lose that write. The answer is found by counting, by a formula and by simulation.',
  parameters: [
    ...sizeParameters(MOST_REPLICAS),
    count('lost', 'Number of replicas that lose the latest write after it returns.', 0, MOST_REPLICAS, 0),
    count('trials', 'Number of random pairs of a write quorum and a read quorum.', 200_000, 10_000_000),
    SEED,
  ],
  figures: {
    stale: 'Number of (write quorum, read quorum) pairs in which the read misses the latest write.',
    pairs: 'Number of all possible (write quorum, read quorum) pairs: C(N, W) · C(N, R).',
    probability: 'Probability of a stale read, from the formula.',
    simulated: 'Fraction of the random pairs that give a stale read.',
    simulatedLow: 'Lower end of the 95% confidence interval of the simulated value.',
    simulatedHigh: 'Upper end of the 95% confidence interval of the simulated value.',
    stepwise:
      'Probability of a stale read, estimated step by step. The simulation adds one replica at a time to the read quorum and multiplies the chances that each replica lacks the write.',
    stepwiseError: 'Standard error of the stepwise estimate.',
    within2: 'Fraction of reads that return one of the last 2 versions.',
    within3: 'Fraction of reads that return one of the last 3 versions.',
    within5: 'Fraction of reads that return one of the last 5 versions.',
    within10: 'Fraction of reads that return one of the last 10 versions.',
  },
  charts: SUBSETS_CHARTS,
  sweeps: SUBSETS_SWEEPS,
  validate: (values) => [...exceeding(values, ['w', 'r'], 'n'), ...exceeding(values, ['lost'], 'w')],
  async run(values, control) {
    const { n, w, r } = sizesOf(values)
    const [lost, trials, seed] = ['lost', 'trials', 'seed'].map((name) => numberOf(values, name)) as [
      number,
      number,
      number,
    ]
    const rest = rests(control)
    const dice = new RandomStream(seed, 'choices')
    const held = w - lost
    const probability = quorumMissProbability(n, held, r)
    const pairs = binomialCoefficient(n, w) * binomialCoefficient(n, r)
    const stale = n <= COUNTED ? countStale(n, w, r, lost) : pairs * probability
    const misses = await simulateMisses(n, held, r, trials, dice, (share) => rest(0.5 * share))
    const [simulatedLow, simulatedHigh] = interval95(misses, trials)
    const stepwise = await simulateStepwise(n, held, r, trials, dice, (share) => rest(0.5 + 0.3 * share))
    const losses = Array.from({ length: Math.min(w, MOST_LOST) + 1 }, (_, k) => k)
    const drawn: [number, number][] = []
    const draws = Math.ceil(trials / losses.length)
    for (const k of losses) {
      const missed = await simulateMisses(n, w - k, r, draws, dice, (share) =>
        rest(0.8 + (0.2 * (k + share)) / losses.length),
      )
      drawn.push([k, missed / draws])
    }
    return {
      name: subsets.name,
      parameters: values,
      summary: {
        stale,
        pairs,
        probability,
        simulated: misses / trials,
        simulatedLow,
        simulatedHigh,
        stepwise: stepwise.probability,
        stepwiseError: stepwise.error,
        within2: withinVersions({ n, w: held, r }, 2),
        within3: withinVersions({ n, w: held, r }, 3),
        within5: withinVersions({ n, w: held, r }, 5),
        within10: withinVersions({ n, w: held, r }, 10),
      },
      series: [
        { name: SERIES.simulated, label: LABELS.simulated, points: drawn },
        {
          name: SERIES.withinVersions,
          label: LABELS.withinVersions,
          points: versionsOf((k) => withinVersions({ n, w: held, r }, k)),
        },
      ],
      reference: [
        {
          name: SERIES.staleFormula,
          source: 'Bailis et al. 2012, section 3.1, with W − k replicas',
          points: losses.map((k) => [k, quorumMissProbability(n, w - k, r)]),
        },
      ],
    }
  },
}

const versionsOf = (within: (k: number) => number) =>
  Array.from({ length: MOST_VERSIONS }, (_, i): [number, number] => [i + 1, within(i + 1)])
