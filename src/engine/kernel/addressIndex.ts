import type { Address } from './role.ts'

/**
 * Maps addresses to node indices. Every message needs this lookup, so it must be fast.
 *
 * Small integer addresses, as in a run with a million numbered nodes, use an array, which needs one memory access. The
 * array has at most a few entries per node. Larger integers, such as hashed identifiers, use a typed-array hash table,
 * which needs one memory access where a Map needs several. Strings and all other numbers use a Map.
 */
export class NodeAddressIndex {
  /** Maps an address to its node index plus one. Zero means that there is no such node. */
  #table = new Int32Array(64)
  readonly #sparse = new Uint32HashTable()
  readonly #others = new Map<Address, number>()

  /** Returns the node's index, or undefined if there is no such node. */
  find(address: Address): number | undefined {
    const table = this.#table
    if (!isUint32(address)) return this.#others.get(address)
    if (address < table.length) {
      const entry = table[address] as number
      if (entry > 0) return entry - 1
    }
    return this.#sparse.find(address)
  }

  /** Registers the address of a node. Indices must be consecutive, starting at 0. */
  add(address: Address, index: number): void {
    if (!isUint32(address)) this.#others.set(address, index)
    else if (this.#isForTable(address, index)) this.#table[address] = index + 1
    else this.#sparse.add(address, index)
  }

  #isForTable(address: number, index: number): boolean {
    while (address >= this.#table.length) {
      if (this.#table.length > 2 * index) return false
      const longer = new Int32Array(this.#table.length * 2)
      longer.set(this.#table)
      this.#table = longer
    }
    return true
  }
}

function isUint32(address: Address): address is number {
  return typeof address === 'number' && address >>> 0 === address
}

/**
 * A hash table from unsigned 32-bit integers to small integers. It uses open addressing with linear probing and is at
 * most half full. Each key may be added only once. A key and its value are adjacent, so one memory access loads both.
 */
class Uint32HashTable {
  /** Pairs of a key and its value plus one. A stored value of zero marks a free slot. */
  #entries = new Int32Array(128)
  #count = 0

  find(key: number): number | undefined {
    const entries = this.#entries
    const last = entries.length - 2
    for (let at = hashOf(key) << 1; ; at += 2) {
      const value = entries[(at & last) + 1] as number
      if (value === 0) return undefined
      if (entries[at & last] === (key | 0)) return value - 1
    }
  }

  add(key: number, value: number): void {
    if (4 * (this.#count + 1) > this.#entries.length) this.#grow()
    this.#count++
    this.#put(key, value + 1)
  }

  #put(key: number, entry: number): void {
    const entries = this.#entries
    const last = entries.length - 2
    let at = hashOf(key) << 1
    while (entries[(at & last) + 1] !== 0) at += 2
    entries[at & last] = key
    entries[(at & last) + 1] = entry
  }

  #grow(): void {
    const entries = this.#entries
    this.#entries = new Int32Array(2 * entries.length)
    for (let i = 0; i < entries.length; i += 2) {
      if (entries[i + 1] !== 0) this.#put(entries[i] as number, entries[i + 1] as number)
    }
  }
}

/** The finalizer of MurmurHash3, which spreads keys over all 32 bits. */
function hashOf(key: number): number {
  let hash = key | 0
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return (hash ^ (hash >>> 16)) >>> 0
}
