const INFINITY_PLACEHOLDER = /"\\u0000(-?1e999)"/g

/**
 * JavaScript source that defines `copyJson` and `serialize`. Both reject a value that JSON would change silently, with
 * two exceptions: a field that is undefined is omitted, and -0 becomes 0. The script that includes this source must
 * define `refuse` and `LIMITS`. With `LIMITS.allowsInfinity`, `serialize` writes Infinity as `toJsonWithInfinity` does.
 */
export const SANDBOX_JSON_HELPERS_SOURCE = `
const typeOf = (value) => {
  if (value === undefined || value === null || typeof value === 'number') return String(value)
  if (typeof value === 'bigint') return 'BigInt'
  if (typeof value !== 'object') return 'A ' + typeof value
  if (isArray(value)) return 'An array'
  const name = getPrototypeOf(value)?.constructor?.name
  return typeof name !== 'string' || name === '' || name === 'Object' ? 'An object' : name
}
const JSON_ADVICE = { __proto__: null, Set: 'Use an array instead.', Map: 'Use a plain object instead.', undefined: 'Use null instead.' }
const formatKey = (key) => (typeof key === 'string' && /^[A-Za-z_$][\\w$]*$/.test(key) ? '.' + key : '[' + stringify(key) + ']')

let hasInfinity = false
const copyJson = (root, name) => {
  const [path, parents] = [[], []]
  const reject = (type) =>
    refuse(
      type + ' is not JSON: ' + name + path.map(formatKey).join(''),
      JSON_ADVICE[type] ?? 'Use only plain objects, arrays, strings, finite numbers, booleans and null.',
    )
  const copy = (value) => {
    const type = typeof value
    if (type === 'string' || type === 'boolean' || value === null || (type === 'number' && isFinite(value))) return value
    if (type === 'number' && LIMITS.allowsInfinity && value === value) {
      hasInfinity = true
      return '\\0' + Math.sign(value) + 'e999'
    }
    if (type !== 'object') reject(typeOf(value))
    if (parents.includes(value)) reject('A circular reference')
    if (parents.length >= LIMITS.nestingDepth) refuse('The ' + name + ' has more than ' + LIMITS.nestingDepth + ' levels of nesting')
    const prototype = getPrototypeOf(value)
    const isList = isArray(value)
    if (prototype !== (isList ? Array.prototype : Object.prototype) && prototype !== null)
      reject(/^An /.test(typeOf(value)) ? 'An object with its own prototype' : typeOf(value))
    const result = isList ? [] : { __proto__: null }
    const keys = Reflect.ownKeys(value)
    parents.push(value)
    if (isList) {
      for (let index = 0; index < value.length; index++) {
        path.push(index)
        result.push(copy(value[index]))
        path.pop()
      }
      // The keys of an array are its indexes, then "length", then all others.
      if (keys.length > value.length + 1) {
        path.push(String(keys[value.length + 1]))
        reject('A named field of an array')
      }
    } else {
      for (const key of keys) {
        path.push(String(key))
        if (typeof key === 'symbol') reject('A symbol')
        if (key === '__proto__') refuse('The key __proto__ is not allowed: ' + name + path.map(formatKey).join(''))
        const field = value[key]
        if (field !== undefined) result[key] = copy(field)
        path.pop()
      }
    }
    parents.pop()
    return result
  }
  return copy(root)
}

const serialize = (value, name, maxCharacters) => {
  const json = stringify(copyJson(value, name))
  if (json.length > maxCharacters) refuse('The ' + name + ' is larger than ' + maxCharacters + ' characters of JSON')
  return hasInfinity ? json.replace(${INFINITY_PLACEHOLDER}, '$1') : json
}
`

const isInfinite = (value: unknown): value is number => value === Infinity || value === -Infinity
const containsInfinity = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(containsInfinity) : isInfinite(value)

/** Writes Infinity as 1e999. That is valid JSON, and `JSON.parse` reads it as Infinity. */
export function toJsonWithInfinity(value: unknown): string {
  // A replacer makes `stringify` several times slower, and few values need one.
  if (!containsInfinity(value)) return JSON.stringify(value)
  const json = JSON.stringify(value, (_, item) => (isInfinite(item) ? `\0${Math.sign(item)}e999` : item))
  return json.replace(INFINITY_PLACEHOLDER, '$1')
}
