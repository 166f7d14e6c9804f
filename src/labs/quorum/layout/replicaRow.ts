import { withoutItems } from '../../../engine/text/collections.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { findPartitionSide, type LabeledPartitionSide } from '../model/partitionSides.ts'

/** The nodes shown on the stage. */
export interface QuorumParticipants {
  /** The replicas of the key, in placement order. */
  readonly replicas: readonly QuorumNodeName[]
  /**
   * The drawn storage nodes from left to right. If the scenario lists the replicas of the key, those come first.
   * Otherwise the nodes are in the scenario's order.
   */
  readonly order: readonly QuorumNodeName[]
  /** The clients that have a card above the replicas. */
  readonly writers: readonly QuorumNodeName[]
  /** The clients that have a card below the replicas. A client that writes and reads has both cards. */
  readonly readers: readonly QuorumNodeName[]
  /** The replicas that the current read asks first. A lone reader is centered below them. */
  readonly asked?: readonly QuorumNodeName[]
  /** Whether the replicas need a line for notes: their votes, the order of their updates, or their hints. */
  readonly hasNotes: boolean
  /** Whether the figure needs a line that says whether the quorums overlap. */
  readonly hasOverlapNote?: boolean
  /** Whether the run is about versions, because it has vector clocks, clock skew or competing writers. */
  readonly hasVersions?: boolean
  /** Whether operations start at set times and so may overlap. Each client then needs its own paths. */
  readonly isConcurrent?: boolean
  /**
   * The sides of the network partition, from left to right. While the network is not partitioned, these are the sides
   * of an earlier or later partition in the run, so that no node moves when a partition starts. Empty if the run never
   * has a partition.
   */
  readonly sides: readonly LabeledPartitionSide[]
  readonly isPartitioned: boolean
}

/** The extra gap between the key's replicas and the other nodes, as a fraction of the distance between two nodes. */
const GAP = 0.2
/** The extra gap between two sides of a network partition, as a fraction of the distance between two nodes. */
const PARTITION_GAP = 0.5

/**
 * The horizontal positions of the storage nodes. A node's slot is the position of its left edge, measured in node
 * widths, so its center is at slot + 0.5.
 */
export interface ReplicaRowLayout {
  readonly slotOf: ReadonlyMap<QuorumNodeName, number>
  readonly slots: number
  /** The positions of the lines between the sides of a network partition, in node widths. */
  readonly partitionSlots: readonly number[]
}

/** Orders the nodes by partition side. Within each side, the key's replicas come first. */
export function layOutReplicaRow({ replicas, order, sides }: QuorumParticipants): ReplicaRowLayout {
  const groups =
    sides.length === 0 ? [order] : sides.map(({ members }) => order.filter((name) => members.includes(name)))
  const slotOf = new Map<QuorumNodeName, number>()
  const partitionSlots: number[] = []
  let slots = 0
  for (const names of groups) {
    if (slots > 0) {
      partitionSlots.push(slots + PARTITION_GAP / 2)
      slots += PARTITION_GAP
    }
    const keyReplicas = names.filter((name) => replicas.includes(name))
    const rest = withoutItems(names, replicas)
    for (const name of keyReplicas) slotOf.set(name, slots++)
    if (keyReplicas.length > 0 && rest.length > 0) slots += GAP
    for (const name of rest) slotOf.set(name, slots++)
    // Reserve a slot for a side that has only clients.
    if (names.length === 0) slots++
  }
  return { slotOf, slots, partitionSlots }
}

/** A horizontal range of the stage, and the clients that belong in it. */
interface ClientPlacementArea {
  readonly left: number
  readonly right: number
  holds(name: QuorumNodeName): boolean
}

/** Returns one area for each side of a partition. `xOf` converts a slot to an x coordinate. */
export function layOutClientPlacementAreas(
  sides: readonly LabeledPartitionSide[],
  { partitionSlots, slots }: ReplicaRowLayout,
  xOf: (slot: number) => number,
  width: number,
): ClientPlacementArea[] {
  const margin = PARTITION_GAP / 2
  const edges = [Math.max(0, xOf(-margin)), ...partitionSlots.map(xOf), Math.min(width, xOf(slots + margin))]
  return sides.map((side, i) => ({
    left: edges[i] as number,
    right: edges[i + 1] as number,
    holds: (name) => findPartitionSide(sides, name) === side,
  }))
}
