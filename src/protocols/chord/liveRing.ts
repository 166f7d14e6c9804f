import type { World } from '../../engine/kernel/world.ts'
import { type Id, inHalfOpen } from '../dht/identifiers.ts'
import { IdCircle } from './idCircle.ts'
import type { ChordState } from './messages.ts'
import type { Pointers } from './state.ts'
import { findCycles } from './survey.ts'

/**
 * A run of members that each point to the next member. The last member points into another segment, or back to the
 * first member.
 */
interface Stretch {
  readonly first: Id
  readonly last: Id
}

const NOBODY: readonly Id[] = []

/**
 * Incrementally tracks which nodes are alive, which are members, and which members form a ring. It gives the same
 * results as `surveyRing`, which inspects all nodes.
 *
 * For almost every member, the best successor is the next member. The exceptions (`#irregular`) divide the members into
 * segments, so the cycle search needs to visit only the exceptions.
 */
export class LiveRing {
  readonly live: IdCircle
  readonly members: IdCircle
  /** The last seen pointers of each member. */
  readonly pointers = new Map<Id, Pointers>()
  /** For each node, the members whose successor lists contain it. */
  readonly #listedBy = new Map<Id, Set<Id>>()
  readonly #best = new Map<Id, Id | null>()
  readonly #irregular = new Set<Id>()
  #cutOff = 0
  /** The number of membership changes so far. */
  #changes = 0
  /** The segments that are part of a cycle, sorted by their last member. */
  #segments: readonly Stretch[] | undefined
  #cycles = 0

  /** @param nodes the live nodes. */
  constructor(nodes: Iterable<readonly [Id, Pointers]>) {
    const all = [...nodes].sort(([a], [b]) => a - b)
    const members = all.filter(([, { successor }]) => successor !== null)
    this.live = new IdCircle(all.map(([id]) => id))
    this.members = new IdCircle(members.map(([id]) => id))
    for (const [id, { successor, backups }] of members) this.pointers.set(id, { successor, backups })
    for (const [id] of members) {
      this.#indexList(id)
      this.#updateBestSuccessor(id)
    }
  }

  static of(world: World<ChordState>): LiveRing {
    const live = (world.addresses as readonly Id[]).filter((id) => world.status(id) === 'up')
    return new LiveRing(live.map((id) => [id, world.state(id) as ChordState]))
  }

  /** The number of members that have no live member in their successor list. */
  get cutOff(): number {
    return this.#cutOff
  }

  /** The number of rings. */
  get cycles(): number {
    this.#findSegments()
    return this.#cycles
  }

  /** Returns the first live member in a member's successor list. */
  bestSuccessor(id: Id): Id | null {
    return this.#best.get(id) ?? null
  }

  listedBy(id: Id): Iterable<Id> {
    return this.#listedBy.get(id) ?? NOBODY
  }

