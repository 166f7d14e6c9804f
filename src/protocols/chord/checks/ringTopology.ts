import type { World } from '../../../engine/kernel/world.ts'
import { ascendingBy, haveSameItemsInOrder } from '../../../engine/text/collections.ts'
import { updateSetMembership } from '../../collections.ts'
import { type DhtId, inHalfOpenInterval, sortIdsAscending } from '../../dht/identifiers.ts'
import { liveDhtNodes } from '../../dht/liveNodes.ts'
import type { ChordState } from '../messages.ts'
import type { SuccessorPointers } from '../state.ts'
import { successorListOf } from '../state.ts'
import { CircularIdSet } from './idCircle.ts'
import { findBestSuccessor, findSuccessorCycles } from './ringSurvey.ts'

/**
 * A sequence of ring nodes that are adjacent in identifier order. Each node's first live successor is the next node of
 * the sequence. The last node's first live successor may be in any segment, including this one.
 */
interface Segment {
  readonly first: DhtId
  readonly last: DhtId
}

/**
 * Tracks which nodes are alive, which have joined (the members), and which members form a ring. It gives the same
 * results as `analyzeChordRing`, without inspecting all nodes after each step.
 *
 * For almost every member, the first live successor is the next member in identifier order. The few exceptions are
 * stored in `#irregular`. The search for cycles visits only these exceptions.
 */
export class ChordRingTopology {
  readonly live: CircularIdSet
  readonly members: CircularIdSet
  /** The last seen pointers of each member. */
  readonly pointers = new Map<DhtId, SuccessorPointers>()
  /** For each node, the members whose successor lists contain it. */
  readonly #listedBy = new Map<DhtId, Set<DhtId>>()
  readonly #best = new Map<DhtId, DhtId | null>()
  readonly #irregular = new Set<DhtId>()
  /** The number of members that have no live member in their successor list. */
  cutOff = 0
  /** Counts how often a node has become or stopped being a member, so that `signature` changes each time. */
  #changes = 0
  /**
   * The segments that are part of a ring, sorted by their last member. Undefined after a change, until they are needed
   * again.
   */
  #segments: readonly Segment[] | undefined
  #cycles = 0

  constructor(world: World<ChordState>) {
    this.live = new CircularIdSet(liveDhtNodes(world))
    for (const id of this.live.ids) {
      const { successor, backups } = world.state(id) as ChordState
      if (successor !== null) this.pointers.set(id, { successor, backups })
    }
    this.members = new CircularIdSet(this.pointers.keys())
    for (const id of this.members.ids) {
      this.#indexList(id)
      this.#updateBestSuccessor(id)
    }
  }

  /** The number of separate rings that the successor pointers form. */
  get cycles(): number {
    this.#findSegments()
    return this.#cycles
  }

  /** Returns the first live member in a member's successor list. */
  bestSuccessor(id: DhtId): DhtId | null {
    return this.#best.get(id) ?? null
  }

  listedBy(id: DhtId): Iterable<DhtId> {
    return this.#listedBy.get(id) ?? []
  }

  /** Returns the ring member at or after a key, which is where a lookup around the ring ends. */
  owner(key: DhtId): DhtId | undefined {
    const member = this.members.atOrAfter(key)
    if (member === undefined || this.#irregular.size === 0) return member
    const segments = this.#findSegments()
    const { first, last } = segments.find((segment) => segment.last >= member) ?? segments[0] ?? {}
    if (first === undefined || last === undefined) return undefined
    return member === last || !inHalfOpenInterval(first, member, last) ? member : first
  }

  /**
   * Whether each ring member's best successor is the next ring member.
   *
   * @param exceptAlone whether to ignore members that point to themselves.
   */
  isOrdered(exceptAlone: boolean): boolean {
    const segments = this.#findSegments()
    return segments.every(({ last }, i) => {
      const best = this.#best.get(last)
      return best === segments[(i + 1) % segments.length]?.first || (exceptAlone && best === last)
    })
  }

  /** A string that changes whenever the set of ring members changes. */
  get signature(): string {
    const segments = this.#findSegments().map(({ first, last }) => `${first}-${last}`)
    return `${this.#changes} ${this.#cycles} ${segments.join(' ')}`
  }

  /** Records a node's current state. Returns whether its membership or its successor list changed. */
  updateNode(id: DhtId, isLive: boolean, now: SuccessorPointers): boolean {
    if (isLive) this.live.add(id)
    else this.live.delete(id)
    const before = this.pointers.get(id)
    const isMember = isLive && now.successor !== null
    if (before === undefined ? !isMember : isMember && isSame(before, now)) return false
    this.#segments = undefined
    if (before !== undefined) for (const entry of successorListOf(before)) this.#listedBy.get(entry)?.delete(id)
    if (isMember) {
      this.pointers.set(id, { successor: now.successor, backups: now.backups })
      this.#indexList(id)
    } else this.pointers.delete(id)
    if (isMember && before !== undefined) this.#updateBestSuccessor(id)
    else this.#updateMembership(id, isMember)
    return true
  }

  #updateMembership(id: DhtId, isAdded: boolean): void {
    this.#changes++
    if (isAdded) {
      this.members.add(id)
      this.#updateBestSuccessor(id)
    } else {
      this.members.delete(id)
      if (this.#best.get(id) === null) this.cutOff--
      this.#best.delete(id)
      this.#irregular.delete(id)
    }
    for (const one of this.listedBy(id)) this.#updateBestSuccessor(one)
    const before = this.members.before(id)
    if (before !== undefined) this.#updateIrregular(before)
  }

  #indexList(id: DhtId): void {
    for (const entry of successorListOf(this.pointers.get(id) as SuccessorPointers))
      this.#listedBy.set(entry, (this.#listedBy.get(entry) ?? new Set<DhtId>()).add(id))
  }

  #updateBestSuccessor(id: DhtId): void {
    const best = findBestSuccessor(this.pointers.get(id) as SuccessorPointers, this.pointers)
    if (this.#best.get(id) === null) this.cutOff--
    if (best === null) this.cutOff++
    this.#best.set(id, best)
    this.#updateIrregular(id)
  }

  #updateIrregular(id: DhtId): void {
    updateSetMembership(this.#best.get(id) !== this.members.after(id), this.#irregular, id)
  }

  #findSegments(): readonly Segment[] {
    this.#segments ??= this.#computeSegments()
    return this.#segments
  }

  #computeSegments(): Segment[] {
    if (this.#irregular.size === 0) {
      this.#cycles = this.members.size === 0 ? 0 : 1
      return []
    }
    const ends = new CircularIdSet(sortIdsAscending(this.#irregular))
    /** For each member in `#irregular`, the next such member that is reached by following successor pointers. */
    const next = new Map(
      ends.ids.map((id) => {
        const best = this.bestSuccessor(id)
        return [id, best === null ? null : (ends.atOrAfter(best) as DhtId)]
      }),
    )
    const cycles = findSuccessorCycles(ends.ids, next)
    this.#cycles = cycles.length
    return cycles
      .flat()
      .map((id) => ({ first: this.bestSuccessor(id) as DhtId, last: next.get(id) as DhtId }))
      .sort(ascendingBy('last'))
  }
}

function isSame(a: SuccessorPointers, b: SuccessorPointers): boolean {
  if (a.successor !== b.successor) return false
  if (a.backups === b.backups) return true
  return haveSameItemsInOrder(a.backups, b.backups)
}
