import { expect, test } from 'vitest'
import { maxPendingEvents, PendingEventLimitError } from '../../../src/engine/kernel/runLimit.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { relay, relayScenario } from '../../support/relay.ts'

test('a run whose messages multiply is stopped at the limit on pending events', { tags: ['slow'] }, () => {
  const network = { latency_ms: 10, loss: 0, duplication: 1 }
  const run = new ScenarioRun(
    relay,
    relayScenario([{ do: 'say', node: 'A', to: 'B', word: 'w', hops: 60 }], { network }),
  )
  expect(() => run.toEnd()).toThrow(PendingEventLimitError)
  expect(run.kernel.messagesInFlight()).toHaveLength(maxPendingEvents(3) + 1)
})

test('the error names the step and the limit', () => {
  const { message } = new PendingEventLimitError(7, 1000)
  expect(message.match(/[\d,]*\d/g)).toEqual(['7', '1,000'])
  expect(message).toMatchInlineSnapshot(
    `"The run was stopped at step 7, because more than 1,000 messages and timers were pending. Lower network.duplication, or start fewer operations at the same time."`,
  )
})
