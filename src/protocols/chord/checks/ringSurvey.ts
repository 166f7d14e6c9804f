import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { createMap } from '../../../engine/text/collections.ts'
import { countIdsBelow, type DhtId, inOpenInterval, sortIdsAscending } from '../../dht/identifiers.ts'
import type { ChordConfig } from '../config.ts'
import type { ChordMessage, ChordState } from '../messages.ts'
import { keysTransferredByMessage, type SuccessorPointers, successorListOf } from '../state.ts'

/** A snapshot of the ring's structure: the live nodes, their pointers, and the cycles that the pointers form. */
export interface ChordRingAnalysis {
  /** The number of bits of an identifier; undefined if the world has no configuration. */
  readonly bits: number | undefined
  /** Live nodes in ascending order of identifier. */
  readonly live: readonly DhtId[]
  /** The live nodes that have joined, in ascending order. Zave calls them members. */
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
  /** The keys in messages that are in flight from one node to another. */
  readonly moving: readonly DhtId[]
  /** The keys stored on nodes that have crashed or left. */
  readonly leftBehind: ReadonlySet<DhtId>
}

/** The successor pointers of each live node. */
type LiveNodes = ReadonlyMap<DhtId, SuccessorPointers>

/** Analyzes the whole ring in O(n log n) time. */
export function analyzeChordRing(world: World<ChordState>): ChordRingAnalysis {
  const states = new Map<DhtId, ChordState>()
  const leftBehind = new Set<DhtId>()
  let joined = 0
  for (const address of world.addresses) {
    const state = world.state(address) as ChordState
    if (state.successor !== null) joined++
    if (isNodeUp(world, address)) states.set(address as DhtId, state)
    else for (const key in state.keys) leftBehind.add(Number(key))
  }
  const live = sortIdsAscending(states.keys())
  const members = live.filter((id) => states.get(id)?.successor !== null)
  const best = new Map<DhtId, DhtId | null>()
  let listLength = 0
  for (const id of members) {
    const state = states.get(id) as ChordState
    best.set(id, findBestSuccessor(state, states))
    listLength = Math.max(listLength, 1 + state.backups.length)
  }
  const cycles = findSuccessorCycles(members, best)
  const messages = world.messagesInFlight() as readonly ChordMessage[]
  const moving = messages.flatMap((message) => Object.keys(keysTransferredByMessage(message)).map(Number))
  const ring = sortIdsAscending(cycles.flat())
  const bits = (world.config as ChordConfig | undefined)?.bits
  return { bits, live, members, joined, states, best, cycles, moving, leftBehind, listLength, ring }
}

const isMember = (id: DhtId, states: LiveNodes): boolean => (states.get(id)?.successor ?? null) !== null

/** Returns the first entry of a successor list that is a live member. Zave calls it the best successor. */
export function findBestSuccessor({ successor, backups }: SuccessorPointers, states: LiveNodes): DhtId | null {
  if (successor !== null && isMember(successor, states)) return successor
  return backups.find((id) => isMember(id, states)) ?? null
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

/** Whether node `id` has a live member in its successor list that the list of node `successor` skips. */
export function knowsNodeThatSuccessorSkips(id: DhtId, successor: DhtId, states: LiveNodes): boolean {
  const list = extendedSuccessorList(successor, states)
  const known = successorListOf(states.get(id) as SuccessorPointers)
  return known.some((entry) => isMember(entry, states) && isSkippedBySuccessorList(entry, list))
}

/** Whether `id` lies strictly between two consecutive entries of the list. */
function isSkippedBySuccessorList(id: DhtId, list: readonly DhtId[]): boolean {
  return list.some((entry, i) => {
    const next = list[i + 1] ?? entry
    return entry !== next && inOpenInterval(id, entry, next)
  })
}

/** Returns Zave's extended successor list: the member followed by its successor list. */
function extendedSuccessorList(id: DhtId, states: LiveNodes): DhtId[] {
  return [id, ...successorListOf(states.get(id) as SuccessorPointers)]
}

/**
 * Returns the members that no successor list skips. Zave calls them principals. For example, if node 10 has the list
 * [20, 40], it skips identifiers 11 to 19 and 21 to 39.
 */
export function findPrincipalNodes({ members, states }: { members: readonly DhtId[]; states: LiveNodes }): DhtId[] {
  const count = members.length
  const indexOf = createMap(members, (_, i) => i)
  /** A difference array: the sum of its entries up to index i is the number of lists that skip member i. */
  const skips = new Int32Array(count + 1)
  const skip = (first: number, end: number) => {
    skips[first] = (skips[first] as number) + 1
    skips[end] = (skips[end] as number) - 1
  }
  for (const id of members) {
    const list = extendedSuccessorList(id, states)
    for (let i = 0; i + 1 < list.length; i++) {
      const [a, b] = [list[i] as DhtId, list[i + 1] as DhtId]
      // In the common case, `b` is the next member after `a`, so no member is skipped.
      const indexOfA = indexOf.get(a)
      if (indexOfA !== undefined && members[(indexOfA + 1) % count] === b && (a !== b || count === 1)) continue
      const first = countIdsBelow(a + 1, members)
      const end = countIdsBelow(b, members)
      if (a < b) skip(first, end)
      else {
        skip(first, count)
        skip(0, end)
      }
    }
  }
  let skipped = 0
  return members.filter((_, i) => {
    skipped += skips[i] as number
    return skipped === 0
  })
}
