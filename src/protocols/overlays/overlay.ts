import type { RandomStream } from '../../engine/kernel/random.ts'
import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { OverlayRouter } from '../dht/simulateLookup.ts'
import type { OverlayContext } from './facts.ts'
import type { OverlayMessage } from './messages.ts'
import type { OverlayKeyOperation, OverlayNodeState, PendingOverlayRequest } from './peer.ts'
import type { OverlaySettings } from './settings.ts'

export type RoutingTableInvariantName =
  | 'ZonesTile'
  | 'NeighboursAgree'
  | 'LeafSetsRight'
  | 'NoFalseHoles'
  | 'OneRoot'
  | 'BucketsInRange'
  | 'BucketsCover'
  | 'NearestSubtreeKnown'

/** The correct answers, computed directly from the set of live members instead of from their routing tables. */
export interface OverlayGroundTruth<S> {
  /** Returns the node that is responsible for a key, or undefined if there is none. */
  ownerOf(key: DhtId): DhtId | undefined
  /** Returns all nodes that should store a key. Only for overlays that replicate keys. */
  holdersOf?(key: DhtId): readonly DhtId[]
  /**
   * Returns the names of the properties that a node violates. The list may also contain `false`, which the caller
   * skips.
   */
  violationsAt(n: S, self: DhtId): readonly (RoutingTableInvariantName | false)[]
}

/** The interface that CAN, Pastry, Tapestry and Kademlia implement. `S` is the state of a node. */
export interface OverlayAlgorithm<S extends OverlayNodeState> {
  readonly title: string
  readonly listing: readonly PseudocodeProcedure[]
  readonly properties: readonly RoutingTableInvariantName[]
  readonly router: OverlayRouter<S>
  /** Returns the display text of each parameter that the user can set. */
  parameters(rules: OverlaySettings): Record<string, string>

  /** Returns the state of a node that has no contacts yet. */
  initialState(rules: OverlaySettings): S
  /**
   * Computes correct routing tables without simulating any messages. `ids` lists all members in join order. The
   * returned function gives the tables of one member.
   */
  computeTables(ids: readonly DhtId[], rules: OverlaySettings, random: RandomStream): (id: DhtId) => Partial<S>

  startTask(n: S, task: OverlayKeyOperation, ctx: OverlayContext): void
  join(n: S, via: DhtId, ctx: OverlayContext): void
  /** Starts a repair. `extraContacts` are additional nodes to contact, which this node may not know yet. */
  repair(n: S, extraContacts: readonly DhtId[], ctx: OverlayContext): void
  receive(n: S, message: OverlayMessage, from: DhtId, ctx: OverlayContext): void
  onTimeout(n: S, waiting: PendingOverlayRequest, ctx: OverlayContext): void

  /** Returns the distinct nodes in a node's routing tables. */
  contacts(n: S): readonly DhtId[]
  /** Returns a node's routing tables in the format of the run's result. */
  tables(n: S): Record<string, unknown>
  groundTruth(members: ReadonlyMap<DhtId, S>, rules: OverlaySettings): OverlayGroundTruth<S>
  /**
   * Returns the part of a node's state that `groundTruth` reads, such as a CAN node's zones. The cached ground truth is
   * recomputed when this value or the set of members changes.
   */
  groundTruthInput?(n: S): unknown
  /**
   * Returns this node's pointers, which map a key to the nodes that store it. Only Tapestry has them, because it leaves
   * a value on the node that put it.
   */
  pointers?(n: S): Readonly<Record<DhtId, readonly DhtId[]>>
  /** Whether a get may be answered by any replica of the key, not only by its owner. */
  readonly readsAnyReplica: boolean
}
