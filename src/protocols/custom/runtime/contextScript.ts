/**
 * JavaScript source that defines `createContext`, which returns the `ctx` of one handler call. Its methods append their
 * effects to `effects` as JSON, so a message is copied when it is sent. It needs `PROTOCOL_JSON_SCRIPT`, `stop` and
 * `FILE`.
 */
export const PROTOCOL_CONTEXT_SCRIPT = `
const formatArgument = (value) => (typeof value === 'string' ? stringify(value.slice(0, 40)) : typeOf(value).replace(/^A(?=n? )/, 'a'))
const currentLine = () => {
  const { stack } = new Error()
  const start = stack.indexOf(FILE + ':')
  return start < 0 ? null : parseInt(stack.slice(start + FILE.length + 1)) >>> 0 || null
}

const toLoggable = (_, item) =>
  item instanceof Set || item instanceof Map ? [...item] : typeof item === 'number' && !isFinite(item) ? String(item) : item
const formatLoggedValue = (value) => {
  try {
    return typeof value === 'object' && !(value instanceof Error) ? stringify(value, toLoggable) : String(value)
  } catch {
    return formatArgument(value)
  }
}

const CONTEXT_MEMBERS = ['self', 'nodes', 'peers', 'send', 'broadcast', 'setTimer', 'clearTimer', 'choose', 'say', 'line']
// Otherwise a test such as ctx.id === 'A' would just be false.
const CONTEXT_PROTOTYPE = new Proxy(freeze({}), {
  get: (target, key) => typeof key === 'symbol' || key in target || key === 'toJSON'
    ? target[key]
    : refuse('ctx has no member ' + key.slice(0, LIMITS.nameCharacters), 'The members are ' + CONTEXT_MEMBERS.join(', ') + '.'),
})
const refuseExtraArguments = (given, count, usage) => {
  if (given[count] === undefined) return
  // As in messages.forEach(ctx.broadcast).
  if (isArray(given[2]) && typeof given[1] === 'number' && given[2][given[1]] === given[0]) return
  refuse('ctx.' + usage.split('(')[0] + ' takes ' + count + (count === 1 ? ' argument' : ' arguments') + ', but it got ' + given.length, 'Write ctx.' + usage + '.')
}

const createContext = (self, nodes, choices, effects) => {
  const peers = nodes.filter((node) => node !== self)
  let [characters, choiceCount] = [0, 0]
  const record = (kind, fields, line = currentLine()) => {
    characters += fields.length
    if (effects.length >= LIMITS.effectsPerCall)
      refuse('One call has more than ' + LIMITS.effectsPerCall + ' effects (messages, timers and texts)')
    if (characters > LIMITS.effectCharactersPerCall)
      refuse('The messages of one call are larger than ' + LIMITS.effectCharactersPerCall + ' characters of JSON')
    effects.push('{"kind":"' + kind + '","line":' + line + ',' + fields + '}')
  }
  const sendTo = (receivers, message) => {
    const json = serialize(message, 'message', LIMITS.messageCharacters)
    const line = currentLine()
    for (const to of receivers) record('send', '"to":"' + to + '","message":' + json, line)
  }
  const quoteValues = (items) => stringify(items.map(formatLoggedValue).join(' ').slice(0, LIMITS.sayCharacters))
  let logCount = 0
  writeLog = (items) => ++logCount <= LIMITS.logsPerCall + 1 &&
    record('log', '"text":' + quoteValues(logCount > LIMITS.logsPerCall ? ['(further lines are omitted)'] : items), null)
  const timerName = (name) => {
    if (typeof name === 'string' && name !== '' && name.length <= LIMITS.nameCharacters && !(name in Object.prototype))
      return '"name":' + stringify(name)
    refuse('The name of a timer cannot be ' + formatArgument(name), 'Use a string of 1 to ' + LIMITS.nameCharacters + ' characters, such as "timeout".')
  }
  return Object.freeze({
    __proto__: CONTEXT_PROTOTYPE,
    self,
    nodes: [...nodes],
    peers: [...peers],
    send(to, message) {
      refuseExtraArguments(arguments, 2, "send(to, { type: 'vote', term: 1 })")
      if (!nodes.includes(to))
        refuse('ctx.send cannot send to ' + formatArgument(to) + ', which is not a node', 'The nodes are ' + nodes.join(', ') + '.')
      sendTo([to], message)
    },
    broadcast(message) {
      refuseExtraArguments(arguments, 1, "broadcast({ type: 'vote', term: 1 })")
      sendTo(peers, message)
    },
    setTimer(name, ms) {
      refuseExtraArguments(arguments, 2, 'setTimer(name, ms), and handle the timer in onTimer')
      const field = timerName(name)
      if (typeof ms !== 'number' || !(ms >= 0 && ms <= LIMITS.timerMs))
        refuse('A timer cannot have the delay ' + formatArgument(ms), 'Use ctx.setTimer(name, ms) with 0 to ' + LIMITS.timerMs + ' ms.')
      record('setTimer', field + ',"ms":' + ms)
    },
    clearTimer(name) {
      refuseExtraArguments(arguments, 1, 'clearTimer(name) for each timer')
      record('clearTimer', timerName(name))
    },
    say(text) {
      const sentence = typeof text === 'object' ? serialize(text, 'text', Infinity) : String(text)
      record('say', '"text":' + stringify(sentence.slice(0, LIMITS.sayCharacters)))
    },
    line(name, ...shown) {
      if (!values(protocol.pseudocode ?? {}).some((lines) => lines && Object.hasOwn(lines, name)))
        refuse('The pseudocode has no line ' + formatArgument(name), 'Name a line as in pseudocode: { procedure: { name: "text" } }.')
      record('pseudocode', '"name":' + stringify(String(name)) + ',"text":' + quoteValues(shown), null)
    },
    choose(list) {
      refuseExtraArguments(arguments, 1, 'choose([first, second])')
      if (!isArray(list) || list.length === 0 || list.length > LIMITS.optionsPerChoice)
        refuse('ctx.choose needs an array of 1 to ' + LIMITS.optionsPerChoice + ' options')
      if (choiceCount >= LIMITS.choicesPerCall) refuse('One call uses ctx.choose more than ' + LIMITS.choicesPerCall + ' times')
      const options = '"options":' + serialize(list, 'list', LIMITS.messageCharacters)
      // The host asks the driver, then repeats the call with one more answer.
      if (choiceCount === choices.length) stop('{' + options + '}')
      const index = choices[choiceCount++]
      record('choose', options + ',"index":' + index)
      return list[index]
    },
  })
}
`
