import { binomialCoefficient, probabilityOfDisjointQuorums } from '../../protocols/quorum/combinatorics.ts'
import { type IntegrandLengthScales, integrateToInfinity } from '../integrate.ts'
import type { ExponentialDelayRates } from './latencyFits.ts'
import { exponentialRoundTripDistribution, probabilityOfAtLeastKSuccesses } from './probability.ts'
import type { ReplicaCountAndQuorumSizes } from './wars.ts'

/**
 * The probability of a fresh read, and the read and write latencies, of a quorum system. They are computed from
 * formulas instead of by simulation.
 */
export interface ExactFreshnessAndLatencyCurves {
  /** Returns the probability that a get is fresh if it starts t milliseconds after the put returned. */
  fresh(t_ms: number): number
  /** Returns the fraction of gets that take at most x milliseconds. */
  read(x_ms: number): number
  /** Returns the fraction of puts that take at most x milliseconds. */
  write(x_ms: number): number
}

/**
 * Computes staleness and latency from formulas, for exponentially distributed message delays. The formulas are our own
 * derivation from the WARS model (Bailis et al. 2012, section 4). WARS stands for the four delays: write,
 * acknowledgment, read and response.
 *
 * A get that starts t ms after the put returned is stale if all four conditions below hold. Each line ends with the
 * probability of its condition, and the four probabilities are multiplied.
 * 1. None of the r replicas that answer the get was among the first w to acknowledge the put: `missChance`.
 * 2. The write is still in flight to these r replicas when the put returns: `afterTheAcks`.
 * 3. The write is still in flight to them t ms later: exp(−r × rates.W × t), where rates.W is the write delay's rate.
 * 4. The read then reaches each of them before the write does: `beforeTheWrite`.
 *
 * The probabilities of conditions 2 and 4 are integrated numerically, to within 1e-9.
 */
export function computeExactFreshnessAndLatency(
  { n, w, r }: ReplicaCountAndQuorumSizes,
  rates: ExponentialDelayRates,
): ExactFreshnessAndLatencyCurves {
  const scales = scalesOf(rates)
  const [write, read] = [
    exponentialRoundTripDistribution(rates.W, rates.A),
    exponentialRoundTripDistribution(rates.R, rates.S),
  ]
  const missChance = probabilityOfDisjointQuorums(n, w, r)
  const staleAt0 =
    missChance === 0 ? 0 : missChance * afterTheAcks({ n, w, r }, rates, scales) * beforeTheWrite(n, r, rates, scales)
  return {
    fresh: (t_ms) => 1 - staleAt0 * Math.exp(-r * rates.W * t_ms),
    read: (x_ms) => probabilityOfAtLeastKSuccesses(r, n, 1 - read.longerThan(x_ms)),
    write: (x_ms) => probabilityOfAtLeastKSuccesses(w, n, 1 - write.longerThan(x_ms)),
  }
}

/**
 * Returns the probability that the write is still in flight to r given replicas when the put returns, assuming that
 * none of them was among the first w to acknowledge. The integral runs over `put`, the time at which the put returns.
 */
function afterTheAcks(
  { n, w, r }: ReplicaCountAndQuorumSizes,
  rates: ExponentialDelayRates,
  scales: IntegrandLengthScales,
): number {
  const { longerThan, density } = exponentialRoundTripDistribution(rates.W, rates.A)
  const chance = (put: number) => {
    const later = longerThan(put)
    return density(put) * (1 - later) ** (w - 1) * later ** (n - w - r) * Math.exp(-rates.W * r * put)
  }
  return w * binomialCoefficient(n, w) * integrateToInfinity(chance, scales)
}

/**
 * Returns the probability that the read reaches each of the first r replicas to respond before the write does. It
 * assumes that the write is still in flight to these replicas when the get starts.
 *
 * At a single replica, the read arrives before the write with probability `share`. If it does, its delay is
 * exponentially distributed, and the rate is the sum of the read's rate and the write's rate.
 */
function beforeTheWrite(n: number, r: number, rates: ExponentialDelayRates, scales: IntegrandLengthScales): number {
  const all = exponentialRoundTripDistribution(rates.R, rates.S)
  const overtaking = exponentialRoundTripDistribution(rates.R + rates.W, rates.S)
  const share = rates.R / (rates.R + rates.W)
  const chance = (get: number) =>
    overtaking.density(get) * (1 - overtaking.longerThan(get)) ** (r - 1) * all.longerThan(get) ** (n - r)
  return share ** r * r * binomialCoefficient(n, r) * integrateToInfinity(chance, scales)
}

function scalesOf(rates: ExponentialDelayRates): IntegrandLengthScales {
  const all = Object.values(rates)
  return { shortest: 1 / (2 * Math.max(...all)), longest: 1 / Math.min(...all) }
}
