import type { Address } from '../kernel/role.ts'
import type { UserOperation } from '../kernel/world.ts'

/**
 * Checks one invariant by looking only at what a step changed. It is created on a world in which the invariant is not
 * violated, and is dropped at the first violation. States may change in place between calls.
 */
export interface InvariantMonitor {
  /** Whether the invariant is violated after a step on `node`. `input` is the message, timer or command. */
  afterStep?(node: Address, input: unknown): boolean
  /** Whether the invariant is violated after a step in which an operation returned. */
  afterReturn?(operation: UserOperation): boolean
  /** Whether the invariant is violated because this message is now in flight. */
  onSend?(message: unknown, from: Address, to: Address): boolean
}

/** Monitors by the names of their invariants. */
export type InvariantMonitors = Readonly<Record<string, InvariantMonitor>>
