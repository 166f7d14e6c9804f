/**
 * Creates a function that groups the positions in a list by the key of each item. A recording's lists only grow, so the
 * function remembers each list and looks only at the items that are new.
 */
export function createAppendOnlyListIndexer<Item, Key>(keyOf: (item: Item) => Key) {
  const indexes = new WeakMap<object, { length: number; positions: Map<Key, number[]> }>()
  return (items: readonly Item[]): ReadonlyMap<Key, readonly number[]> => {
    const { length = 0, positions = new Map<Key, number[]>() } = indexes.get(items) ?? {}
    items.slice(length).forEach((item, offset) => {
      const key = keyOf(item)
      if (!positions.has(key)) positions.set(key, [])
      positions.get(key)?.push(length + offset)
    })
    indexes.set(items, { length: items.length, positions })
    return positions
  }
}
