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
  const timerName = (name) => {
    if (typeof name === 'string' && name !== '' && name.length <= LIMITS.nameCharacters && !(name in Object.prototype))
      return '"name":' + stringify(name)
    refuse('The name of a timer cannot be ' + formatArgument(name), 'Use a string of 1 to ' + LIMITS.nameCharacters + ' characters, such as "timeout".')
  }
  return Object.freeze({
    self,
    nodes: [...nodes],
    peers: [...peers],
    send(to, message) {
      if (!nodes.includes(to))
        refuse('ctx.send cannot send to ' + formatArgument(to) + ', which is not a node', 'The nodes are ' + nodes.join(', ') + '.')
      sendTo([to], message)
    },
    broadcast(message) {
      sendTo(peers, message)
    },
    setTimer(name, ms) {
      const field = timerName(name)
      if (typeof ms !== 'number' || !(ms >= 0 && ms <= LIMITS.timerMs))
        refuse('A timer cannot have the delay ' + formatArgument(ms), 'Use ctx.setTimer(name, ms) with 0 to ' + LIMITS.timerMs + ' ms.')
      record('setTimer', field + ',"ms":' + ms)
    },
    clearTimer(name) {
      record('clearTimer', timerName(name))
    },
    say(text) {
      const sentence = typeof text === 'object' ? stringify(copyJson(text, 'text')) : String(text)
      record('say', '"text":' + stringify(sentence.slice(0, LIMITS.sayCharacters)))
    },
    choose(list) {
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
