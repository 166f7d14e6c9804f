/** Adds up one quantity of all items. */
export const sumOverItems = <Item>(items: readonly Item[], quantityOf: (item: Item, index: number) => number): number =>
  items.reduce((sum, item, index) => sum + quantityOf(item, index), 0)

export const sumOfField = <Field extends string>(items: readonly Record<Field, number>[], field: Field): number =>
  items.reduce((sum, item) => sum + item[field], 0)

/** Looks up a key, and ignores inherited properties such as `constructor`. */
export const getOwnPropertyValue = <Value>(table: Readonly<Record<string, Value>>, key: string): Value | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined

/** Returns a record with the same keys, in which each value is replaced with the result of `transform`. */
export function mapRecordValues<Key extends string, From, To>(
  record: Readonly<Record<Key, From>>,
  transform: (value: From, index: number) => To,
): Record<Key, To> {
  const entries = Object.entries<From>(record).map(([key, value], index) => [key, transform(value, index)])
  return Object.fromEntries(entries)
}

/** Omits the fields that are undefined. Such a field would otherwise appear in states, messages and results. */
export const withoutUndefinedFields = <const T extends object>(fields: T): T =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as T

/** Returns the value that a `Map` or `WeakMap` holds for a key. A missing value is computed and stored first. */
export function getOrCompute<K, V>(
  cache: { get(key: K): V | undefined; set(key: K, value: V): unknown },
  key: K,
  compute: () => NoInfer<V>,
): V {
  const known = cache.get(key)
  if (known !== undefined) return known
  const value = compute()
  cache.set(key, value)
  return value
}

/** Caches the results of a function by the identity of its argument, so the argument must never be modified. */
export function cacheByIdentity<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const cache = new WeakMap<K, V>()
  return (key) => {
    const known = cache.get(key)
    if (known !== undefined || cache.has(key)) return known as V
    const value = compute(key)
    cache.set(key, value)
    return value
  }
}

/** Returns a function like `getOrCompute` with its own map. The map is emptied whenever it has reached `maxSize`. */
export function createBoundedCache<V>(maxSize: number): (key: string, create: () => V) => V {
  const cache = new Map<string, V>()
  return (key, create) => {
    if (cache.size >= maxSize && !cache.has(key)) cache.clear()
    return getOrCompute(cache, key, create)
  }
}

/** Adds the item to the set if the condition is true, and removes it otherwise. */
export function updateSetMembership<Item>(condition: boolean, set: Set<Item>, item: Item): void {
  if (condition) set.add(item)
  else set.delete(item)
}
