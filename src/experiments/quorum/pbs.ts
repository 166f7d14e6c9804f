import { RandomStream } from '../../engine/kernel/random.ts'
import {
  type Experiment,
  numberOf,
  type Parameter,
  type Reference,
  rests,
  type Series,
  type Values,
} from '../experiment.ts'
import { aboveLimit } from '../parameterFault.ts'
import { count, SEED } from '../parameters.ts'
import { type ExactWars, exactWars } from './exact.ts'
import { delaysOf, FITS, type Fit, type Rates } from './fits.ts'
import { fromZero, inProportion, pointsOf } from './grids.ts'
import { PBS_FIGURES, PBS_PUBLISHED } from './pbsFigures.ts'
import { PBS_CHARTS, PBS_SWEEPS } from './pbsPictures.ts'
import { LABELS, SERIES } from './seriesNames.ts'
import { exceeding, sizeParameters, sizesOf } from './sizes.ts'
import { simulateVersions, withinVersions } from './versions.ts'
import { type WarsSamples, wars } from './wars.ts'

/** The limit for the number of replicas times the number of trials. This much work takes minutes. */
const MOST_WORK = 2e8
/** The number of gets in the k-staleness simulation, and the largest k. */
const GETS = 50_000
const MOST_VERSIONS = 10

const rate = (name: string, meaning: string): Parameter => ({
  kind: 'number',
  name,
  meaning: `${meaning}: 1 divided by their mean delay in ms. Used only with the exponential distribution.`,
  only: { parameter: 'fit', value: 'exponential' },
  default: 0.1,
  min: 0.001,
  max: 1000,
})

/**
 * Probabilistically bounded staleness (Bailis et al., VLDB 2012). Measures how consistent partial quorums are, and how
 * soon after a write.
 */
export const pbs: Experiment = {
  name: 'quorum/pbs',
  title: 'Probabilistically bounded staleness',
  summary:
    'How likely is a read to see a write that returned t ms earlier? The experiment also measures latency. It uses the WARS model, named after four message delays: write, acknowledgment, read and response.',
  parameters: [
    ...sizeParameters(50),
    {
      kind: 'choice',
      name: 'fit',
      meaning:
        'Distribution of message delays. SSD and DISK are based on measurements at the company LinkedIn, and YMMR at the company Yammer. WAN is DISK plus a 75 ms wide-area network delay.',
      default: 'exponential',
      options: FITS,
    },
    rate('rateW', 'Speed of write requests'),
    rate('rateA', 'Speed of write acknowledgments'),
    rate('rateR', 'Speed of read requests'),
    rate('rateS', 'Speed of read responses'),
    count('trials', 'Number of simulated writes, each followed by a read.', 100_000, 10_000_000),
    SEED,
  ],
  figures: PBS_FIGURES,
  published: PBS_PUBLISHED,
  charts: PBS_CHARTS,
  sweeps: PBS_SWEEPS,
  validate(values) {
    const [n, trials] = [numberOf(values, 'n'), numberOf(values, 'trials')]
    const most = Math.floor(MOST_WORK / n)
    const tooMany = trials > most ? [aboveLimit('trials', `${most} with ${n} replicas`, trials)] : []
    return [...exceeding(values, ['w', 'r'], 'n'), ...tooMany]
  },
  async run(values, control) {
    const sizes = sizesOf(values)
    const seed = numberOf(values, 'seed')
    const rest = rests(control)
    const model = { ...sizes, ...delaysOf(values.fit as Fit, ratesOf(values)) }
    const samples = await wars(model, numberOf(values, 'trials'), seed, (share) => rest(0.9 * share))
    const dice = new RandomStream(seed, 'choices')
    const versions = await simulateVersions(sizes, MOST_VERSIONS, GETS, dice, (share) => rest(0.9 + 0.1 * share))
    const exact = values.fit === 'exponential' ? exactWars(sizes, ratesOf(values)) : undefined
    const grids = gridsOf(samples)
    return {
      name: pbs.name,
      parameters: values,
      summary: { ...summaryOf(samples), ...(exact ? { exactFreshAt0: exact.fresh(0) } : {}) },
      series: [
        ...measured(grids, samples),
        { name: SERIES.withinVersions, label: LABELS.withinVersions, points: versions.map(numbered) },
      ],
      reference: [
        ...(exact ? derived(grids, exact) : []),
        {
          name: SERIES.withinVersionsFormula,
          label: LABELS.withinVersionsFormula,
          source: 'Bailis et al. 2012, section 3.1',
          points: versions.map((_, i) => numbered(withinVersions(sizes, i + 1), i)),
        },
      ],
    }
  },
}

function ratesOf(values: Values): Rates {
  return {
    W: numberOf(values, 'rateW'),
    A: numberOf(values, 'rateA'),
    R: numberOf(values, 'rateR'),
    S: numberOf(values, 'rateS'),
  }
}

function summaryOf({ freshAfter_ms, read_ms, write_ms }: WarsSamples) {
  return {
    freshAt0: freshAfter_ms.fractionAtMost(0),
    t99_ms: freshAfter_ms.percentile(0.99),
    t999_ms: freshAfter_ms.percentile(0.999),
    read50_ms: read_ms.percentile(0.5),
    read99_ms: read_ms.percentile(0.99),
    read999_ms: read_ms.percentile(0.999),
    write50_ms: write_ms.percentile(0.5),
    write99_ms: write_ms.percentile(0.99),
    write999_ms: write_ms.percentile(0.999),
  }
}

/** The x values of the curves. They cover only the range in which the curves visibly change. */
interface Grids {
  readonly t_ms: readonly number[]
  readonly latency_ms: readonly number[]
}

function gridsOf({ freshAfter_ms, read_ms, write_ms }: WarsSamples): Grids {
  const last = 1.25 * freshAfter_ms.percentile(0.999)
  return {
    t_ms: fromZero(last > 0 ? last : write_ms.percentile(0.999)),
    latency_ms: inProportion(
      Math.min(read_ms.percentile(0.001), write_ms.percentile(0.001)),
      Math.max(read_ms.percentile(0.9995), write_ms.percentile(0.9995)),
    ),
  }
}

const measured = ({ t_ms, latency_ms }: Grids, samples: WarsSamples): Series[] => [
  { name: SERIES.freshness, points: pointsOf(t_ms, (t) => samples.freshAfter_ms.fractionAtMost(t)) },
  { name: SERIES.readLatency, points: pointsOf(latency_ms, (x) => samples.read_ms.fractionAtMost(x)) },
  { name: SERIES.writeLatency, points: pointsOf(latency_ms, (x) => samples.write_ms.fractionAtMost(x)) },
]

function derived({ t_ms, latency_ms }: Grids, exact: ExactWars): Reference[] {
  const source = 'derived from the WARS model with exponential delays (Bailis et al. 2012, section 4)'
  return [
    { name: SERIES.exactFreshness, source, points: pointsOf(t_ms, exact.fresh) },
    { name: SERIES.exactReadLatency, source, points: pointsOf(latency_ms, exact.read) },
    { name: SERIES.exactWriteLatency, source, points: pointsOf(latency_ms, exact.write) },
  ]
}

/** Pairs a fraction with its number of versions, which starts at 1. */
const numbered = (share: number, i: number): [number, number] => [i + 1, share]
