import { SANDBOX_ERROR_HELPERS_SOURCE } from '../../../sandbox/guardScripts.ts'
import { SANDBOX_JSON_HELPERS_SOURCE } from '../../../sandbox/jsonScript.ts'
import { PROTOCOL_CONTEXT_SCRIPT } from './contextScript.ts'
import { PROTOCOL_FILE_NAME } from './failures.ts'
import { INVARIANT_READ_TRACER_SCRIPT } from './invariantReadsScript.ts'
import { PROTOCOL_ISOLATION_SCRIPT } from './isolationScript.ts'
import { CUSTOM_PROTOCOL_LIMITS } from './limits.ts'
import { DISCARDED_UPDATE_DETECTOR_SCRIPT } from './lostUpdateScript.ts'

/**
 * JavaScript source whose value is the only entry point into the sandbox: a function that takes the name of an
 * operation, its arguments as JSON and, for some operations, a value of the interpreter. It returns JSON.
 */
export const PROTOCOL_SETUP_SCRIPT = `'use strict'
// The functions that instrument.ts calls from the user's module.
let __watch, __caught, __replaced, __discarded
;(() => {
const LIMITS = ${JSON.stringify({ ...CUSTOM_PROTOCOL_LIMITS, allowsInfinity: true })}
const FILE = '${PROTOCOL_FILE_NAME}'
// The index of the invariant that is running.
let invariant
let protocol, nodes, invariants, firstEndCondition, currentInput
const failureDetails = () => ({ invariant, constants: [...constants] })
// With its parameters in another order, a handler takes the sender or the timer's name for the message or for ctx.
const onUnknownStringField = (text, key) => {
  const { handler, message, from, name } = currentInput ?? {}
  if (typeof key !== 'string' || text !== (from ?? name)) return
  if (!CONTEXT_MEMBERS.includes(key) && !(isRecord(message) && Object.hasOwn(message, key))) return
  const [subject, parameters] = handler === 'onMessage' ? ['sender', 'message, from'] : ['timer', 'name']
  refuse('The code reads the field ' + key + ' of "' + text + '", which is the name of the ' + subject,
    'The order of the parameters is ' + handler + '(state, ' + parameters + ', ctx).')
}
${SANDBOX_ERROR_HELPERS_SOURCE}${PROTOCOL_ISOLATION_SCRIPT}${SANDBOX_JSON_HELPERS_SOURCE}${PROTOCOL_CONTEXT_SCRIPT}
${DISCARDED_UPDATE_DETECTOR_SCRIPT}${INVARIANT_READ_TRACER_SCRIPT}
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

const callInvariant = (index, states, crashed) => (0, invariants[index])(...(index < firstEndCondition ? [states] : [states, crashed]))

const operations = {
  rethrow(_, error) {
    throw error
  },
  describe(_, exports) {
    if (exports.__isLoaded === undefined) refuse('A protocol cannot use await', 'Use ctx.setTimer to do something later.')
    protocol = exports.default
    lockWatchedVariables(protocol)
    frozen.clear()
    const [always, eventually] = [protocol?.invariants, protocol?.eventually].map((all) => values(all ?? {}).filter((item) => item !== undefined))
    invariants = [...always, ...eventually]
    firstEndCondition = always.length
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
  handle([node, state, input, choices], _, inputJson) {
    const effects = []
    if (input.handler !== 'command') currentInput = input
    beginHandlerCall(state)
    const result = callHandler(state, input, createContext(node, nodes, choices, effects))
    const json = '{"state":' + serialize(state, 'state', LIMITS.stateCharacters) + ',"effects":[' + effects + ']}'
    refuseLostUpdates(result, inputJson, json)
    refuseChangedVariables()
    return json
  },
  conclude([states, run]) {
    run.formatNodes = (names) => names.map((name) => '[' + name + ']').join(', ').replace(/, (?=[^,]*$)/, ' and ')
    let text, needsOmittedList = false
    for (const key of Object.keys(run)) {
      if (run[key] === null) Object.defineProperty(run, key, { get() { needsOmittedList = true; return [] } })
    }
    try {
      text = protocol.conclusion(states, run) ?? ''
    } finally {
      // A text or an error that is based on an omitted list would be misleading.
      if (needsOmittedList) return '""'
    }
    if (typeof text !== 'string') refuse('The result must be a string, but it is ' + formatArgument(text))
    // Markup does not count toward the limit, so the caller shortens the text.
    return stringify(text.trim().slice(0, 2 * LIMITS.conclusionCharacters))
  },
  view: ([name, ...values]) => '[' + serialize(protocol.view[name](...values) ?? null, 'result', LIMITS.viewCharacters) + ']',
  trace: ([states, crashed]) => stringify(invariants.map((_, i) => traceReads((all) => callInvariant(i, all, crashed), states))),
  check([states, crashed]) {
    freezeJson([states, crashed])
    const verdicts = []
    for (invariant = 0; invariant < invariants.length; invariant++) {
      const holds = callInvariant(invariant, states, crashed)
      if (typeof holds !== 'boolean')
        refuse('The result must be true or false, but it is ' + formatArgument(holds), holds === undefined ? 'Look for a missing return statement or a misspelled field.' : undefined)
      refuseChangedVariables()
      verdicts.push(holds)
    }
    return '[' + verdicts + ']'
  },
}

return (operation, json, value) => {
  try {
    const reply = operations[operation](parse(json), value, json)
    return earlyReply ?? reply
  } catch (error) {
    return earlyReply ?? formatThrown(error)
  }
}
})()`
