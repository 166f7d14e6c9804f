/**
 * A shared table behaves like a plain record, but a copy takes constant time and shares its entries with the original.
 * The values are the leaves of a persistent tree: a write copies only the path from the root to one leaf.
 */

type Table<V = unknown> = Record<string, V>
export type TableTreeNode = readonly unknown[]

/**
 * An object with fewer keys is copied normally, because that is cheaper than reading a shared table through a proxy.
 */
const MIN_SHARED_TABLE_SIZE = 32

export const TABLE_BITS_PER_LEVEL = 4
const LEVEL_MASK = (1 << TABLE_BITS_PER_LEVEL) - 1
/** Stored in the tree in place of the value of a deleted key. */
export const DELETED_TABLE_ENTRY = Symbol('deleted')

/** The contents of one shared table. */
class TableVersion {
  /**
   * The keys in insertion order. Copies of a table share this list and only append to it, so only the first `size` keys
   * belong to this copy.
   */
  keys: string[] = []
  positions = new Map<string, number>()
  size = 0
  deletedCount = 0
  root: TableTreeNode = []
  /** Shifting a key's position right by this many bits gives the index of the root's child that contains the key. */
  shift = 0

  /** Returns the position of a key, or -1 if this version does not contain the key. */
  find(key: string): number {
    const position = this.positions.get(key)
    if (position === undefined || position >= this.size) return -1
    return this.deletedCount > 0 && this.at(position) === DELETED_TABLE_ENTRY ? -1 : position
  }

  at(position: number): unknown {
    let node = this.root
    for (let shift = this.shift; shift > 0; shift -= TABLE_BITS_PER_LEVEL)
      node = node[(position >> shift) & LEVEL_MASK] as TableTreeNode
    return node[position & LEVEL_MASK]
  }

  set(key: string, value: unknown): void {
    const position = this.find(key)
    this.#store(position < 0 ? this.#append(key) : position, value)
  }

  delete(key: string): void {
    const position = this.find(key)
    if (position < 0) return
    this.#store(position, DELETED_TABLE_ENTRY)
    if (++this.deletedCount > this.size / 2) this.#rebuild()
  }

  entries(): [string, unknown][] {
    const entries: [string, unknown][] = []
    let hasNumericKey = false
    for (let position = 0; position < this.size; position++) {
      const key = this.keys[position] as string
      const value = this.at(position)
      if (value !== DELETED_TABLE_ENTRY) entries.push([key, value])
      hasNumericKey ||= key.charCodeAt(0) <= '9'.charCodeAt(0)
    }
    // Use the same order as a plain object, which lists integer keys first. The hash of a run depends on this order.
    return hasNumericKey ? Object.entries(Object.fromEntries(entries)) : entries
  }

  #append(key: string): number {
    // Copies share the list of keys. This copy needs its own list if another copy has appended a different key, or
    // if the list already contains this key at another position.
    if (this.keys[this.size] !== key) {
      if (this.keys.length > this.size || this.positions.has(key)) this.#rebuild()
      this.positions.set(key, this.size)
      this.keys.push(key)
    }
    if (this.size >> this.shift > LEVEL_MASK) {
      this.root = [this.root]
      this.shift += TABLE_BITS_PER_LEVEL
    }
    return this.size++
  }

  #store(position: number, value: unknown): void {
    this.root = withLeaf(this.root, this.shift, position, value)
  }

  /** Gives this version its own list of keys, without the deleted keys. */
  #rebuild(): void {
    const entries = this.entries()
    Object.assign(this, new TableVersion())
    for (const [key, value] of entries) this.set(key, value)
  }
}

function withLeaf(node: TableTreeNode | undefined, shift: number, position: number, value: unknown): TableTreeNode {
  const copy = node === undefined ? [] : node.slice()
  const slot = (position >> shift) & LEVEL_MASK
  copy[slot] =
    shift === 0
      ? value
      : withLeaf(copy[slot] as TableTreeNode | undefined, shift - TABLE_BITS_PER_LEVEL, position, value)
  return copy
}

const tableProxyHandler: ProxyHandler<TableVersion> = {
  get(version, key) {
    const position = version.find(key as string)
    return position < 0 ? Reflect.get(Object.prototype, key, {}) : version.at(position)
  },
  set(version, key, value) {
    version.set(key as string, value)
    return true
  },
  deleteProperty(version, key) {
    version.delete(key as string)
    return true
  },
  has: (version, key) => version.find(key as string) >= 0 || key in Object.prototype,
  ownKeys: (version) => version.entries().map(([key]) => key),
  getOwnPropertyDescriptor(version, key) {
    const position = version.find(key as string)
    if (position < 0) return undefined
    return { value: version.at(position), writable: true, enumerable: true, configurable: true }
  },
  getPrototypeOf: () => Object.prototype,
}

const versionsByTable = new WeakMap<object, TableVersion>()
export const tableVersionOf = (table: object) => versionsByTable.get(table)

/** Returns a shallow copy of a record. The copy of a large record is a shared table. */
export function copyRecordWithStructuralSharing(table: Table): Table {
  const original = tableVersionOf(table)
  if (original === undefined && Object.keys(table).length < MIN_SHARED_TABLE_SIZE) return Object.assign({}, table)
  const version = Object.assign(new TableVersion(), original)
  if (original === undefined) for (const key in table) version.set(key, table[key])
  const copy = new Proxy(version, tableProxyHandler) as unknown as Table
  versionsByTable.set(copy, version)
  return copy
}

/** The same as `Object.entries`, but much faster for a shared table. */
export function fastObjectEntries<V>(table: Readonly<Table<V>>): [string, V][] {
  const entries = tableVersionOf(table)?.entries() as [string, V][] | undefined
  // In V8, `Object.entries` is slower than this for a record with hundreds of keys.
  return entries ?? Object.keys(table).map((key) => [key, table[key] as V])
}
