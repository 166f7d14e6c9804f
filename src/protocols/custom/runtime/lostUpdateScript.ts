/**
 * JavaScript source that finds updates which a handler made to a copy of its state. It sets `__replaced` and
 * `__discarded` (see instrument.ts), defines `beginHandlerCall` and `refuseLostUpdates`, and needs `refuse` and `FILE`.
 */
export const DISCARDED_UPDATE_DETECTOR_SCRIPT = `
const CHANGE_IN_PLACE = 'Change the state in place, as in state.count++ or Object.assign(state, changes).'
const MESSAGE_LIST_FIELD = /^(messages|sends?|out(box)?|effects)$/i
const isRecord = (value) => typeof value === 'object' && value !== null && !isArray(value)
let currentState, copies

const beginHandlerCall = (state) => {
  currentState = state
  copies = []
}
__replaced = (old, value, line) => {
  if (old === currentState && value !== old && isRecord(value)) copies?.push({ value, line, isAssigned: true })
  return value
}
__discarded = (value, line) => {
  if (value !== currentState && isRecord(value)) copies?.push({ value, line, isAssigned: false })
}

const refuseLostUpdates = (result, inputJson, outputJson) => {
  const state = currentState
  const hasResult = typeof result === 'object' && result !== null && result !== state
  if (!hasResult && copies.length === 0) return
  const before = parse(inputJson)[1]
  const toJson = (value) => { try { return stringify(value) } catch {} }
  // An arrow function returns the value of its last expression, such as a message or a part of the state.
  const isNew = (value) => {
    const json = isRecord(value) && toJson(value)
    return json && !inputJson.includes(json) && !outputJson.includes(json)
  }
  const isLost = (value, key) => toJson(value[key]) !== toJson(state[key]) && toJson(state[key]) === toJson(before[key])
  const fields = Object.keys(state)
  const hasAllFields = (value) => fields.length > 0 && fields.every((field) => Object.hasOwn(value, field))

  for (const { value, line, isAssigned } of copies) {
    if (!isNew(value) || !(isAssigned || hasAllFields(value)) || !Object.keys(value).some((key) => isLost(value, key))) continue
    const problem = isAssigned ? 'Assigning a new object to the parameter does not change the state' : 'This call returns a new state, which nothing uses'
    stop(formatFailure(problem, CHANGE_IN_PLACE, FILE + ':' + line))
  }
  if (!hasResult || values(state).includes(result)) return
  const records = [result, ...values(result)].filter(isNew)
  const hasLostField = (value) => fields.some((field) => Object.hasOwn(value, field) && isLost(value, field))
  if (hasAllFields(result) || records.some(hasLostField)) refuse('A handler cannot return a new state', CHANGE_IN_PLACE)
  // A helper that sends may return a receipt, such as { to, sent: true }.
  const isUnsentMessage = (value) =>
    typeof value.to === 'string' && !('sent' in value) && !outputJson.includes('"to":' + stringify(value.to) + ',"message":')
  const hasUnsentList = (value) =>
    !outputJson.includes('{"kind":"send"') && Object.keys(value).some((key) => MESSAGE_LIST_FIELD.test(key) && isArray(value[key]))
  if (records.some((value) => isUnsentMessage(value) || hasUnsentList(value)))
    refuse('A handler cannot return a new state or messages', CHANGE_IN_PLACE + ' Send messages with ctx.send.')
}
`
