import { RandomStream } from '../../engine/kernel/random.ts'
import {
  createYieldControl,
  type Experiment,
  type ExperimentParameter,
  type ExperimentSeries,
  getNumberParameter,
  type ParameterValues,
  type ReferenceSeries,
} from '../experiment.ts'
import { aboveLimitError } from '../parameterErrors.ts'
import { integerParameter, SEED_PARAMETER } from '../parameters.ts'
import { computeExactWars, type ExactWarsDistributions } from './exactWars.ts'
import { LATENCY_FITS, type LatencyFit, type WarsLegRates, warsDelaysForFit } from './latencyFits.ts'
import { PBS_CHARTS, PBS_SWEEPS } from './pbsCharts.ts'
import { PBS_METRIC_DESCRIPTIONS, PBS_PUBLISHED_METRICS } from './pbsMetrics.ts'
import { logarithmicallySpaced, quadraticallySpaced, tabulateFunction } from './samplePoints.ts'
import { QUORUM_SERIES, QUORUM_SERIES_LABELS } from './seriesNames.ts'
import { quorumSizeParameters, readQuorumSizeParameters, validateParameterLimit } from './sizeParameters.ts'
import { probabilityWithinVersions, simulateVersionStaleness } from './versionStaleness.ts'
import { simulateWars, type WarsSamples } from './wars.ts'

/** The limit for the number of replicas times the number of trials. This much work takes minutes. */
const MAX_WORK = 2e8
/** The number of gets in the k-staleness simulation, and the largest k. */
const VERSION_TRIALS = 50_000
const MAX_VERSIONS = 10

const rateParameter = (name: string, meaning: string): ExperimentParameter => ({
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
export const boundedStalenessExperiment: Experiment = {
  name: 'quorum/pbs',
  title: 'Probabilistically bounded staleness',
  summary:
    'How likely is a read to see a write that returned t ms earlier? The experiment also measures latency. It uses the WARS model, named after four message delays: write, acknowledgment, read and response.',
  parameters: [
    ...quorumSizeParameters(50),
    {
      kind: 'choice',
      name: 'fit',
      meaning:
        'Distribution of message delays. SSD and DISK are based on measurements at the company LinkedIn, and YMMR at the company Yammer. WAN is DISK plus a 75 ms wide-area network delay.',
      default: 'exponential',
      options: LATENCY_FITS,
    },
    rateParameter('rateW', 'Speed of write requests'),
    rateParameter('rateA', 'Speed of write acknowledgments'),
    rateParameter('rateR', 'Speed of read requests'),
    rateParameter('rateS', 'Speed of read responses'),
    integerParameter('trials', 'Number of simulated writes, each followed by a read.', 100_000, 10_000_000),
    SEED_PARAMETER,
  ],
  figures: PBS_METRIC_DESCRIPTIONS,
  published: PBS_PUBLISHED_METRICS,
  charts: PBS_CHARTS,
  sweeps: PBS_SWEEPS,
  validate(values) {
    const [n, trials] = [getNumberParameter(values, 'n'), getNumberParameter(values, 'trials')]
    const maxTrials = Math.floor(MAX_WORK / n)
    const tooMany = trials > maxTrials ? [aboveLimitError('trials', `${maxTrials} with ${n} replicas`, trials)] : []
    return [...validateParameterLimit(values, ['w', 'r'], 'n'), ...tooMany]
  },
  async run(values, control) {
    const sizes = readQuorumSizeParameters(values)
    const seed = getNumberParameter(values, 'seed')
    const yieldControl = createYieldControl(control)
    const model = { ...sizes, ...warsDelaysForFit(values.fit as LatencyFit, ratesOf(values)) }
    const samples = await simulateWars(model, getNumberParameter(values, 'trials'), seed, (share) =>
      yieldControl(0.9 * share),
    )
    const random = new RandomStream(seed, 'choices')
    const versions = await simulateVersionStaleness(sizes, MAX_VERSIONS, VERSION_TRIALS, random, (share) =>
      yieldControl(0.9 + 0.1 * share),
    )
    const exact = values.fit === 'exponential' ? computeExactWars(sizes, ratesOf(values)) : undefined
    const grids = gridsOf(samples)
    return {
      name: boundedStalenessExperiment.name,
      parameters: values,
      summary: { ...summaryOf(samples), ...(exact ? { exactFreshAt0: exact.fresh(0) } : {}) },
      series: [
        ...measuredSeries(grids, samples),
        {
          name: QUORUM_SERIES.withinVersions,
          label: QUORUM_SERIES_LABELS.withinVersions,
          points: versions.map(toVersionPoint),
        },
      ],
      reference: [
        ...(exact ? exactReferences(grids, exact) : []),
        {
          name: QUORUM_SERIES.withinVersionsFormula,
          label: QUORUM_SERIES_LABELS.withinVersionsFormula,
          source: 'Bailis et al. 2012, section 3.1',
          points: versions.map((_, i) => toVersionPoint(probabilityWithinVersions(sizes, i + 1), i)),
        },
      ],
    }
  },
}

function ratesOf(values: ParameterValues): WarsLegRates {
  return {
    W: getNumberParameter(values, 'rateW'),
    A: getNumberParameter(values, 'rateA'),
    R: getNumberParameter(values, 'rateR'),
    S: getNumberParameter(values, 'rateS'),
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
    t_ms: quadraticallySpaced(last > 0 ? last : write_ms.percentile(0.999)),
    latency_ms: logarithmicallySpaced(
      Math.min(read_ms.percentile(0.001), write_ms.percentile(0.001)),
      Math.max(read_ms.percentile(0.9995), write_ms.percentile(0.9995)),
    ),
  }
}

const measuredSeries = ({ t_ms, latency_ms }: Grids, samples: WarsSamples): ExperimentSeries[] => [
  { name: QUORUM_SERIES.freshness, points: tabulateFunction(t_ms, (t) => samples.freshAfter_ms.fractionAtMost(t)) },
  { name: QUORUM_SERIES.readLatency, points: tabulateFunction(latency_ms, (x) => samples.read_ms.fractionAtMost(x)) },
  { name: QUORUM_SERIES.writeLatency, points: tabulateFunction(latency_ms, (x) => samples.write_ms.fractionAtMost(x)) },
]

function exactReferences({ t_ms, latency_ms }: Grids, exact: ExactWarsDistributions): ReferenceSeries[] {
  const source = 'derived from the WARS model with exponential delays (Bailis et al. 2012, section 4)'
  return [
    { name: QUORUM_SERIES.exactFreshness, source, points: tabulateFunction(t_ms, exact.fresh) },
    { name: QUORUM_SERIES.exactReadLatency, source, points: tabulateFunction(latency_ms, exact.read) },
    { name: QUORUM_SERIES.exactWriteLatency, source, points: tabulateFunction(latency_ms, exact.write) },
  ]
}

/** Pairs a fraction with its number of versions, which starts at 1. */
const toVersionPoint = (share: number, i: number): [number, number] => [i + 1, share]
