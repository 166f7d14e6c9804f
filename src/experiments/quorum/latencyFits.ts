import type { LatencyDistribution } from '../../engine/network/latency.ts'

/** The one-way delays in milliseconds: W for a write, A for its acknowledgment, R for a read and S for its response. */
export type QuorumMessageLatencies = Readonly<Record<'W' | 'A' | 'R' | 'S', LatencyDistribution>>

/** The rates of the four delays if they are exponential, per millisecond. */
export type QuorumMessageDelayRates = Readonly<Record<keyof QuorumMessageLatencies, number>>

const exponential = (rate: number) => ({ kind: 'exponential', mean: 1 / rate }) as const

/** A mixture of a Pareto body with weight `body` and an exponential tail. Every fit in the paper has this form. */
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

export const LATENCY_PRESETS = ['exponential', 'SSD', 'DISK', 'YMMR', 'WAN'] as const
export type LatencyPreset = (typeof LATENCY_PRESETS)[number]

/** The message delays of the WARS model. */
export interface QuorumDelayModel {
  readonly legs: QuorumMessageLatencies
  /** The extra one-way delay of a message between two sites, in milliseconds. */
  readonly remote_ms: number
}

/**
 * Returns the delays of a fit. `rates` is used only for `exponential`. SSD and DISK come from LinkedIn, and YMMR from
 * Yammer. In WAN, each replica is at its own site, 75 ms from the others, with the delays of DISK within a site (Bailis
 * et al. 2012, section 5).
 */
export function quorumDelayModelForPreset(fit: LatencyPreset, rates: QuorumMessageDelayRates): QuorumDelayModel {
  const legs = fit === 'exponential' ? exponentialLegs(rates) : { SSD, DISK, YMMR, WAN: DISK }[fit]
  return { legs, remote_ms: fit === 'WAN' ? 75 : 0 }
}

const exponentialLegs = ({ W, A, R, S }: QuorumMessageDelayRates): QuorumMessageLatencies => ({
  W: exponential(W),
  A: exponential(A),
  R: exponential(R),
  S: exponential(S),
})
