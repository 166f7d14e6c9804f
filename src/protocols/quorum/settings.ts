import { type Microseconds, millisecondsToMicroseconds, secondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { ActivePseudocodeMutations } from '../../engine/scenario/codeMutations.ts'
import type { QuorumConfig } from './config.ts'
import type { QuorumNodeName } from './messages.ts'
import { createFallbackPlacement, createReplicaPlacement } from './placement.ts'
import { type QuorumLevel, resolveQuorumLevel, totalReplicaVotes } from './votes.ts'

/** The settings that all nodes share: the scenario's configuration, and the values that are computed from it. */
export interface QuorumSettings extends QuorumConfig {
  readonly timeout_us: Microseconds

  /** The delay between acknowledging a put and forwarding it, for a leader that acknowledges first. */
  readonly forward_us: Microseconds

  /**
   * How long a client waits for a replica before it turns to another node. Undefined if both sloppy quorums and hinted
   * handoff are off.
   */
  readonly standIn_us: Microseconds | undefined
  /** The delay before a node first tries to deliver a hint. Undefined if hinted handoff is off. */
  readonly handoff_us: Microseconds | undefined
  /** The interval between a replica's periodic anti-entropy rounds. Undefined if there are none. */
  readonly antiEntropy_us: Microseconds | undefined
  /** Says which pseudocode lines the user has disabled or replaced. */
  readonly code: ActivePseudocodeMutations

  /** Returns a key's N replicas in order of preference. */
  replicasOf(key: string): readonly QuorumNodeName[]
  /** Returns the remaining nodes, in the order in which they are used as fallbacks. */
  fallbacksOf(key: string): readonly QuorumNodeName[]
}

/**
 * Returns the quorum of one put or get. `size` is its W or R. The client normally waits for that many votes, but the
 * user can edit the pseudocode to wait for one fewer (`awaited`).
 */
export function quorumSizeForRequest(
  verb: 'put' | 'get',
  level: QuorumLevel | undefined,
  quorum: QuorumSettings,
): { readonly size: number; readonly awaited: number } {
  const size = resolveQuorumLevel(level ?? (verb === 'put' ? quorum.w : quorum.r), totalReplicaVotes(quorum))
  return { size, awaited: quorum.code.formOf(`${verb}.wait`) === 'oneLess' ? Math.max(1, size - 1) : size }
}

export function createQuorumSettings(config: QuorumConfig, code: ActivePseudocodeMutations): QuorumSettings {
  const { n, timeout_ms, sloppy, hintedHandoff, ackAfter, forward_ms, standIn_ms, handoff_ms, antiEntropy_s } = config
  return {
    ...config,
    code,
    timeout_us: millisecondsToMicroseconds(timeout_ms),
    ackAfter: Math.min(ackAfter, n - 1),
    forward_us: millisecondsToMicroseconds(forward_ms),
    standIn_us: sloppy || hintedHandoff ? millisecondsToMicroseconds(standIn_ms) : undefined,
    handoff_us: hintedHandoff ? millisecondsToMicroseconds(handoff_ms) : undefined,
    antiEntropy_us: antiEntropy_s === undefined ? undefined : secondsToMicroseconds(antiEntropy_s),
    replicasOf: createReplicaPlacement(config),
    fallbacksOf: createFallbackPlacement(config),
  }
}
