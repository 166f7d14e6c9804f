import { FROZEN_OBJECT_ERROR_PATTERN } from './failures.ts'

/**
 * JavaScript source that reports an error if a handler changes a variable that outlives the call. Such variables are
 * declared at the module's top level, or belong to closures and objects created there. A change to them would be lost
 * silently, because every call starts from the same memory snapshot.
 *
 * The script sets `__watch` and `__caught` (see instrument.ts), and defines `lockWatchedVariables` and
 * `refuseChangedVariables`. Other scripts must define `refuse` and `freezeDeeply`.
 */
export const MODULE_STATE_GUARD_SCRIPT = `
const KEEP_IN_STATE = 'Keep everything that changes in the state of a node.'
const watched = []
__watch = (variables) => { watched.push(...variables) }
// A handler that caught the error would continue without its change.
__caught = (error) => {
  if (__watch === undefined && error instanceof TypeError && /${FROZEN_OBJECT_ERROR_PATTERN.source}/.test(error)) stop(formatThrown(error))
}

// Nothing else can reach the arguments of bind or the values of a WeakMap.
for (const [holder, name] of [[Function.prototype, 'bind'], [WeakMap.prototype, 'set']]) {
  const original = holder[name]
  holder[name] = function (...values) {
    __watch?.([['that is passed to ' + name, false, () => values]])
    return Reflect.apply(original, this, values)
  }
}

// The values that freezing cannot protect. They are compared after each call.
const compared = []
const compareLater = (subject, read) => compared.push({ subject, read, initial: read() })
const refuseChangedVariables = () => {
  for (let i = 0; i < compared.length; i++)
    if (!Object.is(compared[i].read(), compared[i].initial)) refuse(compared[i].subject + ' cannot change', KEEP_IN_STATE)
}

const ITERATOR_PROTOTYPE = getPrototypeOf(getPrototypeOf([].values()))
const CHANGING_METHODS = [[Map, 'set', 'delete', 'clear'], [Set, 'add', 'delete', 'clear'], [WeakMap, 'set', 'delete'], [WeakSet, 'add', 'delete']]
const [frozen, prototypes] = [new Set(), new Set()]
// The names of the variables that hold frozen objects.
const constants = new Set()

const lock = (root, variable) => {
  const inspect = (value) => {
    const replaceMethods = (type, names) => {
      const subject = 'The ' + type + ' in the ' + variable
      const change = () => refuse(subject + ' cannot change', KEEP_IN_STATE)
      if (!Object.isExtensible(value)) compareLater(subject, () => value.size)
      else for (const name of names) Object.defineProperty(value, name, { value: change })
    }
    if (typeof value === 'function') return void prototypes.add(value.prototype)
    if (prototypes.has(value)) return
    if (ITERATOR_PROTOTYPE.isPrototypeOf(value)) return replaceMethods('iterator', ['next'])
    if (ArrayBuffer.isView(value) || value instanceof ArrayBuffer) {
      const bytes = new Uint8Array(value.buffer ?? value)
      return void compareLater('The ' + value.constructor.name + ' in the ' + variable, () => bytes.join())
    }
    const [type, ...methods] = CHANGING_METHODS.find(([type]) => value instanceof type) ?? []
    if (type !== undefined) replaceMethods(type.name, methods)
    return [getPrototypeOf(value), ...(type === Map || type === Set ? [...value.keys(), ...value.values()] : [])]
  }
  freezeDeeply([root], inspect, frozen)
}

const lockWatchedVariables = (protocol) => {
  __watch = undefined
  // The top level reports its variables last, and their names are the most helpful.
  for (const [name, isAssigned, read] of watched.splice(0).reverse()) {
    let value
    // A variable has no value if its function returned before the declaration.
    try { value = read() } catch { continue }
    const variable = name === 'this' ? 'fields of an object' : (name[0] === '#' ? 'private field ' : 'variable ') + name
    if (isAssigned) compareLater('The ' + variable + ' is outside the state, so it', read)
    if (Object(value) !== value) continue
    constants.add(name)
    lock(value, variable)
  }
  lock(protocol, 'default export')
}
`
