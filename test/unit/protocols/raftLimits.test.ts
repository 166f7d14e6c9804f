import { expect, test } from 'vitest'
import { createModelCheckQuery } from '../../../src/engine/checker/createQuery.ts'
import { runModelCheck } from '../../../src/engine/checker/runModelCheck.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { CounterexampleSearch } from '../../../src/features/model-check/counterexampleSearch.ts'
import { narratedRaftProtocol } from '../../../src/narration/raft/protocol.ts'
import { BranchTree } from '../../../src/store/session/branchTree.ts'
import { raftDocument, raftScenario } from '../../support/raft.ts'
import { publicScenario, read } from '../../support/scenarios.ts'
import { scenarioErrors } from './quorum/validationErrors.ts'

const WITH_LEADER = { servers: ['S1', 'S2', 'S3'], leader: 'S1' }
const PUT = { do: 'put', key: 'x', value: '1' }
const on = (node, verb, more = {}) => ({ do: verb, node, ...more })
const runToEnd = (...parts) => simulate(narratedRaftProtocol, raftScenario(...parts))

test.each([[{ disk_ms: 400 }], [{ timeout_ms: 10, spread_ms: 5 }]])(
  'a run in which no vote arrives in time still executes its script and ends: %o',
  (config) => {
    const run = new ScenarioRun(narratedRaftProtocol, raftScenario(config, [PUT, PUT]))
    expect(run.toEnd(50_000)).toBe(true)
    expect(narratedRaftProtocol.result(run.kernel).operations.map(({ status }) => status)).toEqual([
      'unknown',
      'unknown',
    ])
  },
)

test('a leader that crashes long after the last request is replaced', () => {
  expect(runToEnd(WITH_LEADER, [on('S1', 'crash', { at_ms: 31_000 })]).leader).toMatch(/S[23]/)
})

test('a server that was down while timers were held or released behaves like the other servers', () => {
  const around = (verb) => [on('S2', 'crash'), { do: verb }, on('S2', 'recover')]
  expect(runToEnd(WITH_LEADER, [...around('hold'), { do: 'advance', seconds: 2 }]).leader).toBe('S1')
  expect(runToEnd({ ...WITH_LEADER, held: true }, [...around('release'), on('S1', 'crash')]).leader).toMatch(/S[23]/)
})

test('a leader that has missed a membership change votes for the new member', () => {
  const { leader } = runToEnd(
    { ...WITH_LEADER, servers: [...WITH_LEADER.servers, 'S4'], members: WITH_LEADER.servers },
    [
      { do: 'partition', groups: [['S1'], ['S2', 'S3', 'S4', 'A', 'B']] },
      on('S2', 'timeout'),
      { do: 'change', via: 'S2', members: ['S1', 'S2', 'S4'] },
      on('S2', 'crash'),
      on('S3', 'crash'),
      { do: 'heal' },
    ],
  )
  expect(leader).toBe('S4')
})

test.each([
  [{ logs: { S2: [1], S3: [1] }, committed: 1 }, 'config.committed'],
  [{ logs: { S1: [1] }, committed: 1 }, 'config.committed'],
  [{ logs: { S2: [1] }, term: 1 }, 'config.logs.S2'],
])('an initial state that Raft cannot reach is rejected: %o', (config, path) => {
  expect(scenarioErrors(raftDocument({ ...WITH_LEADER, ...config })).map((error) => error.path)).toContain(path)
})

test('a scenario may have 5,000 puts and gets, but no more', { tags: ['slow'] }, () => {
  const withPuts = (count) => raftDocument(WITH_LEADER, Array(count).fill(PUT))
  expect(read(withPuts(5000)).actions).toHaveLength(5000)
  expect(() => read(withPuts(5001))).toThrow(/actions: .*5,?000.*5,?001/)
})

test('Raft, §8: without sequence numbers, a retried request violates linearizability', () => {
  const scenario = { ...publicScenario('raft-retry'), without: ['serve.known', 'commit.once'] }
  expect(simulate(narratedRaftProtocol, scenario).properties.Linearizable).toBe('violated')
})

test.each([
  ['in a lossy network', 7, { network: { loss: 0.6, duplication: 0.3 } }],
  ['past the end of the scenario', 5, { until_ms: 15 }],
  [
    'while timers are being released',
    2,
    { config: { ...WITH_LEADER, held: true }, actions: [{ do: 'release', at_step: 0 }] },
  ],
  ['by a restart that forgets a vote', 0, { without: ['restart.vote'] }],
])('a counterexample that is found %s can be replayed both as a file and as a branch', (_, step, more) => {
  const scenario = raftScenario(WITH_LEADER, [PUT], { without: ['vote.once'], ...more })
  const query = { property: 'ElectionSafety', bounds: {} }
  const file = read(runModelCheck(createModelCheckQuery(narratedRaftProtocol, scenario, step, query)).counterexample)
  const { counterexample } = new CounterexampleSearch(narratedRaftProtocol, { scenario, step, ...query }).runFor(
    Number.POSITIVE_INFINITY,
  )
  const branch = BranchTree.of(narratedRaftProtocol, scenario)
    .addBranch({ parent: 0, ...counterexample.origin })
    .branch(1)
  for (const one of [file, branch.scenario])
    expect(simulate(narratedRaftProtocol, one).properties.ElectionSafety).toBe('violated')
})

test('the model checker reports a bound, not a violation of HasLeader, while timers are stopped', () => {
  const scenario = raftScenario({ servers: ['S1', 'S2'] }, [on('S2', 'crash')])
  expect(
    runModelCheck(createModelCheckQuery(narratedRaftProtocol, scenario, 3, { property: 'HasLeader' })),
  ).toMatchObject({
    outcome: 'bounded',
    limit: 'timers',
    waitsForTimers: true,
  })
})
