/**
 * A 64-bit hash of a state vector, computed as the sum of one hash per call of `add`. A sum ignores order. So numbers
 * that are added with the same `index`, such as the messages in flight, are hashed as an unordered collection.
 */
export class StateVectorHash {
  low = 0
  high = 0

  add(index: number, number: number): void {
    let a = Math.imul(number + 0x9e3779b9, 0x85ebca6b) ^ Math.imul(index + 1, 0xc2b2ae35)
    a = Math.imul(a ^ (a >>> 15), 0x2c1b3c6d)
    a = Math.imul(a ^ (a >>> 12), 0x297a2d39)
    let b = Math.imul(a ^ number, 0x1b873593) ^ (index << 20)
    b = Math.imul(b ^ (b >>> 16), 0xcc9e2d51)
    this.low = (this.low + (a ^ (a >>> 15))) | 0
    this.high = (this.high + (b ^ (b >>> 13))) | 0
  }

  isLess(than: StateVectorHash): boolean {
    return this.low < than.low || (this.low === than.low && this.high < than.high)
  }
}

/**
 * The visited states. Each is stored as a 64-bit hash, with the transition that first reached it. Two states with the
 * same hash count as one. Among a million states, the chance of a collision is about one in 37 million.
 */
export class VisitedStateSet {
  #size = 0
  #low = new Int32Array(1024)
  #high = new Int32Array(1024)
  /** The parent of each state. `#event` holds the transition from the parent. */
  #parent = new Int32Array(1024)
  #event = new Uint32Array(1024)
  /** An open-addressing hash table of state indices plus one. 0 marks a free slot. */
  #table = new Int32Array(4096)

  get size(): number {
    return this.#size
  }

  /** Returns the index of a state. A new state is appended and gets the highest index. */
  add({ low, high }: StateVectorHash, parent: number, event: number): number {
    const mask = this.#table.length - 1
    let slot = low & mask
    for (let found = this.#table[slot] as number; found !== 0; found = this.#table[slot] as number) {
      if (this.#low[found - 1] === low && this.#high[found - 1] === high) return found - 1
      slot = (slot + 1) & mask
    }
    const index = this.#size++
    if (index === this.#low.length) this.#grow()
    this.#low[index] = low
    this.#high[index] = high
    this.#parent[index] = parent
    this.#event[index] = event
    this.#table[slot] = index + 1
    if (this.#size * 2 > this.#table.length) this.#rehash()
    return index
  }

  /** Returns the transitions from the initial state to this state, in order. */
  pathTo(index: number): number[] {
    const events: number[] = []
    for (let at = index; (this.#parent[at] as number) >= 0; at = this.#parent[at] as number)
      events.push(this.#event[at] as number)
    return events.reverse()
  }

  #grow(): void {
    const longer = <A extends Int32Array | Uint32Array>(old: A, next: A): A => {
      next.set(old)
      return next
    }
    const length = 2 * this.#low.length
    this.#low = longer(this.#low, new Int32Array(length))
    this.#high = longer(this.#high, new Int32Array(length))
    this.#parent = longer(this.#parent, new Int32Array(length))
    this.#event = longer(this.#event, new Uint32Array(length))
  }

  #rehash(): void {
    const table = new Int32Array(4 * this.#table.length)
    const mask = table.length - 1
    for (let index = 0; index < this.#size; index++) {
      let slot = (this.#low[index] as number) & mask
      while (table[slot] !== 0) slot = (slot + 1) & mask
      table[slot] = index + 1
    }
    this.#table = table
  }
}
