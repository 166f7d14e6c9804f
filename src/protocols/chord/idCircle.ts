import { type Id, ownerIndex } from '../dht/identifiers.ts'

/** A sorted set of identifiers that wraps around. A search takes O(log n) time, and an insertion O(n). */
export class IdCircle {
  readonly #ids: Id[]

  /** @param ids must be in ascending order. */
  constructor(ids: Iterable<Id> = []) {
    this.#ids = [...ids]
  }

  /** The identifiers in ascending order. */
  get ids(): readonly Id[] {
    return this.#ids
  }

  get size(): number {
    return this.#ids.length
  }

  has(id: Id): boolean {
    return this.#ids[this.indexAtOrAfter(id)] === id
  }

  add(id: Id): void {
    const place = this.indexAtOrAfter(id)
    if (this.#ids[place] === id) return
    const isLast = place === 0 && this.size > 0 && id > (this.#ids[0] as Id)
    this.#ids.splice(isLast ? this.size : place, 0, id)
  }

  delete(id: Id): void {
    const place = this.indexAtOrAfter(id)
    if (this.#ids[place] === id) this.#ids.splice(place, 1)
  }

  /** Returns the index of `id`, or of the first identifier after it. */
  indexAtOrAfter(id: Id): number {
    return ownerIndex(id, this.#ids)
  }

  /** Returns the identifier at an index that may wrap around, or undefined if the set is empty. */
  at(place: number): Id | undefined {
    const { size } = this
    return this.#ids[place < 0 ? place + size : place >= size ? place % size : place]
  }

  /** Returns `id` if it is in the set, or else the next identifier. */
  atOrAfter(id: Id): Id | undefined {
    return this.#ids[this.indexAtOrAfter(id)]
  }

  /** Returns the first identifier after `id`, or `id` itself if it is the only element. */
  after(id: Id): Id | undefined {
    return this.atOrAfter(id + 1)
  }

  /** Returns the last identifier before `id`, or `id` itself if it is the only element. */
  before(id: Id): Id | undefined {
    return this.at(this.indexAtOrAfter(id) - 1)
  }
}
