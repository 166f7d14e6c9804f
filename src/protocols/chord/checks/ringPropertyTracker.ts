import type { RunningWorld } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { sampleEvenly } from '../../../engine/text/collections.ts'
import { updateSetMembership } from '../../collections.ts'
import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import type { ChordConfig } from '../config.ts'
import type { ChordKeyValueStore, ChordMessage, ChordState } from '../messages.ts'
import { EMPTY_KEY_VALUE_STORE, emptyChordState, keysTransferredByMessage, successorListOf } from '../state.ts'
import { FingerCorrectnessTracker } from './fingerTracker.ts'
import { CircularIdSet } from './idCircle.ts'
import { KeyLocationTracker } from './keyLocationTracker.ts'
import { findPrincipalNodes, knowsNodeThatSuccessorSkips } from './ringSurvey.ts'
import { ChordRingTopology } from './ringTopology.ts'

/** The last observed state of a node. */
interface NodeSnapshot {
  readonly state: ChordState
  readonly isLive: boolean
}

const UNSEEN: NodeSnapshot = { state: emptyChordState(), isLive: false }

/**
 * Keeps the data for checking Chord's properties up to date during a run. It stores which nodes have wrong pointers.
 * After a step, it checks only the changed node and its neighbors, not the whole ring.
 *
 * Changes are detected with `===`, so node states must not be modified in place.
 */
export class RingPropertyTracker {
  readonly ring: ChordRingTopology
  /** Undefined if the world has no configuration, because fingers cannot be checked without the number of bits. */
  readonly fingers: FingerCorrectnessTracker | undefined
  /** The live nodes whose pointers differ from those of an ideal ring. */
  readonly wrongSuccessors = new Set<DhtId>()
  readonly wrongPredecessors = new Set<DhtId>()
  /** The number of nodes that have joined, including those that have since crashed or left. */
  joined = 0
  /** The length of the longest successor list (r). */
  listLength = 0
  readonly #world: RunningWorld<ChordState>
  #steps: number
  readonly #seen = new Map<DhtId, NodeSnapshot>()
  readonly keys: KeyLocationTracker
  readonly #wrongLists = new Set<DhtId>()
  /** Maps each successor list length to the number of live nodes with that length. */
  readonly #lengths = new Map<number, number>()
  /**
   * The members whose successor list contains a live node that their successor's list skips. For example, node 8 is in
   * this set if its list is [15, 20] and the list of node 15 is [32, 35], which skips node 20.
   */
  readonly #knowSkipped = new Set<DhtId>()
  /**
   * Zave's "stable base": r + 1 members that no successor list skips, where r is `listLength`. Empty if there are too
   * few such members. The set is kept until a change makes it invalid.
   */
  #base = new CircularIdSet()

