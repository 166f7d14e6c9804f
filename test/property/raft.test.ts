/** @module-tag slow */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { RandomStream } from '../../src/engine/kernel/random.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { narratedRaftProtocol } from '../../src/narration/raft/protocol.ts'
import { raftScenario } from '../support/raft.ts'
import { recorded } from '../support/scenarios.ts'

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5']
const CLIENTS = ['A', 'B', 'C']

/**
 * Builds a scenario that mixes requests and membership changes with crashes, pauses, partitions, losses and duplicates.
 * At the end, it repairs all faults and sends one more request.
 */
function chaosScenario(seed, config, without = [], length = 90) {
  const random = new RandomStream(seed, 'workload')
  const any = (list) => list[random.below(list.length)]
  const some = (list) => list.filter(() => random.below(3) > 0)
  const onServer = (verb) => () => ({ do: verb, node: any(SERVERS) })
  const put = (i) => ({ do: 'put', client: any(CLIENTS), key: any('xy'), value: String(i) })
  const get = () => ({ do: 'get', client: any(CLIENTS), key: any('xy'), via: any(SERVERS) })
  const partition = () => {
    const side = some([...SERVERS, ...CLIENTS])
    return {
      do: 'partition',
      groups: [side, [...SERVERS, ...CLIENTS].filter((name) => !side.includes(name))],
    }
  }
  const change = () => ({
    do: 'change',
    client: 'C',
    members: [...new Set([any(SERVERS), ...some(SERVERS)])],
  })
  const heal = () => ({ do: 'heal' })
  const actionGenerators = [
    put,
    put,
    get,
    get,
    partition,
    heal,
    heal,
    change,
    ...['crash', 'pause', 'timeout', 'timeout', ...Array(7).fill('recover')].map(onServer),
  ]
  const actions = [
    ...Array.from({ length }, (_, i) => ({ ...any(actionGenerators)(i), at_ms: 120 * i + random.below(120) })),
    ...[heal(), ...SERVERS.map((node) => ({ do: 'recover', node }))].map((item) => ({
      ...item,
      at_ms: 120 * length,
    })),
    { do: 'advance', seconds: 2 },
    { do: 'put', key: 'last', value: '1' },
  ]
  const network = { latency_ms: { kind: 'exponential', mean: 12 }, loss: 0.05, duplication: 0.05 }
  return raftScenario({ clients: CLIENTS, ...config }, actions, { seed, network, without })
}

/** Checks the five safety properties after every event, and linearizability at the end. */
function runAndCheck(scenario) {
  const run = new ScenarioRun(narratedRaftProtocol, scenario)
  const safetyProperties = narratedRaftProtocol.suite.properties.slice(0, 5).map(({ name }) => name)
  const brokenOf = (names) => names.find((name) => !narratedRaftProtocol.suite.checkProperty(run.kernel, name).holds)
  let broken: string | undefined
  while (broken === undefined && run.step()) broken = brokenOf(safetyProperties)
  return { broken: broken ?? brokenOf(['Linearizable']), kernel: run.kernel }
}

const configs = fc.record({
  preVote: fc.boolean(),
  readIndex: fc.boolean(),
  noop: fc.boolean(),
  batch: fc.constantFrom(1, 16),
  snapshotEvery: fc.constantFrom(0, 3),
  membership: fc.constantFrom('joint', 'single'),
})

for (const [numRuns, minEvents, minAnswered, tags] of [
  [4, 5000, 50, []],
  [process.env.FUZZ_SEED ? 600 : 65, 100_000, 1000, ['slow']],
])
  test(`Raft, figure 3: all five properties hold through ${String(minEvents)} random events, the history is linearizable, and the cluster recovers`, {
    tags,
  }, async () => {
    let [events, answered] = [0, 0]
    const law: fc.Property<[number, unknown]> = fc.property(fc.nat(), configs, (seed, config) => {
      const { broken, kernel } = runAndCheck(chaosScenario(seed, config))
      expect(broken).toBeUndefined()
      expect(kernel.operations.at(-1).result.status).toBe('ok')
      events += kernel.steps
      answered += kernel.operations.filter(({ result }) => result?.status === 'ok').length
    })
    await fc.assert(law, { numRuns: Number(numRuns), endOnFailure: true })
    expect(events).toBeGreaterThan(minEvents)
    expect(answered).toBeGreaterThan(minAnswered)
  })

test.each(['vote.once', 'vote.complete'])('the same random faults break Raft without %s', (line) => {
  expect(
    Array.from({ length: 40 }, (_, seed) => seed).some((seed) => runAndCheck(chaosScenario(seed, {}, [line])).broken),
  ).toBe(true)
})

test('a recorded run with random faults has the same result as an unrecorded run', async () => {
  const law = fc.property(fc.nat(), configs, (seed, config) => {
    const scenario = chaosScenario(seed, config, [], 30)
    const recording = recorded(narratedRaftProtocol, scenario)
    expect(narratedRaftProtocol.result(recording.frame(recording.length))).toEqual(
      narratedRaftProtocol.result(runAndCheck(scenario).kernel),
    )
  })
  await fc.assert(law, { numRuns: 4, endOnFailure: true })
})
