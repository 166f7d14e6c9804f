import { SANDBOX_LOCKDOWN_HELPERS_SOURCE } from '../../../sandbox/guardScripts.ts'
import { MODULE_STATE_GUARD_SCRIPT } from './hiddenStateScript.ts'

/**
 * JavaScript source that removes the nondeterministic globals and freezes all other globals. Without freezing, a change
 * to a global would vanish silently when the memory is reset after the call. With freezing, the user gets an error.
 * Freezing also protects the built-in functions that the sandbox's own scripts call.
 *
 * Other scripts must define `refuse` and `onUnknownStringField`.
 */
export const PROTOCOL_ISOLATION_SCRIPT = `${SANDBOX_LOCKDOWN_HELPERS_SOURCE}${MODULE_STATE_GUARD_SCRIPT}
deny(Math, ['random'], 'Use ctx.choose([…]), so that a run can be repeated and the model checker can try every choice.', 'Math.')
deny(globalThis, ['Date', 'performance'], 'A run must be repeatable: use ctx.setTimer for time and ctx.choose for random values.')
deny(globalThis, ['setTimeout', 'setInterval', 'queueMicrotask', 'Promise'], 'Use ctx.setTimer to do something later.')
deny(globalThis, ['fetch', 'XMLHttpRequest', 'WebSocket', 'EventSource', 'importScripts', 'require', 'process', 'window', 'document', 'localStorage'],
  'A protocol has no access to the network, to files or to the page. Use ctx.send to reach another node.')

// Only a handler has a step that could show the text, so it alone sets this function.
let writeLog
globalThis.console = Object.fromEntries(['log', 'info', 'debug', 'warn', 'error', 'table', 'dir'].map((name) => [name, (...items) => { writeLog?.(items) }]))
const clone = (value, copies) => {
  if (typeof value === 'function' || typeof value === 'symbol') throw new TypeError('structuredClone cannot copy a ' + typeof value)
  if (typeof value !== 'object' || value === null) return value
  if (copies.has(value)) return copies.get(value)
  const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set() : isArray(value) ? [] : {}
  copies.set(value, copy)
  if (value instanceof Map) for (const [key, item] of value) copy.set(clone(key, copies), clone(item, copies))
  else if (value instanceof Set) for (const item of value) copy.add(clone(item, copies))
  else for (const key of Object.keys(value)) copy[key] = clone(value[key], copies)
  return copy
}
globalThis.structuredClone = (value) => clone(value, new Map())

// Only the reading of a field that strings do not have reaches this proxy.
Object.setPrototypeOf(String.prototype, new Proxy(freeze({}), {
  get: (target, key, text) => target[key] ?? onUnknownStringField(text, key),
}))
freezeDeeply([globalThis, getPrototypeOf([].values()), getPrototypeOf(Int8Array)], undefined, frozen)
`
