import type { LiveWorld } from '../../engine/kernel/world.ts'
import { type Id, inOpen } from '../dht/identifiers.ts'
import type { ChordConfig } from './config.ts'
import { FingerTracker } from './fingerTracker.ts'
import { IdCircle } from './idCircle.ts'
import { KeyPlaces, keysOf } from './keyPlaces.ts'
import { LiveRing } from './liveRing.ts'
import type { ChordMessage, ChordState, Store } from './messages.ts'
import { emptyState, type Pointers, successorsOf } from './state.ts'
import { isSkipped, principals } from './survey.ts'

/** What was seen of a node last. */
interface Seen {
  readonly state: ChordState
  readonly isLive: boolean
}

const UNSEEN: Seen = { state: emptyState(), isLive: false }
const NO_KEYS: Store = {}

/**
 * The ring of a run as its properties see it, kept up to date from step to step: a step costs what the neighbourhood of
 * its node costs. The nodes with a wrong pointer are kept for each kind of pointer, so that none is looked for.
 *
 * It knows by a node's state whether the node has changed: states must not change in place.
 */
export class RingInMotion {
  readonly ring: LiveRing
  /** Undefined if the world has no configuration, which gives the size of the identifier space. */
  readonly fingers: FingerTracker | undefined
  /** Live nodes whose pointers are not those of an ideal ring. */
  readonly wrongSuccessors = new Set<Id>()
  readonly wrongPredecessors = new Set<Id>()
  /** How many nodes have joined, those included that are down or have left. */
  joined = 0
  /** Length of the longest successor list: r. */
  listLength = 0
  readonly #world: LiveWorld<ChordState>
  #steps: number
  readonly #seen = new Map<Id, Seen>()
  readonly #keys: KeyPlaces
  readonly #wrongLists = new Set<Id>()
  /** Length of a successor list → how many live nodes have one so long. */
  readonly #lengths = new Map<number, number>()
  /** Members that know a node which the list of their best successor skips. */
  readonly #knowSkipped = new Set<Id>()
  /** r + 1 members that no list skips, if there are so many. As long as these stand, no others are looked for. */
  #base = new IdCircle()

  constructor(world: LiveWorld<ChordState>) {
    this.#world = world
    this.#steps = world.steps
    this.ring = LiveRing.of(world)
    const config = world.config as ChordConfig | undefined
    this.fingers = config && new FingerTracker(world, this.ring.live, config.bits)
    this.#keys = new KeyPlaces(this.ring, (id) => this.#seen.get(id)?.state.keys)
    this.#follow(world.addresses as readonly Id[])
    for (const message of world.messagesInFlight()) this.sent(message as ChordMessage)
  }

  /** A message is on its way: it may carry keys. */
  sent(message: ChordMessage): void {
    this.#keys.replace(NO_KEYS, keysOf(message))
  }

  /** A message is not on its way any more. */
  ended(message: ChordMessage): void {
    this.#keys.replace(keysOf(message), NO_KEYS)
  }

  /** Looks at the nodes that have done something since the last time. */
  keepUp(): void {
    const touched = this.#world.touchedSince(this.#steps) as Iterable<Id>
    this.#steps = this.#world.steps
    let moved: Id[] | undefined
    for (const id of touched) {
      if (!this.#hasMoved(id)) continue
      moved ??= []
      moved.push(id)
    }
    if (moved !== undefined) this.#follow(moved)
    this.fingers?.update(touched)
  }

  /** Whether a node has done anything that others look at: most steps only change what a node waits for. */
  #hasMoved(id: Id): boolean {
    const before = this.#seen.get(id)
    const state = this.#world.state(id) as ChordState
    const isLive = this.#world.status(id) === 'up'
    if (before === undefined || isLive !== before.isLive || state.keys !== before.state.keys) return true
    return !hasSamePlace({ state, isLive }, before)
  }

  get hasKeys(): boolean {
    return !this.#keys.isEmpty
  }

  /** Whether some key is not where a lookup around the ring ends. */
  get missesKeys(): boolean {
    return this.#keys.isMissed
  }

  /** Whether a list skips a live node that stands in the list of a node right before. */
  get skipsKnownNodes(): boolean {
    return this.listLength > 1 && this.#knowSkipped.size > 0
  }

  /** Whether a live node has any pointer that is not the right one, or a shorter list than others. */
  get hasWrongPointers(): boolean {
    if (this.wrongSuccessors.size > 0 || this.wrongPredecessors.size > 0) return true
    if (this.listLength <= 1) return false
    return this.#wrongLists.size > 0 || this.#lengths.get(this.listLength) !== this.ring.live.size
  }

  /** Whether more than r members are skipped by no list. */
  get hasBase(): boolean {
    return this.#base.size > this.listLength
  }

