import { RandomStream } from '../../engine/kernel/random.ts'
import { createUnroundedDelaySampler } from '../../engine/network/latency.ts'
import { EmpiricalDistribution } from '../EmpiricalDistribution.ts'
import type { YieldToEventLoop } from '../experiment.ts'
import type { QuorumDelayModel } from './latencyFits.ts'

/** The number of replicas, and the sizes of the write quorum and the read quorum. */
export interface ReplicaCountAndQuorumSizes {
  readonly n: number
  readonly w: number
  readonly r: number
}

/** The settings for simulating stale reads: the number of replicas, the quorum sizes and the message delays. */
export type StalenessSimulationSettings = ReplicaCountAndQuorumSizes & QuorumDelayModel

/** The results of simulating many puts, each followed by a get. */
export interface QuorumStalenessSamples {
  /** The earliest time after the put returns at which a get can start and be fresh, in milliseconds. */
  readonly freshAfter_ms: EmpiricalDistribution
  /** The latency of the gets, in milliseconds. */
  readonly read_ms: EmpiricalDistribution
  /** The latency of the puts, in milliseconds. */
  readonly write_ms: EmpiricalDistribution
}

/** The number of trials to run before yielding to the event loop. They take a few milliseconds. */
const TRIALS_PER_YIELD = 4096
/** The fraction of the progress bar that the trials fill. Building the distributions of the results fills the rest. */
const SIMULATION_SHARE = 0.8

/**
 * Runs a Monte Carlo simulation of the WARS model (Bailis et al. 2012, section 4). `yieldControl` is called regularly
 * with the progress. If it throws, the simulation stops.
 */
export async function simulateQuorumStaleness(
  model: StalenessSimulationSettings,
  trials: number,
  seed: number,
  yieldControl: YieldToEventLoop,
): Promise<QuorumStalenessSamples> {
  const drawn = {
    freshAfter_ms: new Float64Array(trials),
    read_ms: new Float64Array(trials),
    write_ms: new Float64Array(trials),
  }
  const draw = createTrialRunner(model, new RandomStream(seed, 'latency'), drawn)
  for (let from = 0; from < trials; from += TRIALS_PER_YIELD) {
    const end = Math.min(trials, from + TRIALS_PER_YIELD)
    draw(from, end)
    await yieldControl((SIMULATION_SHARE * end) / trials)
  }
  const toDistribution = (values: Float64Array, before: number) =>
    EmpiricalDistribution.of(values, (share) =>
      yieldControl(SIMULATION_SHARE + ((1 - SIMULATION_SHARE) * (before + share)) / 3),
    )
  return {
    freshAfter_ms: await toDistribution(drawn.freshAfter_ms, 0),
    read_ms: await toDistribution(drawn.read_ms, 1),
    write_ms: await toDistribution(drawn.write_ms, 2),
  }
}

type TrialArrays = Readonly<Record<keyof QuorumStalenessSamples, Float64Array>>

/**
 * Returns a function that runs the trials from `from` up to `end` and stores their results in the arrays. One trial is
 * a put followed by a get.
 *
 * The put starts at time 0, and its write reaches replica i at time W[i]. The put returns at time `put`, after w
 * acknowledgments. The get starts t ms later, and its read needs R[i] ms to reach replica i. Replica i therefore
 * returns the new value if t ≥ W[i] − R[i] − put.
 *
 * The get is fresh if this holds for one of the first r replicas to respond. Each trial stores the smallest such t, or
 * 0 if that t is negative, so there is no need to simulate each t separately.
 */
function createTrialRunner(
  { n, w, r, legs, remote_ms }: StalenessSimulationSettings,
  random: RandomStream,
  into: TrialArrays,
) {
  const writeSamplers = [legs.W, legs.A].map(createUnroundedDelaySampler)
  const readSamplers = [legs.R, legs.S].map(createUnroundedDelaySampler)
  /** For each replica: the delay of the request, followed by the delay of the reply. */
  const delays = new Float64Array(2 * n)
  const { freshAfter_ms, read_ms, write_ms } = into
  /**
   * For each replica: the delay of the write minus the delay of the read. Until the read delay is drawn, it holds only
   * the write delay.
   */
  const gap = new Float64Array(n)
  const answered = new Float64Array(n)
  const acks = new Float64Array(w)
  const answers = new Float64Array(r)

  return (from: number, end: number): void => {
    for (let trial = from; trial < end; trial++) {
      drawRoundTrips(writeSamplers, random, delays)
      for (let i = 0; i < n; i++) {
        // The writer is at the same site as replica 0, so only the other replicas have the extra delay between sites.
        const extraDelay = i === 0 ? 0 : remote_ms
        const written = (delays[2 * i] as number) + extraDelay
        gap[i] = written
        keepSmallest(acks, i, written + (delays[2 * i + 1] as number) + extraDelay)
      }
      const site = remote_ms > 0 ? random.below(n) : 0
      drawRoundTrips(readSamplers, random, delays)
      for (let i = 0; i < n; i++) {
        const extraDelay = i === site ? 0 : remote_ms
        const asked = (delays[2 * i] as number) + extraDelay
        gap[i] = (gap[i] as number) - asked
        const answer = asked + (delays[2 * i + 1] as number) + extraDelay
        answered[i] = answer
        keepSmallest(answers, i, answer)
      }
      const put = acks[w - 1] as number
      const get = answers[r - 1] as number
      let least = Number.POSITIVE_INFINITY
      for (let i = 0; i < n; i++) {
        if ((answered[i] as number) <= get && (gap[i] as number) < least) least = gap[i] as number
      }
      freshAfter_ms[trial] = Math.max(0, least - put)
      read_ms[trial] = get
      write_ms[trial] = put
    }
  }
}

type DelaySampler = ReturnType<typeof createUnroundedDelaySampler>

/**
 * Fills `delays` with a request's delay at each even index and its reply's delay at the next index. The loop is small
 * and has only one call site, so that the JavaScript engine can inline the sampler and the random number generator.
 */
function drawRoundTrips(samplers: readonly DelaySampler[], random: RandomStream, delays: Float64Array): void {
  for (let i = 0; i < delays.length; i++) delays[i] = (samplers[i % 2] as DelaySampler)(random)
}

/**
 * Inserts a value into `least`, a sorted array of the smallest values seen so far. `count` is the number of values seen
 * before this one. If the array is full, the largest value is dropped.
 */
function keepSmallest(least: Float64Array, count: number, value: number): void {
  let at = Math.min(count, least.length - 1)
  if (at < count && value >= (least[at] as number)) return
  while (at > 0 && (least[at - 1] as number) > value) {
    least[at] = least[at - 1] as number
    at--
  }
  least[at] = value
}
