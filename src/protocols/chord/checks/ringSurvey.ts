import type { World } from '../../../engine/kernel/world.ts'
import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import type { ChordConfig } from '../config.ts'
import type { ChordMessage, ChordState } from '../messages.ts'
import { type SuccessorPointers, successorListOf } from '../state.ts'

/** A snapshot of the ring's structure: the live nodes, their pointers, and the cycles that the pointers form. */
export interface ChordRingAnalysis {
  /** The number of bits of an identifier; undefined if the world has no configuration. */
  readonly bits: number | undefined
  /** Live nodes in ascending order of identifier. */
  readonly live: readonly DhtId[]
  /** Live nodes that have joined: Zave's members, ascending. */
  readonly members: readonly DhtId[]
  /** The number of nodes that have joined, including those that have since crashed or left. */
  readonly joined: number
  readonly states: ReadonlyMap<DhtId, ChordState>
  /** The first live member in each member's successor list, or null if there is none. */
  readonly best: ReadonlyMap<DhtId, DhtId | null>
  /** The members that lie on a cycle of `best` pointers, in ascending order. Zave calls them ring members. */
  readonly ring: readonly DhtId[]
  /** The cycles that the ring members form. */
  readonly cycles: readonly (readonly DhtId[])[]
  /** The length of the longest successor list (r). */
  readonly listLength: number
  /** The keys that are in flight to another node. */
  readonly moving: readonly DhtId[]
  /** The keys stored on nodes that have crashed or left. */
  readonly leftBehind: ReadonlySet<DhtId>
}

/** Analyzes the whole ring in O(n log n) time. */
export function analyzeChordRing(world: World<ChordState>): ChordRingAnalysis {
  const states = new Map<DhtId, ChordState>()
  const leftBehind = new Set<DhtId>()
  let joined = 0
  for (const address of world.addresses) {
    const state = world.state(address) as ChordState
    if (state.successor !== null) joined++
    if (world.status(address) === 'up') states.set(address as DhtId, state)
    else for (const key in state.keys) leftBehind.add(Number(key))
  }
  const live = [...states.keys()].sort((a, b) => a - b)
  const members = live.filter((id) => states.get(id)?.successor !== null)
  const best = new Map<DhtId, DhtId | null>()
  let listLength = 0
  for (const id of members) {
    const state = states.get(id) as ChordState
    best.set(id, bestSuccessor(state, states))
    listLength = Math.max(listLength, 1 + state.backups.length)
  }
  const cycles = findSuccessorCycles(members, best)
  const moving = keysIn(world.messagesInFlight() as readonly ChordMessage[])
  const ring = cycles.flat().sort((a, b) => a - b)
  const bits = (world.config as ChordConfig | undefined)?.bits
  return { bits, live, members, joined, states, best, cycles, moving, leftBehind, listLength, ring }
}

/** Returns the keys that these messages are transferring. */
function keysIn(messages: readonly ChordMessage[]): DhtId[] {
  return messages.flatMap((message) =>
    message.kind === 'transfer' || message.kind === 'leaving' ? Object.keys(message.keys).map(Number) : [],
  )
}

/** The first entry of a successor list that is a live member: Zave's best successor. */
function bestSuccessor(state: ChordState, states: ReadonlyMap<DhtId, ChordState>): DhtId | null {
  const isMember = (id: DhtId) => (states.get(id)?.successor ?? null) !== null
  if (state.successor !== null && isMember(state.successor)) return state.successor
  return state.backups.find(isMember) ?? null
}

/**
 * Returns the cycles that the successor pointers in `best` form. Each node has only one pointer, so it lies on at most
 * one cycle.
 */
export function findSuccessorCycles(members: readonly DhtId[], best: ReadonlyMap<DhtId, DhtId | null>): DhtId[][] {
  const walkOf = new Map<DhtId, number>()
  const cycles: DhtId[][] = []
  const next = (id: DhtId) => best.get(id) ?? null
  members.forEach((start, walk) => {
    let at: DhtId | null = start
    while (at !== null && !walkOf.has(at)) {
      walkOf.set(at, walk)
      at = next(at)
    }
    if (at === null || walkOf.get(at) !== walk) return
    const cycle = [at]
    for (let after = next(at); after !== at; after = next(after as DhtId)) cycle.push(after as DhtId)
    cycles.push(cycle)
  })
  return cycles
}

/** The members and their successor lists. */
interface Lists {
  readonly members: readonly DhtId[]
  readonly states: ReadonlyMap<DhtId, SuccessorPointers>
}

/** Whether `id` lies strictly between two consecutive entries of the list. */
export function isSkippedBySuccessorList(id: DhtId, list: readonly DhtId[]): boolean {
  for (let i = 0; i + 1 < list.length; i++) {
    const [a, b] = [list[i] as DhtId, list[i + 1] as DhtId]
    if (a !== b && inOpenInterval(id, a, b)) return true
  }
  return false
}

/** Returns Zave's extended successor list: the member followed by its successor list. */
export function extendedSuccessorList(id: DhtId, { states }: Lists): DhtId[] {
  return [id, ...successorListOf(states.get(id) as SuccessorPointers)]
}

/**
 * Returns the members that no successor list skips. Zave calls them principals. For example, if node 10 has the list
 * [20, 40], it skips identifiers 11 to 19 and 21 to 39.
 */
export function findPrincipalNodes(view: Lists): DhtId[] {
  const { members } = view
  const count = members.length
  const indexOf = new Map(members.map((id, i) => [id, i]))
  /** A difference array: the sum of its entries up to index i is the number of lists that skip member i. */
  const skips = new Int32Array(count + 1)
  const skip = (first: number, end: number) => {
    skips[first] = (skips[first] as number) + 1
    skips[end] = (skips[end] as number) - 1
  }
  for (const id of members) {
    const list = extendedSuccessorList(id, view)
    for (let i = 0; i + 1 < list.length; i++) {
      const [a, b] = [list[i] as DhtId, list[i + 1] as DhtId]
      // In the common case, `b` is the next member after `a`, so no member is skipped.
      const indexOfA = indexOf.get(a)
      if (indexOfA !== undefined && members[(indexOfA + 1) % count] === b && (a !== b || count === 1)) continue
      const first = countAtMost(members, a)
      const end = countBelow(members, b)
      if (a < b) {
        if (first < end) skip(first, end)
      } else {
        if (first < count) skip(first, count)
        if (end > 0) skip(0, end)
      }
    }
  }
  let skipped = 0
  return members.filter((_, i) => {
    skipped += skips[i] as number
    return skipped === 0
  })
}

/** Returns the number of members that are less than or equal to `id`. */
function countAtMost(members: readonly DhtId[], id: DhtId): number {
  return countBelow(members, id + 1)
}

/** Returns the number of members that are less than `id`. */
function countBelow(members: readonly DhtId[], id: DhtId): number {
  let low = 0
  let high = members.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((members[middle] as DhtId) < id) low = middle + 1
    else high = middle
  }
  return low
}
