/** Caches a function of a node state or a message. The model checker reuses these objects and never changes them. */
export function cacheByIdentity<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const cache = new WeakMap<K, { readonly value: V }>()
  return (key) => {
    let entry = cache.get(key)
    if (entry === undefined) {
      entry = { value: compute(key) }
      cache.set(key, entry)
    }
    return entry.value
  }
}
