import { expect, test } from 'vitest'
import { arrivalTimesOfDelayedMessages } from '../../../src/engine/run/runTrace.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { validateScenario } from '../../../src/engine/scenario/parse.ts'
import { DeliveryOrderEnumerator } from '../../../src/features/what-if/deliveryOrders.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { relay, relayScenario } from '../../support/relay.ts'
import { recorded } from '../../support/scenarios.ts'

const RANDOM_DELAY = { kind: 'uniform', min: 1, max: 100 }
const send = (word, node = 'A', at_ms = 0) => ({ do: 'say', node, to: 'B', word, hops: 0, at_ms })
const sendAll = (words) => [...words].map((word) => send(word))
const scenarioOf = (actions, network) =>
  relayScenario(actions, { network: { latency_ms: 10, loss: 0, duplication: 0, fifo: true, ...network } })
const heard = (actions, network) => simulate(relay, scenarioOf(actions, network)).heard.B.join('')
const delay = (message, ms, at_step) => ({ do: 'delay', message, ms, at_step })

test('random delays reorder messages only without FIFO', () => {
  expect(heard(sendAll('abcdefgh'), { latency_ms: RANDOM_DELAY })).toBe('abcdefgh')
  expect(heard(sendAll('abcdefgh'), { latency_ms: RANDOM_DELAY, fifo: false })).not.toBe('abcdefgh')
})

test('a random duplicate follows its original', () => {
  expect(heard(sendAll('abcd'), { latency_ms: RANDOM_DELAY, duplication: 1 })).toBe('aabbccdd')
})

test('the action "duplicate" puts the copy directly after its original, also if a delay follows', () => {
  const actions = [...sendAll('abc'), { do: 'duplicate', message: 1, at_step: 3 }]
  expect(heard(actions)).toBe('aabc')
  expect(heard([...actions, delay(1, 50, 4)])).toBe('aabc')
  expect([...arrivalTimesOfDelayedMessages(relay, scenarioOf(actions)).keys()]).toEqual([2, 3])
})

test('the action "deliver" cannot overtake an earlier message', () => {
  const actions = [...sendAll('ab'), { do: 'deliver', message: 2, at_step: 2 }]
  expect([heard(actions), heard(actions, { fifo: false })]).toEqual(['ab', 'ba'])
})

test('a lab whose model checker reorders all messages refuses FIFO channels', () => {
  const document = { schema: 'clusterscope/1', lab: 'raft', title: 'a test', config: {}, actions: [] }
  const errorPaths = (fifo) =>
    validateScenario({ ...document, network: { fifo } }, { raft: getLoadedProtocol('raft').format }).errors?.map(
      ({ path }) => path,
    ) ?? []
  expect(errorPaths(true)).toContain('network.fifo')
  expect(errorPaths(false)).not.toContain('network.fifo')
})

test('a delay holds up the later messages of its own channel only', () => {
  const actions = [...sendAll('abc'), send('x', 'C'), send('d', 'A', 5), delay(2, 50, 4)]
  expect(heard(actions)).toBe('axbcd')
  const { messages } = recorded(relay, scenarioOf(actions))
  expect(messages.map(({ dueAt_us }) => dueAt_us / 1000)).toEqual([10, 60, 60, 10, 60])
})

test('a dropped message no longer holds up new messages', () => {
  const actions = [send('a'), send('b', 'A', 5), delay(1, 500, 1), { do: 'drop', message: 1, at_step: 2 }]
  expect(simulate(relay, scenarioOf(actions)).time_us).toBe(15_000)
})

test('a trace reports the arrival times after every delay', () => {
  const scenario = scenarioOf([...sendAll('ab'), delay(1, 5, 2), delay(2, 5, 3)])
  expect([...arrivalTimesOfDelayedMessages(relay, scenario).values()]).toEqual([15_000, 20_000])
})

test('what-if tries only the orders that FIFO allows', () => {
  const total = (fifo) =>
    new DeliveryOrderEnumerator(relay, scenarioOf([...sendAll('ab'), send('x', 'C')], { fifo }), 3).total
  expect([total(true), total(false)]).toEqual([3, 6])
})
