import { tiersScenario } from '../../../support/tiers.ts'
import { type MutationCase, modelCheck, resultOf } from './support.ts'

const request = { do: 'request', key: 1 }
const update = (user = 'u1') => ({ do: 'update', key: 1, user })
const crash = { do: 'crash', node: '1a' }

const violates = (mutation: string, actions, property: string, depth: number): MutationCase => ({
  mutation,
  scenario: tiersScenario({ shards: 1, replicas: 1, keys: 1 }, actions),
  observe: modelCheck(),
  intact: 'holds',
  mutated: [property, depth],
})

const latencyOf = (scenario) => resultOf(scenario).operations.at(-1).latency_ms

/** These lines are optimizations: without them the last page arrives over 20 ms later. */
const delays = (mutation: string, config, actions): MutationCase => ({
  mutation,
  scenario: tiersScenario(config, actions),
  observe: (scenario) => ({
    isLater: latencyOf(scenario) > latencyOf({ ...scenario, without: [] }) + 20,
  }),
  mutated: { isLater: true },
})

export const tierCases: readonly MutationCase[] = [
  violates('update.wait', [update(), request], 'NoStaleAnswer', 14),
  violates('put.keep', [update(), request], 'NoStaleAnswer', 16),
  violates('keep.if', [update(), update('u3'), { ...request, user: 'u1' }], 'NoStaleAnswer', 22),
  violates('answer.index', [crash, request], 'AnswersComplete', 7),
  delays('answer.hedge', { hedge_ms: 20 }, [{ do: 'stall', node: '1a' }, request]),
  delays('answer.retry', {}, [crash, request]),
  delays('ask.keep', { replicas: 1, warm: false }, [request, request]),
]
