import type { LatencyDistribution } from '../../engine/network/latency.ts'

/** The one-way delays in milliseconds: W for a write, A for its acknowledgment, R for a read and S for its response. */
export type QuorumMessageLatencies = Readonly<Record<'W' | 'A' | 'R' | 'S', LatencyDistribution>>

/** The rates of the four delays if they are exponential, per millisecond. */
export type ExponentialDelayRates = Readonly<Record<keyof QuorumMessageLatencies, number>>

const exponential = (rate: number) => ({ kind: 'exponential', mean: 1 / rate }) as const

/**
 * Returns a latency distribution of the form that Bailis et al. 2012 fit to their measurements. A fraction `body` of
 * the delays follows a Pareto distribution (`xm`, `alpha`). The other delays follow an exponential distribution
 * (`rate`).
 */
const fitted = (body: number, xm: number, alpha: number, rate: number): LatencyDistribution => ({
  kind: 'mixture',
  parts: [
    { weight: body, kind: 'pareto', xm, alpha },
    { weight: 1 - body, ...exponential(rate) },
  ],
})

const SSD_LEG = fitted(0.9122, 0.235, 10, 1.66)
const DISK_WRITE = fitted(0.38, 1.05, 1.51, 0.183)
const YMMR_READ = fitted(0.982, 1.5, 3.8, 0.0217)

const SSD: QuorumMessageLatencies = { W: SSD_LEG, A: SSD_LEG, R: SSD_LEG, S: SSD_LEG }
const DISK: QuorumMessageLatencies = { ...SSD, W: DISK_WRITE }
const YMMR: QuorumMessageLatencies = { W: fitted(0.939, 3, 3.35, 0.0028), A: YMMR_READ, R: YMMR_READ, S: YMMR_READ }

export const LATENCY_PRESET_NAMES = ['exponential', 'SSD', 'DISK', 'YMMR', 'WAN'] as const
export type LatencyPresetName = (typeof LATENCY_PRESET_NAMES)[number]

/**
 * The message delays of a quorum system. `legs` has one distribution for each kind of message: write, acknowledgment,
 * read and response.
 */
export interface QuorumDelayModel {
  readonly legs: QuorumMessageLatencies
  /** The extra one-way delay of a message between two sites, in milliseconds. */
  readonly remote_ms: number
}

/**
 * Returns the message delays for a preset from Bailis et al. 2012, section 5. SSD and DISK are based on measurements at
 * LinkedIn, and YMMR on measurements at Yammer. WAN is like DISK, but the replicas are at separate sites, 75 ms apart.
 * `rates` is used only for the preset `exponential`.
 */
export function quorumDelayModelForPreset(fit: LatencyPresetName, rates: ExponentialDelayRates): QuorumDelayModel {
  const legs = fit === 'exponential' ? exponentialLegs(rates) : { SSD, DISK, YMMR, WAN: DISK }[fit]
  return { legs, remote_ms: fit === 'WAN' ? 75 : 0 }
}

const exponentialLegs = ({ W, A, R, S }: ExponentialDelayRates): QuorumMessageLatencies => ({
  W: exponential(W),
  A: exponential(A),
  R: exponential(R),
  S: exponential(S),
})
