import type { RandomStream } from '../../engine/kernel/random.ts'
import type { ListingProcedure } from '../../engine/run/protocol.ts'
import type { Id } from '../dht/identifiers.ts'
import type { Router } from '../dht/walk.ts'
import type { OverlayMessage, PeerContext } from './messages.ts'
import type { Errand, Peer, Waiting } from './peer.ts'
import type { Rules } from './rules.ts'

export type TableProperty =
  | 'ZonesTile'
  | 'NeighboursAgree'
  | 'LeafSetsRight'
  | 'NoFalseHoles'
  | 'OneRoot'
  | 'BucketsInRange'
  | 'BucketsCover'
  | 'NearestSubtreeKnown'

/** The correct answers, computed directly from the set of live members instead of from their routing tables. */
export interface Truth<S> {
  /** Returns the node that is responsible for a key, or undefined if there is none. */
  ownerOf(key: Id): Id | undefined
  /** Returns all nodes that should store a key. Only for overlays that replicate keys. */
  holdersOf?(key: Id): readonly Id[]
  /** Returns the properties that a node violates. `false` entries are ignored. */
  violationsAt(n: S, self: Id): readonly (TableProperty | false)[]
}

/** The interface that CAN, Pastry, Tapestry and Kademlia implement. `S` is the state of a node. */
export interface Overlay<S extends Peer> {
  readonly title: string
  readonly listing: readonly ListingProcedure[]
  readonly properties: readonly TableProperty[]
  readonly router: Router<S>
  /** Returns the display text of each parameter that the user can set. */
  parameters(rules: Rules): Record<string, string>

  /** Returns the state of a node that has no contacts yet. */
  initialState(rules: Rules): S
  /** Computes members with correct routing tables, without simulating any messages. `ids` is in join order. */
  computeStates(ids: readonly Id[], rules: Rules, random: RandomStream): Iterable<readonly [Id, S]>

  startTask(n: S, errand: Errand, ctx: PeerContext): void
  join(n: S, via: Id, ctx: PeerContext): void
  /** Starts a repair. `extraContacts` are additional nodes to contact, which this node may not know yet. */
  repair(n: S, besides: readonly Id[], ctx: PeerContext): void
  receive(n: S, message: OverlayMessage, from: Id, ctx: PeerContext): void
  onTimeout(n: S, waiting: Waiting, ctx: PeerContext): void

  /** Returns the distinct nodes in a node's routing tables. */
  contacts(n: S): readonly Id[]
  /** Returns a node's routing tables in the format of the run's result. */
  tables(n: S): Record<string, unknown>
  groundTruth(members: ReadonlyMap<Id, S>, rules: Rules): Truth<S>
  /** Returns the part of a node's state that `groundTruth` depends on, apart from membership. */
  groundTruthInput?(n: S): unknown
  /**
   * For overlays in which a key stays on the node that put it: maps each key to the nodes that store it, as known by
   * this node.
   */
  pointers?(n: S): Readonly<Record<Id, readonly Id[]>>
  /** Whether a get may be answered by any replica of the key, not only by its owner. */
  readonly readsAnyReplica: boolean
}
