/**
 * JavaScript that runs before an exported function. It adds the methods that QuickJS has and Node.js 20 lacks, and
 * replaces the locale methods, because QuickJS has no locales.
 */
export const SANDBOX_POLYFILL_SOURCE = String.raw`const define = (target, methods) => {
  for (const [name, value] of Object.entries(methods))
    Object.defineProperty(target, name, { value, writable: true, configurable: true })
}
const addMissing = (target, methods) =>
  define(target, Object.fromEntries(Object.entries(methods).filter(([name]) => !(name in target))))

define(String.prototype, {
  localeCompare(other) {
    const [a, b] = [this, other].map((text) => Array.from(String(text).normalize(), (c) => c.codePointAt(0)))
    const i = a.findIndex((code, at) => code !== b[at])
    return i < 0 || i === b.length ? Math.sign(a.length - b.length) : a[i] - b[i]
  },
  toLocaleLowerCase: String.prototype.toLowerCase,
  toLocaleUpperCase: String.prototype.toUpperCase,
})
define(Number.prototype, { toLocaleString() { return String(this) } })

for (const { prototype } of [Map, WeakMap])
  addMissing(prototype, {
    getOrInsert(key, value) { return this.getOrInsertComputed(key, () => value) },
    getOrInsertComputed(key, compute) {
      if (!this.has(key)) this.set(key, compute(key))
      return this.get(key)
    },
  })
addMissing(Map, {
  groupBy(items, keyOf) {
    const groups = new this()
    Array.from(items).forEach((item, i) => groups.getOrInsert(keyOf(item, i), []).push(item))
    return groups
  },
})
const groupBy = Map.groupBy.bind(Map)
addMissing(Object, {
  groupBy: (items, keyOf) =>
    Object.setPrototypeOf(Object.fromEntries(groupBy(items, (item, i) => String(keyOf(item, i)))), null),
})
const NativeSet = Set
addMissing(Set.prototype, {
  union(other) { return new NativeSet([...this, ...other.keys()]) },
  intersection(other) {
    const smaller = this.size <= other.size ? this : other
    return new NativeSet([...smaller.keys()].filter((item) => this.has(item) && other.has(item)))
  },
  difference(other) { return new NativeSet([...this].filter((item) => !other.has(item))) },
  symmetricDifference(other) {
    return new NativeSet([...this.union(other)].filter((item) => this.has(item) !== other.has(item)))
  },
  isSubsetOf(other) { return [...this].every((item) => other.has(item)) },
  isSupersetOf(other) { return [...other.keys()].every((item) => this.has(item)) },
  isDisjointFrom(other) { return this.intersection(other).size === 0 },
})

const iteratorPrototype = Object.getPrototypeOf(Object.getPrototypeOf([].keys()))
addMissing(iteratorPrototype, {
  *map(f) { let i = 0; for (const item of this) yield f(item, i++) },
  *filter(f) { let i = 0; for (const item of this) if (f(item, i++)) yield item },
  *flatMap(f) { let i = 0; for (const item of this) yield* f(item, i++) },
  *drop(count) { for (const item of this) if (--count < 0) yield item },
  *take(count) {
    if (count >= 1) for (const item of this) { yield item; if (--count < 1) return }
  },
  toArray() { return [...this] },
  forEach(f) { let i = 0; for (const item of this) f(item, i++) },
  reduce(f, ...initial) { return [...this].reduce((result, item, i) => f(result, item, i), ...initial) },
  find(f) { return this.filter(f).next().value },
  some(f) { return !this.filter(f).next().done },
  every(f) { return !this.some((item, i) => !f(item, i)) },
})
addMissing(globalThis, { Iterator: Object.assign(function Iterator() {}, { prototype: iteratorPrototype }) })
addMissing(Iterator, {
  *from(source) { yield* source[Symbol.iterator] ? source : { [Symbol.iterator]: () => source } },
  *concat(...sources) { for (const source of sources) yield* source },
})

addMissing(Error, { isError: (value) => value instanceof Error })
addMissing(RegExp, {
  escape: (text) =>
    text.replace(/([$()*+./?[\\\]^{|}])|([\t-\r])|^[\da-z]|[ -\/:-@\x60~]/gi, (c, syntax, control) =>
      syntax ? '\\' + c : control ? '\\' + 'tnvfr'[c.charCodeAt(0) - 9] : '\\x' + c.charCodeAt(0).toString(16)),
})
addMissing(Math, {
  // Adds without rounding, in units of the smallest double, and rounds once at the end.
  sumPrecise(items) {
    const numbers = [...items]
    if (!numbers.every(Number.isFinite)) return numbers.filter((x) => !Number.isFinite(x)).reduce((a, b) => a + b)
    let sum = 0n
    for (let x of numbers) {
      let shift = 1074n
      for (; !Number.isInteger(x); shift--) x *= 2
      sum += BigInt(x) << shift
    }
    const digits = ((sum < 0n ? -sum : sum) * 5n ** 1074n).toString()
    return Number((sum < 0n ? '-' : '') + digits + 'e-1074')
  },
})
`
