import { RandomStream } from '../../engine/kernel/random.ts'
import { delaySampler } from '../../engine/network/latency.ts'
import { Sample } from '../sample.ts'
import { delaysOf } from './fits.ts'

export const SERVICES = ['exponential', 'SSD', 'YMMR'] as const
export type Service = (typeof SERVICES)[number]

/** The settings for requests that go to many shards. */
export interface FanOutModel {
  readonly shards: number
  readonly service: Service
  /** The rate of the exponential latency model, per millisecond. */
  readonly rate: number
  /** The quantile of the shard latency after which a hedged request is sent. 1 means never. */
  readonly hedge: number
}

/** The results of many simulated requests. The variants with and without hedging use the same first requests. */
export interface FanOutSamples {
  /** The latency of a single shard. */
  readonly shard_ms: Sample
  /** The latency of the slowest shard, without hedging. */
  readonly plain_ms: Sample
  /** The latency of the slowest shard, with hedging. */
  readonly hedged_ms: Sample
  readonly meanPlain_ms: number
  readonly meanHedged_ms: number
  /** The delay before a hedged request is sent, or 0 if hedging is off. */
  readonly hedgeAfter_ms: number
  /** The number of hedged requests divided by the number of first requests. */
  readonly extraLoad: number
}

/** The number of responses used to estimate the latency distribution of a single shard. */
const ANSWERS = 100_000
const TURN = 20_000

/**
 * Simulates `trials` requests. `yieldControl` is called regularly with the progress. If it throws, the simulation
 * stops.
 */
export async function fanOutTrials(
  model: FanOutModel,
  trials: number,
  seed: number,
  rest: (share: number) => Promise<void>,
): Promise<FanOutSamples> {
  const { shards, hedge } = model
  const answer = answerOf(model)
  const shard_ms = await sampleOf(ANSWERS, answer, new RandomStream(seed, 'workload'), rest)
  const hedgeAfter_ms = hedge < 1 ? shard_ms.percentile(hedge) : Number.POSITIVE_INFINITY
  const dice = new RandomStream(seed, 'latency')
  const plain = new Float64Array(trials)
  const hedged = new Float64Array(trials)
  let [sumPlain, sumHedged, seconds, sinceRest] = [0, 0, 0, 0]
  for (let trial = 0; trial < trials; trial++) {
    let slowest = 0
    let slowestHedged = 0
    for (let shard = 0; shard < shards; shard++) {
      const first = answer(dice)
      let earlier = first
      if (first > hedgeAfter_ms) {
        seconds++
        earlier = Math.min(first, hedgeAfter_ms + answer(dice))
      }
      slowest = Math.max(slowest, first)
      slowestHedged = Math.max(slowestHedged, earlier)
    }
    plain[trial] = slowest
    hedged[trial] = slowestHedged
    sumPlain += slowest
    sumHedged += slowestHedged
    sinceRest += shards
    if (sinceRest >= TURN) {
      sinceRest = 0
      await rest(trial / trials)
    }
  }
  return {
    shard_ms,
    plain_ms: await Sample.of(plain, () => rest(1)),
    hedged_ms: await Sample.of(hedged, () => rest(1)),
    meanPlain_ms: sumPlain / trials,
    meanHedged_ms: sumHedged / trials,
    hedgeAfter_ms: hedge < 1 ? hedgeAfter_ms : 0,
    extraLoad: seconds / (trials * shards),
  }
}

/** Returns a function that draws the latency of one shard. */
function answerOf({ service, rate }: FanOutModel): (dice: RandomStream) => number {
  if (service === 'exponential') return delaySampler({ kind: 'exponential', mean: 1 / rate })
  const { legs } = delaysOf(service, { W: rate, A: rate, R: rate, S: rate })
  const [request, reply] = [delaySampler(legs.R), delaySampler(legs.S)]
  return (dice) => request(dice) + reply(dice)
}

async function sampleOf(
  count: number,
  draw: (dice: RandomStream) => number,
  dice: RandomStream,
  rest: (share: number) => Promise<void>,
): Promise<Sample> {
  return Sample.of(
    Float64Array.from({ length: count }, () => draw(dice)),
    () => rest(0),
  )
}