  /** Returns the ring member at or after a key, which is where a lookup around the ring ends. */
  owner(key: Id): Id | undefined {
    const member = this.members.atOrAfter(key)
    if (member === undefined || this.#irregular.size === 0) return member
    const stretches = this.#findSegments()
    const { first, last } = stretches.find((one) => one.last >= member) ?? stretches[0] ?? {}
    if (first === undefined || last === undefined) return undefined
    return member === last || !inHalfOpen(first, member, last) ? member : first
  }

  /**
   * Whether each ring member's best successor is the next ring member.
   *
   * @param exceptAlone whether to ignore members that point to themselves.
   */
  isOrdered(exceptAlone: boolean): boolean {
    const stretches = this.#findSegments()
    return stretches.every(({ last }, i) => {
      const best = this.#best.get(last)
      return best === stretches[(i + 1) % stretches.length]?.first || (exceptAlone && best === last)
    })
  }

  /** A string that changes whenever the set of ring members changes. */
  get signature(): string {
    const stretches = this.#findSegments().map(({ first, last }) => `${first}-${last}`)
    return `${this.#changes} ${this.#cycles} ${stretches.join(' ')}`
  }

  /**
   * Records a node's current state. Returns whether its membership or its successor list changed, or undefined if
   * neither did.
   */
  updateNode(id: Id, isLive: boolean, now: Pointers): 'membership' | 'list' | undefined {
    if (isLive !== this.live.has(id)) {
      if (isLive) this.live.add(id)
      else this.live.delete(id)
    }
    const before = this.pointers.get(id)
    const isMember = isLive && now.successor !== null
    if (isMember && before !== undefined && isSame(before, now)) return undefined
    if (!isMember && before === undefined) return undefined
    this.#segments = undefined
    if (before !== undefined) this.#unindexList(id, before)
    if (isMember) {
      this.pointers.set(id, { successor: now.successor, backups: now.backups })
      this.#indexList(id)
    } else this.pointers.delete(id)
    if (isMember === (before !== undefined)) {
      this.#updateBestSuccessor(id)
      return 'list'
    }
    this.#updateMembership(id, isMember)
    return 'membership'
  }

  #updateMembership(id: Id, comes: boolean): void {
    this.#changes++
    if (comes) {
      this.members.add(id)
      this.#updateBestSuccessor(id)
    } else {
      this.members.delete(id)
      if (this.#best.get(id) === null) this.#cutOff--
      this.#best.delete(id)
      this.#irregular.delete(id)
    }
    for (const one of this.listedBy(id)) this.#updateBestSuccessor(one)
    const before = this.members.before(id)
    if (before !== undefined) this.#updateIrregular(before)
  }

  #indexList(id: Id): void {
    const { successor, backups } = this.pointers.get(id) as Pointers
    for (const one of [successor as Id, ...backups]) {
      const others = this.#listedBy.get(one)
      if (others === undefined) this.#listedBy.set(one, new Set([id]))
      else others.add(id)
    }
  }

  #unindexList(id: Id, { successor, backups }: Pointers): void {
    for (const one of [successor as Id, ...backups]) this.#listedBy.get(one)?.delete(id)
  }

  /** Recomputes the best successor of a member. */
  #updateBestSuccessor(id: Id): void {
    const { successor, backups } = this.pointers.get(id) as Pointers
    const isMember = (one: Id) => this.pointers.has(one)
    const best = isMember(successor as Id) ? (successor as Id) : (backups.find(isMember) ?? null)
    if (this.#best.get(id) === null) this.#cutOff--
    if (best === null) this.#cutOff++
    this.#best.set(id, best)
    this.#updateIrregular(id)
  }

  #updateIrregular(id: Id): void {
    if (this.#best.get(id) === this.members.after(id)) this.#irregular.delete(id)
    else this.#irregular.add(id)
  }

  #findSegments(): readonly Stretch[] {
    this.#segments ??= this.#computeSegments()
    return this.#segments
  }

  #computeSegments(): Stretch[] {
    if (this.#irregular.size === 0) {
      this.#cycles = this.members.size === 0 ? 0 : 1
      return []
    }
    const ends = new IdCircle([...this.#irregular].sort((a, b) => a - b))
    /** Maps each irregular member to the end of the segment that it points into. */
    const next = new Map(
      ends.ids.map((id) => {
        const best = this.bestSuccessor(id)
        return [id, best === null ? null : (ends.atOrAfter(best) as Id)]
      }),
    )
    const cycles = findCycles(ends.ids, next)
    this.#cycles = cycles.length
    return cycles
      .flat()
      .map((id) => ({ first: this.bestSuccessor(id) as Id, last: next.get(id) as Id }))
      .sort((a, b) => a.last - b.last)
  }
}

function isSame(a: Pointers, b: Pointers): boolean {
  if (a.successor !== b.successor) return false
  if (a.backups === b.backups) return true
  return a.backups.length === b.backups.length && a.backups.every((one, i) => one === b.backups[i])
}