  constructor(world: RunningWorld<ChordState>) {
    this.#world = world
    this.#steps = world.steps
    this.ring = new ChordRingTopology(world)
    const config = world.config as ChordConfig | undefined
    this.fingers = config && new FingerCorrectnessTracker(world, this.ring.live, config.bits)
    this.keys = new KeyLocationTracker(this.ring, (id) => this.#seen.get(id)?.state.keys)
    this.#applyChanges(world.addresses as readonly DhtId[])
    for (const message of world.messagesInFlight()) this.sent(message as ChordMessage)
  }

  /** Records the keys that a newly sent message carries, so that keys in flight are checked too. */
  sent(message: ChordMessage): void {
    this.keys.replace(EMPTY_KEY_VALUE_STORE, keysTransferredByMessage(message))
  }

  /** Records that a message is no longer in flight, so that its keys no longer count as being in the network. */
  ended(message: ChordMessage): void {
    this.keys.replace(keysTransferredByMessage(message), EMPTY_KEY_VALUE_STORE)
  }

  /** Checks again the nodes that have taken a step since the last call. */
  update(): void {
    const touched = this.#world.touchedSince(this.#steps) as Iterable<DhtId>
    this.#steps = this.#world.steps
    let changed: DhtId[] | undefined
    for (const id of touched) {
      if (!this.#hasRelevantChange(id)) continue
      changed ??= []
      changed.push(id)
    }
    if (changed !== undefined) this.#applyChanges(changed)
    this.fingers?.update(touched)
  }

  /** Whether a node's liveness, pointers or keys have changed. Most steps change only its pending requests. */
  #hasRelevantChange(id: DhtId): boolean {
    const before = this.#seen.get(id)
    const state = this.#world.state(id) as ChordState
    const isLive = isNodeUp(this.#world, id)
    if (before === undefined || isLive !== before.isLive || state.keys !== before.state.keys) return true
    return !hasSamePointers({ state, isLive }, before)
  }

  /** Whether some node A points to a node B whose successor list skips a live node that is in A's list. */
  get skipsKnownNodes(): boolean {
    return this.listLength > 1 && this.#knowSkipped.size > 0
  }

  /** Whether a live node has a wrong pointer, or a shorter list than other nodes. */
  get hasWrongPointers(): boolean {
    if (this.wrongSuccessors.size > 0 || this.wrongPredecessors.size > 0) return true
    if (this.listLength <= 1) return false
    return this.#wrongLists.size > 0 || this.#lengths.get(this.listLength) !== this.ring.live.size
  }

  /** Whether Zave's "stable base" exists: more than `listLength` members that no successor list skips. */
  get hasBase(): boolean {
    return this.#base.size > this.listLength
  }

  #applyChanges(touched: Iterable<DhtId>): void {
    const isFirst = this.#seen.size === 0
    const stores: (readonly [ChordKeyValueStore, ChordKeyValueStore])[] = []
    /** The nodes whose pointers may have become wrong or correct. */
    const toRecheck = new Set<DhtId>()
    /** The nodes whose successor list or membership has changed. */
    const changedLists: DhtId[] = []
    for (const id of touched) {
      const before = this.#seen.get(id) ?? UNSEEN
      const now = { state: this.#world.state(id) as ChordState, isLive: isNodeUp(this.#world, id) }
      if (now.state === before.state && now.isLive === before.isLive) continue
      this.#seen.set(id, now)
      if (now.state.keys !== before.state.keys) stores.push([before.state.keys, now.state.keys])
      if (!isFirst && hasSamePointers(now, before)) continue
      this.#count(before, -1)
      this.#count(now, 1)
      toRecheck.add(id)
      const hasListChanged = this.ring.updateNode(id, now.isLive, now.state)
      if (hasListChanged || isFirst) changedLists.push(id)
      if (now.isLive !== before.isLive && !isFirst) this.#addNeighbors(id, toRecheck)
    }
    for (const [before, now] of stores) this.keys.replace(before, now)
    for (const id of toRecheck) this.#comparePointers(id)
    if (changedLists.length > 0) this.#compareLists(changedLists)
  }

  #count({ state, isLive }: NodeSnapshot, delta: 1 | -1): void {
    if (state.successor !== null) this.joined += delta
    if (!isLive) return
    const { length } = successorListOf(state)
    const count = (this.#lengths.get(length) ?? 0) + delta
    if (count === 0) this.#lengths.delete(length)
    else this.#lengths.set(length, count)
    if (length >= this.listLength) this.listLength = Math.max(0, ...this.#lengths.keys())
  }

  /** Adds the neighbors of a node that has appeared or disappeared, because their correct pointers have changed. */
  #addNeighbors(id: DhtId, to: Set<DhtId>): void {
    const { live } = this.ring
    const index = live.indexAtOrAfter(id)
    for (let i = -Math.min(this.listLength, live.size); i <= 1; i++) {
      const neighbour = live.at(index + i)
      if (neighbour !== undefined) to.add(neighbour)
    }
  }

  #comparePointers(id: DhtId): void {
    const { live } = this.ring
    const { state, isLive } = this.#seen.get(id) as NodeSnapshot
    const index = live.indexAtOrAfter(id)
    const isAlone = live.size === 1 && state.predecessor === null
    updateSetMembership(isLive && state.successor !== live.at(index + 1), this.wrongSuccessors, id)
    updateSetMembership(isLive && !isAlone && state.predecessor !== live.at(index - 1), this.wrongPredecessors, id)
    const hasWrongList = isLive && successorListOf(state).some((entry, i) => entry !== live.at(index + 1 + i))
    updateSetMembership(hasWrongList, this.#wrongLists, id)
  }

  #compareLists(changed: readonly DhtId[]): void {
    const { ring } = this
    const knowing = new Set(changed)
    for (const id of changed) for (const one of ring.listedBy(id)) knowing.add(one)
    for (const id of knowing) updateSetMembership(this.#knowsSkipped(id), this.#knowSkipped, id)
    if (this.listLength <= 1) return
    if (!this.hasBase || changed.some((id) => this.#invalidatesBase(id))) this.#base = this.#findBase()
  }

  #knowsSkipped(id: DhtId): boolean {
    const best = this.ring.bestSuccessor(id)
    return best !== null && knowsNodeThatSuccessorSkips(id, best, this.ring.pointers)
  }

  /**
   * Whether a change at node `id` makes `#base` invalid. This happens if the node is in `#base` but is no longer a
   * member, or if its successor list now skips a node in `#base`.
   */
  #invalidatesBase(id: DhtId): boolean {
    const pointers = this.ring.pointers.get(id)
    if (pointers === undefined) return this.#base.has(id)
    return successorListOf(pointers).some((entry, i, list) => {
      const before = i === 0 ? id : (list[i - 1] as DhtId)
      return inOpenInterval(this.#base.after(before) as DhtId, before, entry)
    })
  }

  #findBase(): CircularIdSet {
    const { members, pointers } = this.ring
    const wanted = this.listLength + 1
    const principals = members.size < wanted ? [] : findPrincipalNodes({ members: members.ids, states: pointers })
    // Choose evenly spaced nodes, so that a change in one part of the ring affects few of them.
    return new CircularIdSet(principals.length < wanted ? [] : sampleEvenly(principals, wanted))
  }
}

/** Whether two snapshots of a node have the same liveness and pointers. */
function hasSamePointers(a: NodeSnapshot, b: NodeSnapshot): boolean {
  return (
    a.isLive === b.isLive &&
    a.state.successor === b.state.successor &&
    a.state.predecessor === b.state.predecessor &&
    a.state.backups === b.state.backups
  )
}
