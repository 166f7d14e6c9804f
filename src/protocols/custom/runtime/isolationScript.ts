/**
 * JavaScript source that removes the globals that are not deterministic and freezes all others. It needs `refuse`, and
 * defines `freezeDeeply`. A reset of the memory after each call already discards all changes. Freezing turns such a
 * change into an error that the user can understand, and it protects the built-in functions that our scripts call.
 */
export const PROTOCOL_ISOLATION_SCRIPT = `
const KEEP_IN_STATE = 'Keep everything that changes in the state of a node.'
const deny = (holder, names, advice, prefix = '') => {
  for (const name of names)
    Object.defineProperty(holder, name, { get: () => refuse(prefix + name + ' is not available', advice) })
}
deny(Math, ['random'], 'Use ctx.choose([…]), so that a run can be repeated and the model checker can try every choice.', 'Math.')
deny(globalThis, ['Date', 'performance'], 'A run must be repeatable: use ctx.setTimer for time and ctx.choose for random values.')
deny(globalThis, ['setTimeout', 'setInterval', 'queueMicrotask', 'Promise'], 'Use ctx.setTimer to do something later.')
deny(globalThis, ['fetch', 'XMLHttpRequest', 'WebSocket', 'EventSource', 'importScripts', 'require', 'process', 'window', 'document', 'localStorage'],
  'A protocol has no access to the network, to files or to the page. Use ctx.send to reach another node.')
deny(globalThis, ['console'], 'Use ctx.say(text) to show a text.')

const freezeDeeply = (roots) => {
  // A Set also iterates over the items that are added during the loop.
  const found = new Set(roots)
  for (const value of found) {
    // Matching writes to a regular expression, and a typed array cannot be frozen.
    if (Object(value) !== value || value instanceof RegExp || ArrayBuffer.isView(value)) continue
    for (const key of Reflect.ownKeys(value)) found.add(Object.getOwnPropertyDescriptor(value, key).value)
    if ((value instanceof Map || value instanceof Set) && Object.isExtensible(value)) {
      for (const item of value.values()) found.add(item)
      const change = () => refuse('A ' + value.constructor.name + ' outside the handlers cannot change', KEEP_IN_STATE)
      for (const name of ['add', 'set', 'delete', 'clear']) Object.defineProperty(value, name, { value: change })
    }
    // A subclass of Error could not assign this.name if the inherited property were read-only.
    if (value === Error.prototype || value instanceof Error) Object.seal(value)
    else Object.freeze(value)
  }
}
freezeDeeply([globalThis, getPrototypeOf([].values()), getPrototypeOf(Int8Array)])
`
