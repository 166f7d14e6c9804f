import { defineExperiment } from '../defineExperiment.ts'
import type { ReferenceSeries } from '../experiment.ts'
import { validateParameterAtMost } from '../parameterErrors.ts'
import { defineChoiceParameter, defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { FAN_OUT_CHARTS, FAN_OUT_SWEEPS } from './fanOutCharts.ts'
import { type FanOutLatencyResults, SHARD_LATENCY_MODELS, simulateFanOut } from './fanOutTrials.ts'
import { logarithmicallySpacedValues, tabulateFunction } from './samplePoints.ts'
import { createQuorumSeries, createTheoreticalQuorumSeries } from './seriesNames.ts'
import { exponentialRateParameter } from './sizeParameters.ts'

/** Limits the running time: the number of shards times the number of trials may not exceed this value. */
const MAX_WORK = 1e8

/** Shows that a request to many shards must wait for the slowest shard, and that hedged requests reduce this wait. */
export default defineExperiment({
  name: 'quorum/fan-out',
  title: 'Fan-out and tail latency',
  summary:
    'A request goes to k shards and must wait for the slowest one. Hedging (sending a second request when a shard is slow) lowers the latency but adds load.',
  parameters: [
    defineIntegerParameter('shards', 'Number of shards that each request queries in parallel.', 100, 1000),
    defineChoiceParameter(
      'fit',
      'Latency distribution of one shard: exponential, or based on read latencies measured in a production system.',
      'exponential',
      SHARD_LATENCY_MODELS,
    ),
    exponentialRateParameter(
      'rate',
      'Speed of one shard: 1 divided by its mean latency in ms. Used only with the exponential distribution.',
    ),
    defineDecimalParameter(
      'hedge',
      'How long to wait before sending a second (hedged) request to a slow shard. For example, 0.95 waits for the shard’s 95th percentile latency. The value 1 turns hedging off.',
      0.95,
      1,
      0.01,
    ),
    defineIntegerParameter('trials', 'Number of simulated requests.', 20_000, 1_000_000),
    SEED_PARAMETER,
  ],
  figures: {
    mean_ms: 'Mean latency with hedging.',
    p50_ms: 'Median latency with hedging.',
    p99_ms: '99th percentile latency with hedging.',
    plainMean_ms: 'Mean latency without hedging.',
    plain50_ms: 'Median latency without hedging.',
    plain99_ms: '99th percentile latency without hedging.',
    shard99_ms: '99th percentile latency of a single shard.',
    plainSlow:
      'Fraction of requests that take longer than the 99th percentile latency of a single shard, when hedging is off.',
    hedgeAfter_ms: 'Delay before a hedged request is sent.',
    extraLoad:
      'Extra load from hedging: the number of hedged requests divided by the number of original requests to shards.',
    theory_ms: 'Mean latency with hedging, calculated exactly for k shards with exponential delays.',
  },
  charts: FAN_OUT_CHARTS,
  sweeps: FAN_OUT_SWEEPS,
  validate: ({ shards, trials }) =>
    validateParameterAtMost('trials', trials, MAX_WORK / shards, `with ${shards} shards`),
  async run(values, yieldControl) {
    const { shards, rate, hedge } = values
    const model = { shards, service: values.fit, rate, hedge }
    const samples = await simulateFanOut(model, values.trials, values.seed, yieldControl)
    const xs = logarithmicallySpacedValues(samples.shard_ms.percentile(0.01), samples.plain_ms.percentile(0.9995))
    const exponential = values.fit === 'exponential'
    return {
      summary: {
        ...summaryOf(samples),
        ...(exponential && { theory_ms: meanSlowestShardLatency(shards, rate, hedge) }),
      },
      series: [
        createQuorumSeries('oneShard', samples.shard_ms.curveAt(xs)),
        createQuorumSeries('slowestShard', samples.plain_ms.curveAt(xs)),
        createQuorumSeries('slowestHedged', samples.hedged_ms.curveAt(xs)),
      ],
      reference: exponential ? [exactSlowest(xs, shards, rate)] : [],
    }
  },
})

function summaryOf({ shard_ms, plain_ms, hedged_ms, ...rest }: FanOutLatencyResults) {
  const slowShard_ms = shard_ms.percentile(0.99)
  return {
    mean_ms: rest.meanHedged_ms,
    p50_ms: hedged_ms.percentile(0.5),
    p99_ms: hedged_ms.percentile(0.99),
    plainMean_ms: rest.meanPlain_ms,
    plain50_ms: plain_ms.percentile(0.5),
    plain99_ms: plain_ms.percentile(0.99),
    shard99_ms: slowShard_ms,
    /** The fraction of requests that are slower than the 99th percentile of a single shard. */
    plainSlow: 1 - plain_ms.fractionAtMost(slowShard_ms),
    hedgeAfter_ms: rest.hedgeAfter_ms,
    extraLoad: rest.extraLoad,
  }
}

/**
 * Returns the exact mean latency of the slowest shard, for exponentially distributed latencies. `hedge` is the quantile
 * after which a second request is sent to a shard, such as 0.95. From then on, two requests race, so the shard responds
 * at twice the rate. A `hedge` of 1 means no hedging.
 */
export function meanSlowestShardLatency(shards: number, rate: number, hedge: number): number {
  let sum = 0
  for (let j = 1; j <= shards; j++) sum += (1 + hedge ** j) / (2 * rate * j)
  return sum
}

const exactSlowest = (xs: readonly number[], shards: number, rate: number): ReferenceSeries =>
  createTheoreticalQuorumSeries(
    'exactSlowestShard',
    '(1 − exp(−rate x))^k',
    tabulateFunction(xs, (x) => (-Math.expm1(-rate * x)) ** shards),
  )
