import { RandomStream } from '../../engine/kernel/random.ts'
import { defineExperiment } from '../defineExperiment.ts'
import type { ExperimentSeries, ReferenceSeries } from '../experiment.ts'
import { validateParameterAtMost } from '../parameterErrors.ts'
import { defineChoiceParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { computeExactFreshnessAndLatency, type ExactFreshnessAndLatencyCurves } from './exactWars.ts'
import { LATENCY_PRESET_NAMES, quorumDelayModelForPreset } from './latencyFits.ts'
import { BOUNDED_STALENESS_CHARTS, BOUNDED_STALENESS_SWEEPS } from './pbsCharts.ts'
import { PUBLISHED_STALENESS_METRICS, STALENESS_METRIC_DESCRIPTIONS } from './pbsMetrics.ts'
import { logarithmicallySpacedValues, quadraticallySpacedValues, tabulateFunction } from './samplePoints.ts'
import { createQuorumSeries, createTheoreticalQuorumSeries } from './seriesNames.ts'
import { exponentialRateParameter, quorumSizeParameters, validateAtMostOtherParameter } from './sizeParameters.ts'
import { probabilityOfReadWithinKVersions, simulateVersionStaleness } from './versionStaleness.ts'
import { type QuorumStalenessSamples, simulateQuorumStaleness } from './wars.ts'

/** Limits the running time to minutes: the number of replicas times the number of trials may not exceed this value. */
const MAX_WORK = 2e8
/** The number of simulated reads for the chart of how many reads return one of the last k versions. */
const VERSION_TRIALS = 50_000
/** The largest k in the chart of reads that return one of the last k versions. */
const MAX_VERSIONS = 10

const rateParameter = <Name extends string>(name: Name, meaning: string) =>
  exponentialRateParameter(
    name,
    `${meaning}: 1 divided by their mean delay in ms. Used only with the exponential distribution.`,
  )

const PARAMETERS = [
  ...quorumSizeParameters(50),
  defineChoiceParameter(
    'fit',
    'Distribution of message delays. SSD and DISK are based on measurements at the company LinkedIn, and YMMR at the company Yammer. WAN is DISK plus a 75 ms wide-area network delay.',
    'exponential',
    LATENCY_PRESET_NAMES,
  ),
  rateParameter('rateW', 'Speed of write requests'),
  rateParameter('rateA', 'Speed of write acknowledgments'),
  rateParameter('rateR', 'Speed of read requests'),
  rateParameter('rateS', 'Speed of read responses'),
  defineIntegerParameter('trials', 'Number of simulated writes, each followed by a read.', 100_000, 10_000_000),
  SEED_PARAMETER,
] as const

/**
 * Measures how likely a read is to be fresh t ms after a write, when the read and write quorums need not overlap. This
 * is called probabilistically bounded staleness (Bailis et al., VLDB 2012).
 */
export default defineExperiment({
  name: 'quorum/pbs',
  title: 'Probabilistically bounded staleness',
  summary:
    'How likely is a read to see a write that returned t ms earlier? The experiment also measures latency. It uses the WARS model, named after four message delays: write, acknowledgment, read and response.',
  parameters: PARAMETERS,
  figures: STALENESS_METRIC_DESCRIPTIONS,
  published: PUBLISHED_STALENESS_METRICS,
  charts: BOUNDED_STALENESS_CHARTS,
  sweeps: BOUNDED_STALENESS_SWEEPS,
  validate: (values) => [
    ...validateAtMostOtherParameter(values, ['w', 'r'], 'n'),
    ...validateParameterAtMost('trials', values.trials, MAX_WORK / values.n, `with ${values.n} replicas`),
  ],
  async run(values, yieldControl) {
    const { n, w, r, seed } = values
    const sizes = { n, w, r }
    const rates = { W: values.rateW, A: values.rateA, R: values.rateR, S: values.rateS }
    const model = { ...sizes, ...quorumDelayModelForPreset(values.fit, rates) }
    const samples = await simulateQuorumStaleness(model, values.trials, seed, (share) => yieldControl(0.9 * share))
    const random = new RandomStream(seed, 'choices')
    const versions = await simulateVersionStaleness(sizes, MAX_VERSIONS, VERSION_TRIALS, random, (share) =>
      yieldControl(0.9 + 0.1 * share),
    )
    const exact = values.fit === 'exponential' ? computeExactFreshnessAndLatency(sizes, rates) : undefined
    const grids = gridsOf(samples)
    return {
      summary: { ...summaryOf(samples), ...(exact && { exactFreshAt0: exact.fresh(0) }) },
      series: [...measuredSeries(grids, samples), createQuorumSeries('withinVersions', versions.map(toVersionPoint))],
      reference: [
        ...(exact ? exactReferences(grids, exact) : []),
        createTheoreticalQuorumSeries(
          'withinVersionsFormula',
          'Bailis et al. 2012, section 3.1',
          versions.map((_, i) => toVersionPoint(probabilityOfReadWithinKVersions(sizes, i + 1), i)),
        ),
      ],
    }
  },
})

function summaryOf({ freshAfter_ms, read_ms, write_ms }: QuorumStalenessSamples) {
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

function gridsOf({ freshAfter_ms, read_ms, write_ms }: QuorumStalenessSamples): Grids {
  const last = 1.25 * freshAfter_ms.percentile(0.999)
  return {
    t_ms: quadraticallySpacedValues(last > 0 ? last : write_ms.percentile(0.999)),
    latency_ms: logarithmicallySpacedValues(
      Math.min(read_ms.percentile(0.001), write_ms.percentile(0.001)),
      Math.max(read_ms.percentile(0.9995), write_ms.percentile(0.9995)),
    ),
  }
}

const measuredSeries = ({ t_ms, latency_ms }: Grids, samples: QuorumStalenessSamples): ExperimentSeries[] => [
  createQuorumSeries('freshness', samples.freshAfter_ms.curveAt(t_ms)),
  createQuorumSeries('readLatency', samples.read_ms.curveAt(latency_ms)),
  createQuorumSeries('writeLatency', samples.write_ms.curveAt(latency_ms)),
]

function exactReferences({ t_ms, latency_ms }: Grids, exact: ExactFreshnessAndLatencyCurves): ReferenceSeries[] {
  const source = 'derived from the WARS model with exponential delays (Bailis et al. 2012, section 4)'
  return [
    createTheoreticalQuorumSeries('exactFreshness', source, tabulateFunction(t_ms, exact.fresh)),
    createTheoreticalQuorumSeries('exactReadLatency', source, tabulateFunction(latency_ms, exact.read)),
    createTheoreticalQuorumSeries('exactWriteLatency', source, tabulateFunction(latency_ms, exact.write)),
  ]
}

/** Returns the chart point for the fraction of reads that return one of the last i + 1 versions. */
const toVersionPoint = (share: number, i: number): [number, number] => [i + 1, share]
