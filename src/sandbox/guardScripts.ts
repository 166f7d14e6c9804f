import { MAX_EXCEPTION_MESSAGE_LENGTH } from './limits.ts'

/**
 * JavaScript source that defines two functions inside the sandbox:
 * - `refuse` stops the current call with a `SandboxFailure`.
 * - `formatThrown` turns an exception into a `SandboxFailure`.
 *
 * The script that includes this source must define `failureDetails`, which returns extra fields for each failure.
 */
export const SANDBOX_ERROR_HELPERS_SOURCE = `
const [{ parse, stringify }, { freeze, getPrototypeOf, values }, { isArray }] = [JSON, Object, Array]

// The reply of a call that was stopped. It stays set if the user's code catches the exception.
let earlyReply
const stop = (reply) => {
  earlyReply ??= reply
  throw new Error('The call was stopped')
}
const formatFailure = (problem, advice, stack) =>
  stringify({ failure: { problem: problem.slice(0, ${MAX_EXCEPTION_MESSAGE_LENGTH}), advice, stack: stack.slice(0, 4000), ...failureDetails() } })
const refuse = (problem, advice) => stop(formatFailure(problem, advice, new Error().stack))
const formatThrown = (error) => {
  try {
    const text = error instanceof Error ? String(error) : 'The code threw ' + stringify(error)
    return formatFailure(text, undefined, String(error?.stack))
  } catch {
    return formatFailure('The code threw a value that cannot be shown', undefined, '')
  }
}
`

/**
 * JavaScript source that defines two functions inside the sandbox. Include `SANDBOX_ERROR_HELPERS_SOURCE` too.
 * - `deny` makes the given globals unavailable. Code that reads one of them fails with an explanation.
 * - `freezeDeeply` freezes objects and everything that they refer to, except the objects in `visited`. Its `inspect`
 *   callback can return further values to freeze that are not properties, such as the items of a Map.
 */
export const SANDBOX_LOCKDOWN_HELPERS_SOURCE = `
const deny = (holder, names, advice, prefix = '') => {
  for (const name of names)
    Object.defineProperty(holder, name, { configurable: true, get: () => refuse(prefix + name + ' is not available', advice) })
}
const freezeDeeply = (roots, inspect, visited = new Set()) => {
  // The loop also visits the items that it adds.
  for (const value of roots) {
    if (Object(value) !== value || visited.has(value)) continue
    visited.add(value)
    for (const inner of inspect?.(value) ?? []) roots.push(inner)
    // Matching writes to a regular expression, and a typed array cannot be frozen.
    if (value instanceof RegExp || ArrayBuffer.isView(value)) continue
    for (const key of Reflect.ownKeys(value)) roots.push(Object.getOwnPropertyDescriptor(value, key).value)
    // A subclass of Error could not assign this.name if the inherited property were read-only.
    if (value === Error.prototype || value instanceof Error) Object.seal(value)
    else Object.freeze(value)
  }
}
`
