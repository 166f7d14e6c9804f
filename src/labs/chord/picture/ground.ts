import { bisectLeft } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { Id } from '../../../protocols/dht/identifiers.ts'
import type { Focus } from '../../../scene/focus.ts'
import { isMember } from './membership.ts'

/** How a node stands in the ring. */
export type Standing = 'member' | 'joining' | 'down' | 'left'

/**
 * What a ring is while nobody joins, goes or repairs: its nodes in ascending order, how each stands and what it
 * points to. Most steps leave it as it was, and what is drawn from it stays, too.
 */
export interface RingGround {
  readonly ids: readonly Id[]
  readonly standings: readonly Standing[]
  readonly successors: readonly (Id | null)[]
  readonly predecessors: readonly (Id | null)[]
  /** The keys of each node, as its state has them. */
  readonly stores: readonly ChordState['keys'][]
}

/** The ground of a frame. A node that has left is in it for as long as the event is about it, or its goodbye is on its way. */
export function groundOf(frame: Frame<unknown>, focus: Focus): RingGround {
  const world = frame as World<ChordState>
  const kept = new Set<Address>([...focus.nodes, ...frame.inFlight.map((record) => record.from)])
  const ids = (world.addresses as readonly Id[]).filter((id) => world.status(id) !== 'stopped' || kept.has(id))
  // Nodes that join stand behind the others, so the list is ascending nearly always.
  if (ids.some((id, i) => i > 0 && id < (ids[i - 1] as Id))) ids.sort((a, b) => a - b)
  const states = ids.map((id) => world.state(id) as ChordState)
  return {
    ids,
    standings: ids.map((id) => standingOf(frame, id)),
    successors: states.map(({ successor }) => successor),
    predecessors: states.map(({ predecessor }) => predecessor),
    stores: states.map(({ keys }) => keys),
  }
}

/** The node that the next step lets join. It has its place on the ring, and is no node yet. */
export function newcomerOf(frame: Frame<unknown>): Id | undefined {
  const id = frame.foretells ? frame.next?.node : undefined
  return id != null && frame.status(id) === undefined ? (id as Id) : undefined
}

/** Nodes that join come last, so the list is ascending already nearly always. */
export function ascending(ids: readonly Id[]): readonly Id[] {
  const isSorted = ids.every((id, i) => i === 0 || id > (ids[i - 1] as Id))
  return isSorted ? ids : [...ids].sort((a, b) => a - b)
}

/** Whether two frames have the same ground. */
export function isSameGround(a: RingGround, b: RingGround): boolean {
  return (
    isSameList(a.ids, b.ids) &&
    isSameList(a.standings, b.standings) &&
    isSameList(a.successors, b.successors) &&
    isSameList(a.predecessors, b.predecessors) &&
    isSameList(a.stores, b.stores)
  )
}

/** Whether two lists hold the same values in the same order. */
export function isSameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a === b || (a.length === b.length && a.every((value, i) => value === b[i]))
}

/** A node that is up is a member from when it first knows both its neighbours, and joining before. */
function standingOf(frame: Frame<unknown>, id: Id): Standing {
  const status = frame.status(id)
  if (status !== 'up') return status === 'stopped' ? 'left' : 'down'
  return isMember(frame, id) ? 'member' : 'joining'
}

/** How each of these nodes stands. */
export function standingsOf(frame: Frame<unknown>, ids: readonly Id[]): Map<Id, Standing> {
  return new Map(ids.map((id) => [id, standingOf(frame, id)]))
}

/** The number of a node in the ring; undefined where it is not there. */
export function indexOf({ ids }: RingGround, id: Id): number | undefined {
  const index = bisectLeft(ids, id)
  return ids[index] === id ? index : undefined
}

/** Behind which identifier a node's keys begin; undefined where it owns none that it knows of. */
export function ownedFrom({ predecessors, standings }: RingGround, index: number): Id | undefined {
  const isUp = standings[index] === 'member' || standings[index] === 'joining'
  return isUp ? (predecessors[index] ?? undefined) : undefined
}

/** Every key that a live node stores, once. */
export function keysOf({ standings, stores }: RingGround): Id[] {
  const keys = new Set<Id>()
  stores.forEach((store, i) => {
    if (standings[i] !== 'member' && standings[i] !== 'joining') return
    for (const key in store) keys.add(Number(key))
  })
  return [...keys]
}
