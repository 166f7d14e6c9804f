/** JavaScript source that defines `traceReads`, which calls an invariant and lists the state values that it reads. */
export const INVARIANT_READ_TRACER_SCRIPT = `
const traceReads = (check, states) => {
  const [reads, proxies] = [new Map(), new Map()]
  const trace = (value, path) => {
    if (typeof value !== 'object' || value === null) return value
    const note = (read) => reads.set(stringify(read), read)
    const noteKey = (key) => {
      const isInherited = key in value && !Object.hasOwn(value, key)
      if (typeof key === 'string' && !isInherited && key !== 'toJSON') note({ path: [...path, key] })
    }
    if (!proxies.has(value))
      proxies.set(value, new Proxy(value, {
        get: (_, key) => (noteKey(key), trace(value[key], [...path, key])),
        has: (_, key) => (noteKey(key), key in value),
        getOwnPropertyDescriptor: (_, key) => (noteKey(key), Reflect.getOwnPropertyDescriptor(value, key)),
        ownKeys: () => (note({ path, isKeys: true }), Reflect.ownKeys(value)),
      }))
    return proxies.get(value)
  }
  // The ordinary check reports exceptions.
  try { check(trace(states, [])) } catch {}
  return [...reads.values()]
}
`
