import { expect, test } from 'vitest'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { mesosBeliefs } from '../../../../src/labs/mesos/beliefs/masterBeliefs.ts'
import { locateKeySteps } from '../../../../src/narration/story/keyStepClaims.ts'
import { checkBeliefs } from '../../../../src/scene/beliefs.ts'
import { publicScenario, read } from '../../../support/scenarios.ts'
import { publicRun, recordedMesos } from './support.ts'

const TASK = { cpus: 2, mem_gb: 2 }
const SECOND_us = 1e6

function runCluster(actions, config = {}) {
  const agents = ['S1', 'S2'].map((name) => ({ name, cpus: 8, mem_gb: 8 }))
  const document = toScenarioDocument(publicScenario('mesos-build'))
  const frameworks = [{ name: 'Hadoop', tasks: [{ ...TASK, prefers: ['S1'] }] }, { name: 'MPI' }]
  return recordedMesos(read({ ...document, config: { ...document.config, agents, frameworks, ...config }, actions }))
}

const rowsAt = (run, step, node = mesosBeliefs.findMainNode(run.frame(step))) =>
  checkBeliefs(mesosBeliefs, run.frame(step), node).tables.flatMap(({ rows }) => rows)
const rowAt = (run, step, subject, node?) => rowsAt(run, step, node).find((row) => row.subject === subject)
const findStep = (run, matches) => run.steps.find(matches).index
const crash = (node, at_ms = 20_000) => ({ do: 'crash', node, at_ms })
const wait = (seconds) => ({ do: 'advance', seconds })

test('the master believes in a crashed agent and its task', () => {
  const run = runCluster([crash('S1')])
  expect(
    rowsAt(
      run,
      findStep(run, ({ kind }) => kind === 'crash'),
    ),
  ).toMatchObject([
    { subject: 'S1', believed: 'alive', truth: 'crashed, H1 lost', correction: 'the timeout' },
    { subject: 'S2', believed: 'alive', truth: undefined },
    { subject: 'Hadoop', believed: 'alive' },
    { subject: 'MPI', believed: 'alive' },
    { subject: 'Hadoop', believed: 'dominant share 13%' },
    { subject: 'MPI', believed: 'dominant share 0%' },
    { subject: 'S1', believed: '6 CPUs, 6 GB free', truth: 'no resources' },
    { subject: 'S2', believed: '8 CPUs, 8 GB free', truth: undefined },
    { subject: 'Open', believed: 'nobody' },
    { subject: 'Next', believed: 'nobody: no framework asks for offers' },
  ])
  expect(rowAt(run, run.length, 'S1')).toMatchObject({ believed: 'dead', truth: undefined, timeout: undefined })
})

test.each([
  ['an agent', 'S1', 'master', [crash('S1')], {}, 105],
  ['a framework', 'MPI', 'master', [crash('MPI'), wait(100)], {}, 75],
  ['the leader', 'master', 'master 2', [crash('master', 3000), wait(30)], { masters: 3 }, 12.5],
  [
    'an agent that a new leader expects',
    'S1',
    'master 2',
    [crash('master', 3000), crash('S1', 4000), wait(700)],
    { masters: 2 },
    627.5,
  ],
])('the timeout for %s ends when the master stops waiting', (_, subject, master, actions, config, due_s) => {
  const run = runCluster(actions, config)
  const wrongSteps = run.steps.filter(({ index }) => rowAt(run, index, subject, master)?.truth !== undefined)
  const timeouts = wrongSteps.map(({ index }) => rowAt(run, index, subject, master).timeout)
  expect(new Set(timeouts.map(({ due_us }) => due_us))).toEqual(new Set([due_s * SECOND_us]))
  expect(new Set(timeouts.map(({ start_us }) => start_us)).size).toBe(1)
  expect(run.step(wrongSteps.at(-1).index + 1).time_us).toBe(due_s * SECOND_us)
})

test('a partitioned agent is first wrongly trusted, and then wrongly dead', () => {
  const run = runCluster([
    { do: 'partition', groups: [['master', 'Hadoop', 'MPI', 'S2'], ['S1']], at_ms: 5000 },
    wait(100),
  ])
  expect(
    rowAt(
      run,
      findStep(run, ({ kind }) => kind === 'partition'),
      'S1',
    ).truth,
  ).toBe('unreachable')
  const last = run.steps.findLast(({ index }) => rowAt(run, index, 'S1').truth).index
  expect(rowAt(run, last, 'S1')).toMatchObject({
    believed: 'dead',
    truth: 'alive',
    correction: 'its next report after the partition',
  })
})

test.each(['mesos-two-frameworks', 'mesos-drf-contended', 'mesos-drf-priority', 'mesos-jobs-and-tasks'])(
  'in %s, no belief is wrong, and each periodic offer goes to the framework that the card has named',
  (name) => {
    const run = publicRun(name)
    expect(run.steps.flatMap(({ index }) => rowsAt(run, index).filter(({ truth }) => truth))).toEqual([])
    const rounds = run.steps.filter(
      ({ kind, input, sent }) => kind === 'timer' && input.kind === 'allocate' && sent.length > 0,
    )
    expect(rounds.length).toBeGreaterThan(0)
    for (const { index, sent } of rounds) expect(rowAt(run, index - 1, 'Next').believed).toBe(run.message(sent[0]).to)
  },
)

test('the failover lesson shows a standby that is wrong about the leader, halfway through its timeout', () => {
  const run = publicRun('mesos-three-masters')
  const keySteps = locateKeySteps(run, publicScenario('mesos-three-masters').beats, true)
  expect(keySteps.map(({ definition }) => definition.show?.beliefs === true)).toEqual([
    false,
    false,
    true,
    true,
    true,
    true,
    false,
  ])
  const { step } = keySteps[3]
  expect(mesosBeliefs.findMainNode(run.frame(step))).toBe('master 2')
  const { timeout, ...leader } = rowAt(run, step, 'master')
  expect(leader).toMatchObject({ believed: 'alive, leads', truth: 'crashed', correction: 'the timeout' })
  expect((run.frame(step).now_us - timeout.start_us) / (timeout.due_us - timeout.start_us)).toBeCloseTo(0.5)
  expect(rowAt(run, step, 'master', 'master 3').correction).toBe('a heartbeat from master 2')
})
