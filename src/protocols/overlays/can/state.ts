import type { Id } from '../../dht/identifiers.ts'
import type { Peer } from '../peer.ts'
import type { Zone } from './zones.ts'

/** A node with its zones. A node has more than one zone only after a takeover. */
export interface Holding {
  readonly id: Id
  readonly zones: readonly Zone[]
}

/**
 * The information that a node sends about itself. It includes the zones of the node's neighbors, so that they can find
 * each other if the node fails.
 */
export interface View {
  readonly zones: readonly Zone[]
  /** Incremented whenever the node's zones change. Receivers use it to ignore a view that arrives out of order. */
  readonly version: number
  readonly neighbours: readonly Holding[]
}

export type Neighbour = Holding & View

export interface CanState extends Peer {
  zones: readonly Zone[]
  /** Sorted by ID. */
  neighbours: readonly Neighbour[]
  version?: number
  upkeep?: Survey
}

/** The progress of a node's repair. */
export interface Survey {
  readonly asked: readonly Id[]
  readonly alive: readonly Holding[]
  readonly dead: readonly Id[]
  /** The nodes that other nodes reported and that have not been probed yet. */
  readonly hearsay: readonly Holding[]
  /**
   * Extra nodes that the user asked this node to contact. It is unknown where their overlay borders this one, so the
   * repair searches all of it.
   */
  readonly besides: readonly Id[]
  /**
   * Whether a node with a smaller ID is repairing nearby. `turns` counts how often this node has waited for such a
   * node.
   */
  readonly hasRival: boolean
  readonly turns: number
  /** The zones without a live owner that have not been assigned yet. */
  readonly vacant: readonly Zone[]
}

/** A zone to take over, with the live nodes around it. */
export interface Vacancy {
  readonly zone: Zone
  readonly around: readonly Id[]
  readonly dead: readonly Id[]
}
