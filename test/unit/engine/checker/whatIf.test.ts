import { expect, test } from 'vitest'
import { DeliveryOrderEnumerator, MAX_REORDERED_MESSAGES } from '../../../../src/features/what-if/deliveryOrders.ts'
import { narratedMapReduceProtocol } from '../../../../src/narration/mapreduce/protocol.ts'
import { narratedQuorumProtocol } from '../../../../src/narration/quorum/protocol.ts'
import { relay, relayScenario } from '../../../support/relay.ts'
import { publicScenario } from '../../../support/scenarios.ts'

/** Returns the outcome of every delivery order. */
function collectOutcomes(whatIf) {
  const found = []
  for (let one = whatIf.next(); one !== undefined; one = whatIf.next()) found.push(one)
  return found
}

test('four messages have 24 delivery orders, and in half of them no replica that answers the get has the put', () => {
  const whatIf = new DeliveryOrderEnumerator(narratedQuorumProtocol, publicScenario('quorum-new-then-old'), 12)
  const found = collectOutcomes(whatIf)
  expect([whatIf.messages.length, whatIf.others, whatIf.total]).toEqual([4, 0, 24])
  const old = found.filter(({ milestones }) => milestones.some(({ id }) => id === 'getOk()'))
  expect([found.length, old.length]).toEqual([24, 12])
  // Bob's read arrives before or after the put, so it finds either no value or the new value.
  const read = whatIf.messages.find(({ kind }) => kind === 'read')
  const finds = (outcome) => outcome.finds[outcome.order.indexOf(read.id)]
  expect(new Set(old.map(finds))).toMatchInlineSnapshot(`
    Set {
      "Replica N3 has no value for key x",
    }
  `)
  expect(new Set(found.filter((item) => !old.includes(item)).map(finds))).toMatchInlineSnapshot(`
    Set {
      "Replica N3 reads the value 1 for key x",
    }
  `)
  expect(new Set(found.map(finds)).size).toBe(2)
  expect(old.every(({ broken }) => broken.includes('Linearizable'))).toBe(true)
  expect(new Set(found.map(({ order }) => order.join())).size).toBe(24)
})

test('with too many messages, only the earliest are reordered, and the rest are counted', () => {
  const actions = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].map((word) => ({
    do: 'say',
    node: 'A',
    to: 'B',
    word,
    hops: 0,
    at_ms: 0,
  }))
  const whatIf = new DeliveryOrderEnumerator(relay, relayScenario(actions), actions.length)
  expect(whatIf.messages.map(({ label }) => label)).toEqual(['a', 'b', 'c', 'd', 'e'])
  expect([whatIf.messages.length, whatIf.others, whatIf.total]).toEqual([MAX_REORDERED_MESSAGES, 2, 120])
  expect(whatIf.next().milestones).toHaveLength(7)
})

test('heartbeats are not reordered if enough other messages are in flight', () => {
  const whatIf = new DeliveryOrderEnumerator(narratedMapReduceProtocol, publicScenario('mapreduce-hello-world'), 25)
  expect(whatIf.messages.map(({ kind }) => kind)).toEqual(['ping', 'pong', 'heartbeat'])
  const busy = new DeliveryOrderEnumerator(narratedMapReduceProtocol, publicScenario('mapreduce-text-file'), 147)
  expect(busy.messages.some(({ kind }) => kind === 'heartbeat' || kind === 'pong')).toBe(false)
})
