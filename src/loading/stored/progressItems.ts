import * as v from 'valibot'

/** Returns the items of a stored list that match the schema, so that one damaged item does not lose the others. */
export function keepValidItems<Item>(schema: v.GenericSchema<Item>, items: unknown): Item[] {
  return Array.isArray(items) ? items.filter((item) => v.is(schema, item)) : []
}

/**
 * Merges imported items with the items of this browser, which count as newer and come last.
 *
 * @param combine merges two items with the same key. By default, the local item is kept.
 */
export function mergeProgressItems<Item>(
  imported: readonly Item[],
  local: readonly Item[],
  keyOf: (item: Item) => unknown,
  combine = (_imported: Item, local: Item) => local,
): Item[] {
  const merged = new Map<unknown, Item>()
  for (const item of [...imported, ...local]) {
    const key = keyOf(item)
    const earlier = merged.get(key)
    merged.delete(key)
    merged.set(key, earlier === undefined ? item : combine(earlier, item))
  }
  return [...merged.values()]
}
