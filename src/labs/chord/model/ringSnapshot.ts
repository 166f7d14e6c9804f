import { bisectLeft } from 'd3-array'
import type { NodeStatus } from '../../../engine/kernel/world.ts'
import { haveSameItemsInOrder } from '../../../engine/text/collections.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'
import { isRingMember } from './membership.ts'

export type RingNodeStatus = 'member' | 'joining' | 'down' | 'left'

export const isLiveRingStatus = (status?: RingNodeStatus): boolean => status === 'member' || status === 'joining'

export const countNodesWithStatus = (frame: ChordFrame, status: NodeStatus): number =>
  frame.addresses.filter((id) => frame.status(id) === status).length

/**
 * The structure of a ring: its nodes in ascending order, with their statuses, pointers and keys. Most steps do not
 * change it, so shapes derived from it can be reused.
 */
export interface RingSnapshot {
  readonly ids: readonly DhtId[]
  readonly statuses: readonly RingNodeStatus[]
  readonly successors: readonly (DhtId | null)[]
  readonly predecessors: readonly (DhtId | null)[]
  /** The keys that each node stores. */
  readonly stores: readonly ChordState['keys'][]
}

/**
 * Builds the snapshot of a frame. A node that has left the ring is included only while it takes part in the current
 * step or has a message in flight.
 */
export function buildRingSnapshot(frame: ChordFrame, focus: DisplayedStepDetails): RingSnapshot {
  const kept = new Set([...focus.nodes, ...frame.inFlight.map((record) => record.from)])
  const ids = sortIdsAscending(
    (frame.addresses as readonly DhtId[]).filter((id) => frame.status(id) !== 'stopped' || kept.has(id)),
  )
  const states = ids.map((id) => frame.state(id) as ChordState)
  return {
    ids,
    statuses: ids.map((id) => getRingNodeStatus(frame, id)),
    successors: states.map(({ successor }) => successor),
    predecessors: states.map(({ predecessor }) => predecessor),
    stores: states.map(({ keys }) => keys),
  }
}

/** Returns the node that joins in the next step. The figure already shows this node, although it does not exist yet. */
export function findNextJoiningNode(frame: ChordFrame): DhtId | undefined {
  const id = frame.revealsFuture ? frame.next?.node : undefined
  return id != null && frame.status(id) === undefined ? (id as DhtId) : undefined
}

export function isSameRingSnapshot(a: RingSnapshot, b: RingSnapshot): boolean {
  const fields = ['ids', 'statuses', 'successors', 'predecessors', 'stores'] as const
  return fields.every((field) => isShallowEqualList(a[field], b[field]))
}

/** Returns whether two lists have the same values in the same order. */
export function isShallowEqualList(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a === b || haveSameItemsInOrder(a, b)
}

/** A live node is joining until it first has both a successor and a predecessor. After that, it is a member. */
export function getRingNodeStatus(frame: ChordFrame, id: DhtId): RingNodeStatus {
  const status = frame.status(id)
  if (status !== 'up') return status === 'stopped' ? 'left' : 'down'
  return isRingMember(frame, id) ? 'member' : 'joining'
}

/** Returns a node's index in the snapshot, or undefined if the node is not in it. */
export function findRingNodeIndex({ ids }: RingSnapshot, id: DhtId): number | undefined {
  const index = bisectLeft(ids, id)
  return ids[index] === id ? index : undefined
}

/**
 * Returns the exclusive start of a node's key range, which is its predecessor. Undefined if the node is not live or has
 * no predecessor.
 */
export function getKeyRangeStart({ predecessors, statuses }: RingSnapshot, index: number): DhtId | undefined {
  return isLiveRingStatus(statuses[index]) ? (predecessors[index] ?? undefined) : undefined
}

/** Returns the distinct keys that live nodes store. */
export function listStoredRingKeys({ statuses, stores }: RingSnapshot): DhtId[] {
  const keys = new Set<DhtId>()
  stores.forEach((store, i) => {
    if (isLiveRingStatus(statuses[i])) for (const key in store) keys.add(Number(key))
  })
  return [...keys]
}
