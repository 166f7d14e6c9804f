import { RandomStream } from '../../engine/kernel/random.ts'
import { inclusiveIntegerRange } from '../../engine/text/collections.ts'
import { binomialCoefficient, probabilityOfDisjointQuorums } from '../../protocols/quorum/combinatorics.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { wilsonConfidenceInterval95 } from '../statistics.ts'
import { QUORUM_OVERLAP_CHARTS, QUORUM_OVERLAP_SWEEPS } from './overlapCharts.ts'
import { tabulateFunction } from './samplePoints.ts'
import { createQuorumSeries, createTheoreticalQuorumSeries } from './seriesNames.ts'
import { quorumSizeParameters, validateAtMostOtherParameter } from './sizeParameters.ts'
import {
  countQuorumPairsWithStaleRead,
  countStaleReadsInRandomTrials,
  estimateRareStaleReadProbability,
} from './staleReads.ts'
import { probabilityOfReadWithinKVersions } from './versionStaleness.ts'

/**
 * With at most this many replicas, stale reads are counted by trying every pair of a write quorum and a read quorum.
 */
const MAX_ENUMERATED_N = 7
/**
 * The largest allowed N. With a much larger N, the number of (write quorum, read quorum) pairs would overflow a
 * floating-point number.
 */
const MAX_REPLICAS = 500
/**
 * The largest value on the chart's x axis, which counts the replicas that lose a write. The limit saves time, because
 * each point needs its own simulation.
 */
const MAX_CHARTED_LOSSES = 50
/** The largest k in the chart of reads that return one of the last k versions. */
const MAX_VERSIONS = 10

/**
 * Measures how often a read quorum contains no replica with the latest write. The model assumes that a write reaches
 * only its write quorum, and never spreads to the other replicas.
 */
export default defineExperiment({
  name: 'quorum/subsets',
  title: 'Overlap of write and read quorums',
  summary:
    'How often does a read quorum miss the latest write? You can also let some replicas lose that write. The answer is found by counting, by a formula and by simulation.',
  parameters: [
    ...quorumSizeParameters(MAX_REPLICAS),
    defineIntegerParameter(
      'lost',
      'Number of replicas that lose the latest write after it returns.',
      0,
      MAX_REPLICAS,
      0,
    ),
    defineIntegerParameter(
      'trials',
      'Number of random pairs of a write quorum and a read quorum.',
      200_000,
      10_000_000,
    ),
    SEED_PARAMETER,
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
  charts: QUORUM_OVERLAP_CHARTS,
  sweeps: QUORUM_OVERLAP_SWEEPS,
  validate: (values) => [
    ...validateAtMostOtherParameter(values, ['w', 'r'], 'n'),
    ...validateAtMostOtherParameter(values, ['lost'], 'w'),
  ],
  async run({ n, w, r, lost, trials, seed }, yieldControl) {
    const random = new RandomStream(seed, 'choices')
    const held = w - lost
    const probability = probabilityOfDisjointQuorums(n, held, r)
    const pairs = binomialCoefficient(n, w) * binomialCoefficient(n, r)
    const stale = n <= MAX_ENUMERATED_N ? countQuorumPairsWithStaleRead(n, w, r, lost) : pairs * probability
    const misses = await countStaleReadsInRandomTrials(n, held, r, trials, random, (share) => yieldControl(0.5 * share))
    const [simulatedLow, simulatedHigh] = wilsonConfidenceInterval95(misses, trials)
    const stepwise = await estimateRareStaleReadProbability(n, held, r, trials, random, (share) =>
      yieldControl(0.5 + 0.3 * share),
    )
    const losses = inclusiveIntegerRange(0, Math.min(w, MAX_CHARTED_LOSSES))
    const drawn: [number, number][] = []
    const draws = Math.ceil(trials / losses.length)
    for (const k of losses) {
      const missed = await countStaleReadsInRandomTrials(n, w - k, r, draws, random, (share) =>
        yieldControl(0.8 + (0.2 * (k + share)) / losses.length),
      )
      drawn.push([k, missed / draws])
    }
    const withinLast = (versions: number) => probabilityOfReadWithinKVersions({ n, w: held, r }, versions)
    return {
      summary: {
        stale,
        pairs,
        probability,
        simulated: misses / trials,
        simulatedLow,
        simulatedHigh,
        stepwise: stepwise.probability,
        stepwiseError: stepwise.error,
        within2: withinLast(2),
        within3: withinLast(3),
        within5: withinLast(5),
        within10: withinLast(10),
      },
      series: [
        createQuorumSeries('simulated', drawn),
        createQuorumSeries('withinVersions', tabulateFunction(inclusiveIntegerRange(1, MAX_VERSIONS), withinLast)),
      ],
      reference: [
        createTheoreticalQuorumSeries(
          'staleFormula',
          'Bailis et al. 2012, section 3.1, with W − k replicas',
          losses.map((k) => [k, probabilityOfDisjointQuorums(n, w - k, r)]),
        ),
      ],
    }
  },
})
