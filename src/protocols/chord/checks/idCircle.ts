import { countIdsBelow, type DhtId, findKeyOwnerIndex } from '../../dht/identifiers.ts'

/** A sorted set of identifiers that wraps around. A search takes O(log n) time, and an insertion O(n). */
export class CircularIdSet {
  readonly #ids: DhtId[]

  /** @param ids The initial identifiers, which must be in ascending order. */
  constructor(ids: Iterable<DhtId> = []) {
    this.#ids = [...ids]
  }

  /** The identifiers in ascending order. */
  get ids(): readonly DhtId[] {
    return this.#ids
  }

  get size(): number {
    return this.#ids.length
  }

  has(id: DhtId): boolean {
    return this.#ids[this.indexAtOrAfter(id)] === id
  }

  add(id: DhtId): void {
    if (!this.has(id)) this.#ids.splice(countIdsBelow(id, this.#ids), 0, id)
  }

  delete(id: DhtId): void {
    if (this.has(id)) this.#ids.splice(this.indexAtOrAfter(id), 1)
  }

  /** Returns the index of `id`, or of the first identifier after it. */
  indexAtOrAfter(id: DhtId): number {
    return findKeyOwnerIndex(id, this.#ids)
  }

  /** Returns the identifier at an index that may wrap around, or undefined if the set is empty. */
  at(index: number): DhtId | undefined {
    const { size } = this
    return this.#ids[index < 0 ? index + size : index >= size ? index % size : index]
  }

  /** Returns `id` if it is in the set, or else the next identifier. */
  atOrAfter(id: DhtId): DhtId | undefined {
    return this.#ids[this.indexAtOrAfter(id)]
  }

  /** Returns the first identifier after `id`, or `id` itself if it is the only element. */
  after(id: DhtId): DhtId | undefined {
    return this.atOrAfter(id + 1)
  }

  /** Returns the last identifier before `id`, or `id` itself if it is the only element. */
  before(id: DhtId): DhtId | undefined {
    return this.at(this.indexAtOrAfter(id) - 1)
  }
}
