import { fromMilliseconds, fromSeconds, type Microseconds } from '../../engine/kernel/time.ts'
import type { CodeVariant } from '../../engine/scenario/codeMutations.ts'
import type { QuorumConfig } from './config.ts'
import type { QuorumNodeName } from './messages.ts'
import { createFallbackPlacement, createReplicaPlacement } from './placement.ts'
import { type QuorumLevel, type ReplicaVotes, resolveQuorumLevel, totalVotesOf } from './votes.ts'

/** The settings that all nodes share: the quorum sizes, the placement of keys and the policies. */
export interface QuorumSettings {
  readonly nodes: readonly QuorumNodeName[]
  readonly n: number
  readonly w: number
  readonly r: number
  /** Undefined unless the scenario uses weighted voting. */
  readonly votes: ReplicaVotes | undefined
  readonly timeout_us: Microseconds
  readonly scheme: QuorumConfig['scheme']
  /** In the leader scheme, the number of followers that must store a put before the leader acknowledges it. */
  readonly ackAfter: number
  /** The delay between acknowledging a put and forwarding it, for a leader that acknowledges first. */
  readonly forward_us: Microseconds
  readonly read: QuorumConfig['read']
  readonly versions: QuorumConfig['versions']
  readonly unreachable: QuorumConfig['unreachable']
  /**
   * Whether the acks and responses of fallback nodes count toward the quorum. In a strict quorum, other nodes can only
   * store hints.
   */
  readonly sloppy: boolean
  /**
   * How long a client waits for a replica before it turns to another node. Undefined if both sloppy quorums and hinted
   * handoff are off.
   */
  readonly standIn_us: Microseconds | undefined
  /** The delay before a node first tries to deliver a hint. Undefined if hinted handoff is off. */
  readonly handoff_us: Microseconds | undefined
  /** The interval between a replica's periodic anti-entropy rounds. Undefined if there are none. */
  readonly antiEntropy_us: Microseconds | undefined
  /** Says which lines of the listing the user has disabled or replaced. */
  readonly code: CodeVariant
  /** The number of levels of a Merkle tree below its root. */
  readonly merkleDepth: number
  /** Returns a key's N replicas in order of preference. */
  replicasOf(key: string): readonly QuorumNodeName[]
  /** Returns the remaining nodes, in the order in which they are used as fallbacks. */
  fallbacksOf(key: string): readonly QuorumNodeName[]
}

/**
 * Returns the quorum of one put or get. `size` is its W or R. The client normally waits for that many votes, but the
 * user can edit the pseudocode to wait for one fewer (`awaited`).
 */
export function quorumOfRequest(
  verb: 'put' | 'get',
  level: QuorumLevel | undefined,
  quorum: QuorumSettings,
): { readonly size: number; readonly awaited: number } {
  const size = resolveQuorumLevel(level ?? (verb === 'put' ? quorum.w : quorum.r), totalVotesOf(quorum))
  return { size, awaited: quorum.code.formOf(`${verb}.wait`) === 'oneLess' ? Math.max(1, size - 1) : size }
}

export function createQuorumSettings(config: QuorumConfig, code: CodeVariant): QuorumSettings {
  const { nodes, n, w, r, timeout_ms, read, versions, unreachable, sloppy, hintedHandoff } = config
  const { scheme, ackAfter, forward_ms, standIn_ms, handoff_ms, antiEntropy_s, merkleDepth } = config
  return {
    nodes,
    n,
    w,
    r,
    votes: config.votes,
    code,
    timeout_us: fromMilliseconds(timeout_ms),
    scheme,
    ackAfter: Math.min(ackAfter, n - 1),
    forward_us: fromMilliseconds(forward_ms),
    read,
    versions,
    unreachable,
    sloppy,
    standIn_us: sloppy || hintedHandoff ? fromMilliseconds(standIn_ms) : undefined,
    handoff_us: hintedHandoff ? fromMilliseconds(handoff_ms) : undefined,
    antiEntropy_us: antiEntropy_s === undefined ? undefined : fromSeconds(antiEntropy_s),
    merkleDepth,
    replicasOf: createReplicaPlacement(config),
    fallbacksOf: createFallbackPlacement(config),
  }
}
