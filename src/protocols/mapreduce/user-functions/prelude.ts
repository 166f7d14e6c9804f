/** JavaScript source that validates, serializes and parses keys and values. The sandbox and exported jobs share it. */
export const VALUE_CONVERSION_SCRIPT = `const { parse, stringify } = JSON
const shown = (value) => (typeof value === 'function' ? 'a function' : String(stringify(value)).slice(0, 60))
const keyOf = (key) => {
  if (typeof key !== 'string' && typeof key !== 'number') throw new TypeError('a key is a text, not ' + shown(key))
  if (/^$|[\\t\\n]/.test(key)) throw new TypeError('a key has a letter, and neither tab nor line break')
  return String(key)
}
// Values travel as text, as in Hadoop Streaming: lists and objects as JSON.
const valueOf = (value) => {
  if (typeof value === 'number' && Number.isFinite(value)) return value
  const text = typeof value === 'string' ? value : typeof value === 'number' ? undefined : stringify(value)
  if (text === undefined) throw new TypeError('a value is a number, a text or a list, not ' + String(value))
  if (/[\\t\\n]/.test(text)) throw new TypeError('a value has neither tab nor line break')
  // A leading tab marks a string that would otherwise be read back as a number or as JSON.
  const isAmbiguous = typeof value === 'string' && (/^[[{]/.test(text) || '' + +text === text)
  return isAmbiguous ? '\\t' + text : text
}
const read = (value) => {
  if (typeof value === 'string' && value[0] === '\\t') return value.slice(1)
  if (typeof value !== 'string' || !/^[[{]/.test(value)) return value
  try { return parse(value) } catch { return value }
}
`

/**
 * The error message for a function that uses BigInt. Values are transferred as JSON, which has no BigInt. Do not reword
 * the message, because it is included in the hash that identifies a run.
 */
export const BIGINT_UNSUPPORTED_MESSAGE = 'a function of a job has numbers, whose arithmetic takes no time'

/**
 * JavaScript source that runs in the interpreter before a job's functions. It removes the globals that would make a
 * result depend on anything but the input. Accessing one of them throws an error that explains why.
 */
export const SANDBOX_SETUP_SCRIPT = `'use strict'
const applyEach = (() => {
${VALUE_CONVERSION_SCRIPT}  return (name, own, given) => {
    const results = []
    for (const [key, value] of parse(given)) {
      if (name !== 'map') {
        const result = own(key, value.map(read))
        results.push(result === undefined ? null : valueOf(result))
        continue
      }
      const pairs = own(key, value)
      if (!Array.isArray(pairs) || !pairs.every((pair) => Array.isArray(pair) && pair.length === 2))
        throw new TypeError('it returns a list of pairs, [[key, value], …], not ' + shown(pairs))
      results.push(pairs.map((pair) => [keyOf(pair[0]), valueOf(pair[1])]))
    }
    return stringify(results)
  }
})()
{
  const deny = (holder, name, why) =>
    Object.defineProperty(holder, name, { get() { throw new ReferenceError(name + ' is not there: ' + why) } })
  for (const name of ['fetch', 'XMLHttpRequest', 'WebSocket', 'EventSource', 'importScripts', 'require'])
    deny(globalThis, name, 'a function of a job has no network and no files')
  for (const name of ['Date', 'performance', 'setTimeout', 'setInterval'])
    deny(globalThis, name, 'a function of a job has no clock')
  for (const name of ['window', 'document', 'localStorage'])
    deny(globalThis, name, 'a function of a job runs on a worker, not in the page')
  for (const name of ['BigInt', 'BigInt64Array', 'BigUint64Array']) deny(globalThis, name, '${BIGINT_UNSUPPORTED_MESSAGE}')
  deny(Math, 'random', 'a task that runs again must give the same result')
}
const __stackTrace = ((Error) => () => new Error().stack)(Error)
`
