import type { DhtId } from '../../dht/identifiers.ts'
import type { OverlayNodeState } from '../peer.ts'
import type { CanZone } from './zones.ts'

/** A node with its zones. A node has more than one zone only after a takeover. */
export interface ZoneOwner {
  readonly id: DhtId
  readonly zones: readonly CanZone[]
}

/**
 * The information that a node sends to its neighbors. It lists all its neighbors with their zones, so that these
 * neighbors can find each other if the node fails.
 */
export interface ZoneAdvertisement {
  readonly zones: readonly CanZone[]
  /** Incremented whenever the node's zones change. Receivers use it to ignore older information that arrives late. */
  readonly version: number
  readonly neighbours: readonly ZoneOwner[]
}

export type ZoneNeighbor = ZoneOwner & ZoneAdvertisement

export interface CanNodeState extends OverlayNodeState {
  zones: readonly CanZone[]
  /** The nodes whose zones touch this node's zones, sorted by ID. */
  neighbours: readonly ZoneNeighbor[]
  version?: number
  upkeep?: ZoneRepairProgress
}

/** The data that a CAN node collects while it probes other nodes to find zones without a live owner. */
export interface ZoneRepairProgress {
  readonly asked: readonly DhtId[]
  readonly alive: readonly ZoneOwner[]
  readonly dead: readonly DhtId[]
  /** The nodes that other nodes reported and that have not been probed yet. */
  readonly hearsay: readonly ZoneOwner[]
  /**
   * Extra nodes that the user asked this node to contact, for example after a network partition. Their part of the
   * overlay could border this node's zones anywhere. So if this list is not empty, the repair probes every node that a
   * reply mentions, not only the nearby nodes.
   */
  readonly besides: readonly DhtId[]
  /**
   * Whether a node with a smaller ID is repairing nearby. `turns` counts how often this node has waited for such a
   * node.
   */
  readonly hasRival: boolean
  readonly turns: number
  /** The zones without a live owner that have not been assigned yet. */
  readonly vacant: readonly CanZone[]
}

/**
 * A zone whose owner has failed. `around` lists the live nodes next to it, and `dead` the nodes that did not answer a
 * probe.
 */
export interface ZoneWithoutOwner {
  readonly zone: CanZone
  readonly around: readonly DhtId[]
  readonly dead: readonly DhtId[]
}
