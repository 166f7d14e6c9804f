import type { Address } from '../kernel/role.ts'
import type { UserOperation } from '../kernel/world.ts'

/**
 * Checks one invariant cheaply, by looking only at what each step changed. A monitor may assume that the invariant has
 * held so far, because it is discarded at the first violation. Node states may be mutated in place between calls, so a
 * monitor must copy any value that it keeps.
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
