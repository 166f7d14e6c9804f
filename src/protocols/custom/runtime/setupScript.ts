import { SANDBOX_FAILURE_SCRIPT } from '../../../sandbox/guardScripts.ts'
import { SANDBOX_JSON_SCRIPT } from '../../../sandbox/jsonScript.ts'
import { PROTOCOL_CONTEXT_SCRIPT } from './contextScript.ts'
import { PROTOCOL_ISOLATION_SCRIPT } from './isolationScript.ts'
import { PROTOCOL_LIMITS } from './limits.ts'

/** The name of the user's module in stack traces. */
export const PROTOCOL_FILE_NAME = 'protocol.js'

/** Appended to the user's module, so that the setup script can read the module's top-level variables. */
export const PROTOCOL_MODULE_SUFFIX = '\n;export const __evaluate = (__code) => eval(__code)'

/**
 * JavaScript source whose value is the only entry point into the sandbox: a function that takes the name of an
 * operation, its arguments as JSON and, for some operations, a value of the interpreter. It returns JSON.
 */
export const PROTOCOL_SETUP_SCRIPT = `'use strict'
;(() => {
const LIMITS = ${JSON.stringify(PROTOCOL_LIMITS)}
const FILE = '${PROTOCOL_FILE_NAME}'
// The index of the invariant that is running.
let invariant
const failureDetails = () => ({ invariant })
${SANDBOX_FAILURE_SCRIPT}${PROTOCOL_ISOLATION_SCRIPT}${SANDBOX_JSON_SCRIPT}${PROTOCOL_CONTEXT_SCRIPT}
let protocol, nodes, invariants, variableNames, readVariables, initialValues

const refuseChangedVariables = () => {
  const current = readVariables()
  for (let i = 0; i < current.length; i++)
    if (!Object.is(current[i], initialValues[i])) refuse('The top-level variable ' + variableNames[i] + ' cannot change', KEEP_IN_STATE)
}
const outline = (value, depth) => {
  if (typeof value === 'function') {
    const from = (value.fileName === FILE && value.lineNumber >>> 0) || 1
    const to = from + Function.prototype.toString.call(value).split('\\n').length - 1
    return { type: 'function', lines: { from, to }, isPlain: value[Symbol.toStringTag] === undefined }
  }
  if (typeof value === 'string') return { type: 'string', text: value.slice(0, LIMITS.nameCharacters + 1) }
  if (depth === 0 || typeof value !== 'object' || value === null) return { type: 'other' }
  if (isArray(value)) return { type: 'array', items: Array.from(value, (item) => outline(item, 0)) }
  if (getPrototypeOf(value) !== Object.prototype) return { type: 'other' }
  const entries = Object.entries(value).filter((entry) => entry[1] !== undefined)
  return { type: 'object', entries: entries.map(([key, item]) => [key, outline(item, depth - 1)]) }
}
const freezeJson = (value) => {
  const items = isArray(value) ? value : values(value)
  for (let i = 0; i < items.length; i++) if (typeof items[i] === 'object' && items[i] !== null) freezeJson(items[i])
  freeze(value)
}
const callHandler = (state, { handler, message, from, name }, ctx) => {
  if (handler === 'onMessage') return protocol.onMessage(state, message, from, ctx)
  if (handler === 'onTimer') return protocol.onTimer(state, name, ctx)
  if (handler !== 'command') return protocol[handler](state, ctx)
  if (typeof protocol.commands[name] === 'function') return protocol.commands[name](state, ctx)
  return protocol.commands[name].run(state, ctx)
}
// Ignoring a returned state would make every invariant hold. Other results are harmless: an arrow function returns the
// value of its assignment.
const isCopyOfState = (result, state) => {
  if (typeof result !== 'object' || result === null || result === state || values(state).includes(result)) return false
  const fields = Object.keys(state)
  return fields.length > 0 && fields.every((field) => Object.hasOwn(result, field))
}

const operations = {
  rethrow(_, error) {
    throw error
  },
  describe(words, exports) {
    if (exports.__evaluate === undefined) refuse('A protocol cannot use await', 'Use ctx.setTimer to do something later.')
    variableNames = words.filter((word) => {
      try {
        return !(word in globalThis) && exports.__evaluate('[' + word + ']')
      } catch {
        return false
      }
    })
    readVariables = exports.__evaluate('() => [' + variableNames + ']')
    initialValues = readVariables()
    protocol = exports.default
    freezeDeeply([protocol, ...initialValues], lockCollection)
    invariants = Object.values(protocol?.invariants ?? {}).filter((item) => item !== undefined)
    return stringify(outline(protocol, 4))
  },
  setNodes(names) {
    nodes = names
    return '{}'
  },
  init(node) {
    const state = protocol.init(node)
    const json = state === undefined ? '' : serialize(state, 'state', LIMITS.stateCharacters)
    if (json[0] !== '{') refuse('The initial state must be an object', 'For example: init: (id) => ({ count: 0 })')
    refuseChangedVariables()
    return '{"state":' + json + '}'
  },
  handle([node, state, input, choices]) {
    const effects = []
    const ctx = createContext(node, nodes, choices, effects)
    if (isCopyOfState(callHandler(state, input, ctx), state))
      refuse('A handler cannot return a new state', 'Change the state in place, as in state.count++.')
    const json = serialize(state, 'state', LIMITS.stateCharacters)
    refuseChangedVariables()
    return '{"state":' + json + ',"effects":[' + effects + ']}'
  },
  check(states) {
    freezeJson(states)
    const verdicts = []
    for (invariant = 0; invariant < invariants.length; invariant++) {
      const holds = (0, invariants[invariant])(states)
      if (typeof holds !== 'boolean') refuse('The result must be true or false, but it is ' + formatArgument(holds))
      refuseChangedVariables()
      verdicts.push(holds)
    }
    return '[' + verdicts + ']'
  },
}

return (operation, json, value) => {
  try {
    const reply = operations[operation](parse(json), value)
    return earlyReply ?? reply
  } catch (error) {
    return earlyReply ?? formatThrown(error)
  }
}
})()`
