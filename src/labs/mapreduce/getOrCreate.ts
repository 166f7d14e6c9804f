/** Returns the value for a key in a Map or WeakMap. If there is none, creates and stores it first. */
export function getOrCreate<K, V>(
  map: { get(key: K): V | undefined; set(key: K, value: V): unknown },
  key: K,
  create: () => NoInfer<V>,
): V {
  const known = map.get(key)
  if (known !== undefined) return known
  const value = create()
  map.set(key, value)
  return value
}

/** Returns a function like `getOrCreate` with its own map. The map is emptied whenever it has reached `maxSize`. */
export function createBoundedCache<V>(maxSize: number): (key: string, create: () => V) => V {
  const cache = new Map<string, V>()
  return (key, create) => {
    if (cache.size >= maxSize && !cache.has(key)) cache.clear()
    return getOrCreate(cache, key, create)
  }
}
