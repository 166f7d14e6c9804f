import { expect, test } from 'vitest'
import { relay, relayScenario } from '../../support/relay.ts'
import { recorded } from '../../support/scenarios.ts'

/** Records a run in which node A sends the message that `build` makes from its state. */
function recordSending(build) {
  const role = { onMessage() {}, onTimer() {}, onCommand: (state, _, ctx) => ctx.send('B', build(state)) }
  const protocol = { ...relay, behavior: (scenario) => ({ ...relay.behavior(scenario), role: () => role }) }
  return recorded(protocol, relayScenario([{ do: 'say', node: 'A' }]))
}

test.each([
  ['a nested object', (state) => ({ body: { list: state.heard } }), '"body.list"'],
  ['a list', (state) => ({ lists: [[], state.heard] }), '"lists.1"'],
  ['a frozen wrapper', (state) => ({ body: Object.freeze({ list: state.heard }) }), '"body.list"'],
  ['a shallow copy of the state', (state) => ({ copy: { ...state } }), '"copy.peers"'],
])('the recorder rejects a message that holds state inside %s', (_, build, path) => {
  expect(() => recordSending(build)).toThrow(path)
})

test('the recorder accepts a deep copy', () => {
  expect(recordSending((state) => ({ body: { list: [...state.heard] } })).messages).toHaveLength(1)
})
