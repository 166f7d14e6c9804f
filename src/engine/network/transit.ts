import type { Microseconds } from '../kernel/time.ts'
import type { LatencySampler } from './latency.ts'

/** The sources of delay that a protocol can use to compute the transit time of a message. */
export interface MessageDelayGenerator {
  /** Draws a one-way delay from the scenario's latency distribution. */
  delay(): Microseconds
  /** Draws a delay from the protocol's own distribution, using the same random stream. */
  draw(sampler: LatencySampler): Microseconds
}