  #follow(touched: Iterable<Id>): void {
    const isFirst = this.#seen.size === 0
    const stores: (readonly [Store, Store])[] = []
    /** Nodes that may point to others than they should, or not any more. */
    const pointing = new Set<Id>()
    /** Members with other lists than before, and those that have become members or ceased to be. */
    const listing: Id[] = []
    for (const id of touched) {
      const before = this.#seen.get(id) ?? UNSEEN
      const now = { state: this.#world.state(id) as ChordState, isLive: this.#world.status(id) === 'up' }
      if (now.state === before.state && now.isLive === before.isLive) continue
      this.#seen.set(id, now)
      if (now.state.keys !== before.state.keys) stores.push([before.state.keys, now.state.keys])
      if (!isFirst && hasSamePlace(now, before)) continue
      this.#count(before, -1)
      this.#count(now, 1)
      pointing.add(id)
      const change = this.ring.look(id, now.isLive, now.state)
      if (change !== undefined || isFirst) listing.push(id)
      if (now.isLive !== before.isLive && !isFirst) this.#addNeighbours(id, pointing)
    }
    for (const [before, now] of stores) this.#keys.replace(before, now)
    for (const id of pointing) this.#comparePointers(id)
    if (listing.length > 0) this.#compareLists(listing)
  }

  #count({ state, isLive }: Seen, more: 1 | -1): void {
    if (state.successor !== null) this.joined += more
    if (!isLive) return
    const { length } = successorsOf(state)
    const count = (this.#lengths.get(length) ?? 0) + more
    if (count === 0) this.#lengths.delete(length)
    else this.#lengths.set(length, count)
    if (length >= this.listLength) this.listLength = Math.max(0, ...this.#lengths.keys())
  }

  /** The nodes around one that has come or gone: their pointers should be others now. */
  #addNeighbours(id: Id, to: Set<Id>): void {
    const { live } = this.ring
    const place = live.place(id)
    for (let i = -Math.min(this.listLength, live.size); i <= 1; i++) {
      const neighbour = live.at(place + i)
      if (neighbour !== undefined) to.add(neighbour)
    }
  }

  #comparePointers(id: Id): void {
    const { live } = this.ring
    const { state, isLive } = this.#seen.get(id) as Seen
    const place = live.place(id)
    const isAlone = live.size === 1 && state.predecessor === null
    put(this.wrongSuccessors, id, isLive && state.successor !== live.at(place + 1))
    put(this.wrongPredecessors, id, isLive && !isAlone && state.predecessor !== live.at(place - 1))
    const isWrong = () => successorsOf(state).some((entry, i) => entry !== live.at(place + 1 + i))
    put(this.#wrongLists, id, isLive && isWrong())
  }

  #compareLists(changed: readonly Id[]): void {
    const { ring } = this
    const knowing = new Set(changed)
    for (const id of changed) for (const one of ring.listedBy(id)) knowing.add(one)
    for (const id of knowing) put(this.#knowSkipped, id, this.#knowsSkipped(id))
    if (this.listLength <= 1) return
    if (!this.hasBase || changed.some((id) => this.#harmsBase(id))) this.#base = this.#findBase()
  }

  #knowsSkipped(id: Id): boolean {
    const { pointers } = this.ring
    const best = this.ring.best(id)
    if (best === null) return false
    const list = [best, ...successorsOf(pointers.get(best) as Pointers)]
    const known = successorsOf(pointers.get(id) as Pointers)
    return known.some((entry) => pointers.has(entry) && isSkipped(entry, list))
  }

  /** Whether a node belongs to the base and is no member any more, or skips a part of the base. */
  #harmsBase(id: Id): boolean {
    const pointers = this.ring.pointers.get(id)
    if (pointers === undefined) return this.#base.has(id)
    return successorsOf(pointers).some((entry, i, list) => {
      const before = i === 0 ? id : (list[i - 1] as Id)
      return inOpen(this.#base.after(before) as Id, before, entry)
    })
  }

  #findBase(): IdCircle {
    const { members, pointers } = this.ring
    const wanted = this.listLength + 1
    if (members.size < wanted) return new IdCircle()
    const found = principals({ members: members.ids, states: pointers })
    if (found.length < wanted) return new IdCircle()
    // Far from one another, so that what happens in one place harms few of them.
    return new IdCircle(Array.from({ length: wanted }, (_, i) => found[Math.floor((i * found.length) / wanted)] as Id))
  }
}

/** Whether a node takes part as before, and points to the same nodes. */
function hasSamePlace(a: Seen, b: Seen): boolean {
  return (
    a.isLive === b.isLive &&
    a.state.successor === b.state.successor &&
    a.state.predecessor === b.state.predecessor &&
    a.state.backups === b.state.backups
  )
}

function put(set: Set<Id>, id: Id, isIn: boolean): void {
  if (isIn) set.add(id)
  else set.delete(id)
}
