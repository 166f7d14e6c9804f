import { RandomStream } from '../../engine/kernel/random.ts'
import { createUnroundedDelaySampler } from '../../engine/network/latency.ts'
import { EmpiricalDistribution } from '../EmpiricalDistribution.ts'
import type { YieldToEventLoop } from '../experiment.ts'
import { quorumDelayModelForPreset } from './latencyFits.ts'

export const SHARD_LATENCY_MODELS = ['exponential', 'SSD', 'YMMR'] as const
type ShardLatencyModel = (typeof SHARD_LATENCY_MODELS)[number]

/** The settings for simulating requests that each query many shards in parallel and wait for the slowest. */
export interface FanOutSimulationSettings {
  readonly shards: number
  readonly service: ShardLatencyModel
  /** The rate of the exponential latency model, per millisecond. */
  readonly rate: number
  /**
   * When to send a second (hedged) request to a slow shard. 0.95 means after the 95th percentile of the shard's
   * latency, and 1 means never.
   */
  readonly hedge: number
}

/**
 * The results of many simulated requests, with and without hedging. Both variants use the same random latencies for the
 * original requests, so any difference is caused by hedging.
 */
export interface FanOutLatencyResults {
  /** The latency of a single shard. */
  readonly shard_ms: EmpiricalDistribution
  /** The latency of the slowest shard, without hedging. */
  readonly plain_ms: EmpiricalDistribution
  /** The latency of the slowest shard, with hedging. */
  readonly hedged_ms: EmpiricalDistribution
  readonly meanPlain_ms: number
  readonly meanHedged_ms: number
  /** The delay before a hedged request is sent, or 0 if hedging is off. */
  readonly hedgeAfter_ms: number
  /** The number of hedged requests divided by the number of first requests. */
  readonly extraLoad: number
}

/** The number of responses used to estimate the latency distribution of a single shard. */
const SHARD_SAMPLE_SIZE = 100_000
const RESPONSES_PER_YIELD = 20_000

/**
 * Simulates `trials` requests. `yieldControl` is called regularly with the progress. If it throws, the simulation
 * stops.
 */
export async function simulateFanOut(
  model: FanOutSimulationSettings,
  trials: number,
  seed: number,
  yieldControl: YieldToEventLoop,
): Promise<FanOutLatencyResults> {
  const { shards, hedge } = model
  const drawLatency = shardLatencySampler(model)
  const workload = new RandomStream(seed, 'workload')
  const sample = Float64Array.from({ length: SHARD_SAMPLE_SIZE }, () => drawLatency(workload))
  const shard_ms = await EmpiricalDistribution.of(sample, () => yieldControl(0))
  const hedgeAfter_ms = hedge < 1 ? shard_ms.percentile(hedge) : Number.POSITIVE_INFINITY
  const random = new RandomStream(seed, 'latency')
  const plain = new Float64Array(trials)
  const hedged = new Float64Array(trials)
  let [sumPlain, sumHedged, hedgedCount, sinceYield] = [0, 0, 0, 0]
  for (let trial = 0; trial < trials; trial++) {
    let slowest = 0
    let slowestHedged = 0
    for (let shard = 0; shard < shards; shard++) {
      const first = drawLatency(random)
      let earlier = first
      if (first > hedgeAfter_ms) {
        hedgedCount++
        earlier = Math.min(first, hedgeAfter_ms + drawLatency(random))
      }
      slowest = Math.max(slowest, first)
      slowestHedged = Math.max(slowestHedged, earlier)
    }
    plain[trial] = slowest
    hedged[trial] = slowestHedged
    sumPlain += slowest
    sumHedged += slowestHedged
    sinceYield += shards
    if (sinceYield >= RESPONSES_PER_YIELD) {
      sinceYield = 0
      await yieldControl(trial / trials)
    }
  }
  return {
    shard_ms,
    plain_ms: await EmpiricalDistribution.of(plain, () => yieldControl(1)),
    hedged_ms: await EmpiricalDistribution.of(hedged, () => yieldControl(1)),
    meanPlain_ms: sumPlain / trials,
    meanHedged_ms: sumHedged / trials,
    hedgeAfter_ms: hedge < 1 ? hedgeAfter_ms : 0,
    extraLoad: hedgedCount / (trials * shards),
  }
}

/** Returns a function that draws the latency of one shard. */
function shardLatencySampler({ service, rate }: FanOutSimulationSettings): (random: RandomStream) => number {
  if (service === 'exponential') return createUnroundedDelaySampler({ kind: 'exponential', mean: 1 / rate })
  const { legs } = quorumDelayModelForPreset(service, { W: rate, A: rate, R: rate, S: rate })
  const [request, reply] = [createUnroundedDelaySampler(legs.R), createUnroundedDelaySampler(legs.S)]
  return (random) => request(random) + reply(random)
}
