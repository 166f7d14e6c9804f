import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { findPartitionSide, type LabeledPartitionSide } from '../model/partitionSides.ts'

/** The nodes shown on the stage. */
export interface QuorumParticipants {
  /** The replicas of the key, in placement order. */
  readonly replicas: readonly QuorumNodeName[]
  /** Nodes that do not store the key. */
  readonly others: readonly QuorumNodeName[]
  /**
   * All storage nodes from left to right. If the scenario lists the replicas of the key, those come first. Otherwise
   * the nodes are in the scenario's order.
   */
  readonly order: readonly QuorumNodeName[]
  /** The clients above the replicas: the writers. */
  readonly top: readonly QuorumNodeName[]
  /** The clients below the replicas: those that only read. */
  readonly bottom: readonly QuorumNodeName[]
  /** Whether each replica has a note below it. */
  readonly hasNotes: boolean
  /**
   * The sides of the current partition, from left to right. Without a current partition, the sides of a past or future
   * one are used, so that no node moves when the partition starts. Empty if the run has no partition.
   */
  readonly sides: readonly LabeledPartitionSide[]
  readonly isPartitioned: boolean
}

/**
 * The gap between the key's replicas and the other nodes, and the gap between the sides of a partition, as fractions of
 * the spacing.
 */
const GAP = 0.45
const PARTITION_GAP = 0.5

/**
 * The storage nodes from left to right. A slot is a horizontal position, measured in node widths. A node's center is at
 * its slot plus 0.5.
 */
export interface ReplicaRow {
  readonly names: readonly QuorumNodeName[]
  readonly slotOf: ReadonlyMap<QuorumNodeName, number>
  readonly slots: number
  /** The slot coordinates of the boundaries between the sides of a partition. */
  readonly partitionSlots: readonly number[]
}

/** Orders the nodes by partition side. Within each side, the key's replicas come first. */
export function layOutReplicaRow({ replicas, order, sides }: QuorumParticipants): ReplicaRow {
  const groups = sides.length === 0 ? [undefined] : sides
  const slotOf = new Map<QuorumNodeName, number>()
  const partitionSlots: number[] = []
  let slots = 0
  for (const side of groups) {
    if (slots > 0) {
      partitionSlots.push(slots + PARTITION_GAP / 2)
      slots += PARTITION_GAP
    }
    const isOnSide = (name: QuorumNodeName) => side === undefined || side.members.includes(name)
    const all = order.filter(isOnSide)
    const keyReplicas = all.filter((name) => replicas.includes(name))
    const rest = all.filter((name) => !replicas.includes(name))
    for (const name of keyReplicas) slotOf.set(name, slots++)
    if (keyReplicas.length > 0 && rest.length > 0) slots += GAP
    for (const name of rest) slotOf.set(name, slots++)
    // Reserve a slot for a side that has only clients.
    if (keyReplicas.length + rest.length === 0) slots++
  }
  return { names: [...slotOf.keys()], slotOf, slots, partitionSlots }
}

/** Returns the x coordinate of a slot's left edge. */
export const replicaSlotLeftEdge = (slot: number, { slots }: ReplicaRow, spacing: number, middle: Point): number =>
  middle.x + (slot - slots / 2) * spacing

/** A horizontal range of the stage, and the clients that belong in it. */
export interface ClientPlacementArea {
  readonly left: number
  readonly right: number
  holds(name: QuorumNodeName): boolean
}

/** Returns one zone for each side of a partition, or a single full-width zone if there is no partition. */
export function layOutClientPlacementAreas(
  { sides }: QuorumParticipants,
  row: ReplicaRow,
  geometry: { readonly spacing: number; readonly middle: Point } | undefined,
  width: number,
): ClientPlacementArea[] {
  if (geometry === undefined || sides.length === 0) return [{ left: 0, right: width, holds: () => true }]
  const edges = [0, ...row.partitionSlots, row.slots].map((slot) =>
    replicaSlotLeftEdge(slot, row, geometry.spacing, geometry.middle),
  )
  return sides.map((side, i) => ({
    left: i === 0 ? Math.max(0, (edges[0] as number) - PARTITION_GAP * geometry.spacing) : (edges[i] as number),
    right:
      i === sides.length - 1
        ? Math.min(width, (edges[i + 1] as number) + PARTITION_GAP * geometry.spacing)
        : (edges[i + 1] as number),
    holds: (name) => findPartitionSide(sides, name) === side,
  }))
}

/** Returns the center of each storage node. */
export function replicaRowPositions(row: ReplicaRow, spacing: number, middle: Point): Map<QuorumNodeName, Point> {
  return new Map(
    row.names.map((name) => [
      name,
      { x: replicaSlotLeftEdge((row.slotOf.get(name) as number) + 0.5, row, spacing, middle), y: middle.y },
    ]),
  )
}
