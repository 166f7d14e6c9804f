import { binomialCoefficient, quorumMissProbability } from '../../protocols/quorum/combinatorics.ts'
import { type IntegrationScaleRange, integrateToInfinity } from '../integrate.ts'
import type { QuorumMessageDelayRates } from './latencyFits.ts'
import { exponentialRoundTripDistribution, probabilityOfAtLeastKSuccesses } from './probability.ts'
import type { QuorumSystemSizes } from './wars.ts'

/** The distributions of the WARS model, computed without simulation. */
export interface ExactStalenessDistributions {
  /** Returns the probability that a get is fresh if it starts t milliseconds after the put returned. */
  fresh(t_ms: number): number
  /** Returns the fraction of gets that take at most x milliseconds. */
  read(x_ms: number): number
  /** Returns the fraction of puts that take at most x milliseconds. */
  write(x_ms: number): number
}

/**
 * Solves the WARS model for exponential delays. This is our own derivation from the model in Bailis et al. 2012,
 * section 4.
 *
 * A get is stale if all its R responses come from replicas that had not acknowledged when the put returned, and that
 * the read reaches before the write. By symmetry, the first condition has probability C(N − W, R) / C(N, R) for any
 * delays. The write delay is memoryless, so the second condition is a product of exp(−R rateW t), an integral over the
 * time of the W-th acknowledgment, and an integral over the time of the R-th response. Staleness therefore decays
 * exponentially with t. Both integrals are computed numerically, to within 1e-9.
 */
export function computeExactStaleness(
  { n, w, r }: QuorumSystemSizes,
  rates: QuorumMessageDelayRates,
): ExactStalenessDistributions {
  const scales = scalesOf(rates)
  const [write, read] = [
    exponentialRoundTripDistribution(rates.W, rates.A),
    exponentialRoundTripDistribution(rates.R, rates.S),
  ]
  const missChance = quorumMissProbability(n, w, r)
  const staleAt0 =
    missChance === 0 ? 0 : missChance * afterTheAcks({ n, w, r }, rates, scales) * beforeTheWrite(n, r, rates, scales)
  return {
    fresh: (t_ms) => 1 - staleAt0 * Math.exp(-r * rates.W * t_ms),
    read: (x_ms) => probabilityOfAtLeastKSuccesses(r, n, 1 - read.longerThan(x_ms)),
    write: (x_ms) => probabilityOfAtLeastKSuccesses(w, n, 1 - write.longerThan(x_ms)),
  }
}

/**
 * Returns the probability that the write is still in flight to R given replicas at the W-th acknowledgment, given that
 * they have not acknowledged. For each replica, this is exp(−rateW put) / P(round trip > put).
 */
function afterTheAcks(
  { n, w, r }: QuorumSystemSizes,
  rates: QuorumMessageDelayRates,
  scales: IntegrationScaleRange,
): number {
  const { longerThan, density } = exponentialRoundTripDistribution(rates.W, rates.A)
  const chance = (put: number) => {
    const later = longerThan(put)
    return density(put) * (1 - later) ** (w - 1) * later ** (n - w - r) * Math.exp(-rates.W * r * put)
  }
  return w * binomialCoefficient(n, w) * integrateToInfinity(chance, scales)
}

/**
 * Returns the probability that the read reaches the first R responders before the write does, given that all R writes
 * are in flight when the get starts. The read wins at one replica with probability rateR / (rateR + rateW), and its
 * delay is then exponential with rate rateR + rateW.
 */
function beforeTheWrite(n: number, r: number, rates: QuorumMessageDelayRates, scales: IntegrationScaleRange): number {
  const all = exponentialRoundTripDistribution(rates.R, rates.S)
  const overtaking = exponentialRoundTripDistribution(rates.R + rates.W, rates.S)
  const share = rates.R / (rates.R + rates.W)
  const chance = (get: number) =>
    overtaking.density(get) * (1 - overtaking.longerThan(get)) ** (r - 1) * all.longerThan(get) ** (n - r)
  return share ** r * r * binomialCoefficient(n, r) * integrateToInfinity(chance, scales)
}

function scalesOf(rates: QuorumMessageDelayRates): IntegrationScaleRange {
  const all = Object.values(rates)
  return { shortest: 1 / (2 * Math.max(...all)), longest: 1 / Math.min(...all) }
}
