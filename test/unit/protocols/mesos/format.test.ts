import { describe, expect, test } from 'vitest'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import type { ScenarioAction } from '../../../../src/engine/scenario/scenario.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { checkMesosPreconditions } from '../../../../src/protocols/mesos/preconditions.ts'
import { type Document, publicScenario, validationErrors } from '../../../support/scenarios.ts'
import { mesosDocument, mesosScenario } from './support.ts'

const hadoop = { name: 'Hadoop', tasks: [{ name: 'task 1', cpus: 2, mem_gb: 4 }] }
const refused = (config: Document, actions: readonly Document[] = []) =>
  validationErrors(mesosDocument({ frameworks: [hadoop], ...config }, actions))
const pathOf = (line: string) => line.split(':')[0]

describe('invalid Mesos scenarios are rejected', () => {
  test.each<[string, Document, string]>([
    ['duplicate names', { frameworks: [hadoop, { name: 'S1' }] }, 'config.frameworks[1].name'],
    ['the name of the master', { agents: [{ name: 'master', cpus: 1, mem_gb: 1 }] }, 'config.agents[0].name'],
    [
      'tasks with the same name',
      {
        frameworks: [
          {
            name: 'A',
            tasks: [
              { cpus: 1, mem_gb: 1, count: 2 },
              { name: 'task 2', cpus: 1, mem_gb: 1 },
            ],
          },
        ],
      },
      'config.frameworks[0].tasks[1].name',
    ],
    [
      'a preference for an unknown agent',
      { frameworks: [{ name: 'A', tasks: [{ cpus: 1, mem_gb: 1, prefers: ['S2', 'S9'] }] }] },
      'config.frameworks[0].tasks[0].prefers[1]',
    ],
    ['amounts of zero', { agents: [{ name: 'S1', cpus: 0, mem_gb: 1 }] }, 'config.agents[0].cpus'],
    ['amounts finer than a thousandth', { agents: [{ name: 'S1', cpus: 0.0005, mem_gb: 1 }] }, 'config.agents[0].cpus'],
    ['schedulers that do not exist', { scheduler: 'monolithic' }, 'config.scheduler'],
    [
      'a quota that is above its own limit',
      { quota: [{ role: 'a', cpus: 4, limit: { cpus: 2 } }] },
      'config.quota[0].cpus',
    ],
    ['two quotas for one role', { quota: [{ role: 'a', cpus: 4 }, { role: 'a' }] }, 'config.quota[1].role'],
    ['a quota for a nested role', { quota: [{ role: 'a/b', cpus: 1 }] }, 'config.quota[0].role'],
    ['too many agents', { agents: { count: 1001, cpus: 1, mem_gb: 1 } }, 'config.agents.count'],
    [
      'too many tasks in total',
      { frameworks: ['A', 'B'].map((name) => ({ name, tasks: [{ cpus: 1, mem_gb: 1, count: 1001 }] })) },
      'config.frameworks',
    ],
  ])('%s', (_, config, path) => {
    expect(refused(config).map(pathOf)).toEqual([path])
    expect(refused(config)[0]).toMatchSnapshot()
  })

  test.each<[string, Document, string]>([
    ['an unknown framework', { do: 'submit', framework: 'MPI', task: { cpus: 1, mem_gb: 1 } }, 'actions[0].framework'],
    ['an unknown node', { do: 'crash', node: 'S9' }, 'actions[0].node'],
    ['a recovery of a node that is up', { do: 'recover', node: 'S1' }, 'actions[0].node'],
    [
      'an agent that already exists',
      { do: 'addAgent', agent: { name: 'S1', cpus: 1, mem_gb: 1 } },
      'actions[0].agent.name',
    ],
    [
      'a launch on an unknown agent',
      { do: 'accept', framework: 'Hadoop', launches: [{ task: 'task 1', agent: 'S7' }] },
      'actions[0].launches[0].agent',
    ],
    [
      'a task that already exists',
      { do: 'submit', framework: 'Hadoop', task: { name: 'task 1', cpus: 1, mem_gb: 1 } },
      'actions[0].task.name',
    ],
    ['a node twice in a group', { do: 'partition', groups: [['master'], ['S1', 'S1']] }, 'actions[0].groups[1][1]'],
  ])('%s', (_, action, path) => {
    expect(refused({}, [action]).map(pathOf)).toEqual([path])
    expect(refused({}, [action])[0]).toMatchSnapshot()
  })

  test('an unknown action', () => {
    const [line] = refused({}, [{ do: 'fly' }])
    expect(pathOf(line)).toBe('actions[0].do')
    expect(line).toContain('"addAgent"')
  })

  test('an action on a node that an earlier action removed', () => {
    const actions = [
      { do: 'removeAgent', agent: 'S1' },
      { do: 'crash', node: 'S1' },
    ]
    expect(refused({}, actions).map(pathOf)).toEqual(['actions[1].node'])
    expect(refused({}, actions)[0]).toMatchInlineSnapshot(
      `"actions[1].node: expected the name of a master, agent or framework that exists at that time, got "S1""`,
    )
  })

  test('a run with so many agent reports that they would dominate all other steps', () => {
    const agents = { count: 200, cpus: 1, mem_gb: 1 }
    const errors = refused({ agents, report_interval_s: 1 }, [{ do: 'advance', seconds: 100_000 }])
    expect(errors.map(pathOf)).toEqual(['config.report_interval_s'])
    expect(errors[0]).toMatchInlineSnapshot(
      `"config.report_interval_s: expected at least 40 for this number of agents and this run length, got 1"`,
    )
    expect(refused({ agents, report_interval_s: 39 }, [{ do: 'advance', seconds: 100_000 }])).toHaveLength(1)
    expect(refused({ agents, report_interval_s: 40 }, [{ do: 'advance', seconds: 100_000 }])).toEqual([])
  })

  test('a run that is too long only because of a remote duration', () => {
    const tasks = [{ cpus: 1, mem_gb: 1, duration_s: 1, remote_duration_s: 100_000 }]
    const config = {
      agents: { count: 200, cpus: 1, mem_gb: 1 },
      report_interval_s: 1,
      frameworks: [{ name: 'A', tasks }],
    }
    expect(refused(config).map(pathOf)).toEqual(['config.report_interval_s'])
  })

  test('all validation errors are reported together', () => {
    const frameworks = [{ name: 'A', tasks: [{ cpus: -1, mem_gb: 1 }] }, { name: 'S1' }]
    expect(refused({ frameworks, allocator: 'random' })).toHaveLength(3)
  })

  test('names of built-in object properties', () => {
    const [line] = refused({ frameworks: [{ name: 'constructor' }] })
    expect(pathOf(line)).toBe('config.frameworks[0].name')
    expect(line).toMatchInlineSnapshot(
      `"config.frameworks[0].name: expected a name: a letter, then up to 23 letters, digits, spaces, "_", "." or "-", got "constructor""`,
    )
  })
})

describe('precondition errors for user actions', () => {
  const scenario = publicScenario('mesos-answer-yourself')
  const start = new ScenarioRun(narratedMesosProtocol, scenario).kernel
  const run = new ScenarioRun(narratedMesosProtocol, scenario)
  run.toEnd()
  const offered = run.kernel
  const preconditionErrors = (action: Document, world = offered) =>
    checkMesosPreconditions(action as unknown as ScenarioAction, world).map(({ text }) => text)
  function onlyPreconditionError(action: Document, world = offered) {
    const texts = preconditionErrors(action, world)
    expect(texts).toHaveLength(1)
    return texts[0]
  }
  const accept = (launch: Document) => ({ do: 'accept', framework: 'Hadoop', launches: [launch] })

  test('no offer is open', () => {
    expect(onlyPreconditionError({ do: 'decline', framework: 'Hadoop' }, start)).toMatchInlineSnapshot(
      `"Hadoop has no open offer at this step."`,
    )
    expect(onlyPreconditionError({ do: 'decline', framework: 'MPI' })).toMatchInlineSnapshot(
      `"MPI has no open offer at this step."`,
    )
    expect(preconditionErrors({ do: 'decline', framework: 'Hadoop' })).toEqual([])
  })

  test('a launch that does not fit into the offer', () => {
    expect(preconditionErrors(accept({ task: 'task 1', agent: 'S1' }))).toEqual([])
    expect(onlyPreconditionError(accept({ task: 'task 9', agent: 'S1' }))).toMatchInlineSnapshot(
      `"“task 9” is a new task, so you must specify its CPUs and memory."`,
    )
    expect(onlyPreconditionError(accept({ task: 'task 9', agent: 'S1', cpus: 9, mem_gb: 1 }))).toMatchInlineSnapshot(
      `"The tasks need 9 CPUs, 1 GB on agent S1, but the offer contains only 8 CPUs, 8 GB."`,
    )
  })

  test('duplicate names, unknown nodes and tasks that are not running', () => {
    expect(onlyPreconditionError({ do: 'addAgent', agent: { name: 'MPI', cpus: 1, mem_gb: 1 } })).toMatchInlineSnapshot(
      `"The name MPI is already in use. Choose another name."`,
    )
    expect(onlyPreconditionError({ do: 'removeAgent', agent: 'MPI' })).toMatchInlineSnapshot(
      `"There is no agent named MPI at this step."`,
    )
    expect(onlyPreconditionError({ do: 'recover', node: 'S1' })).toMatchInlineSnapshot(
      `"S1 cannot recover, because it has not crashed."`,
    )
    expect(onlyPreconditionError({ do: 'finish', framework: 'Hadoop', task: 'task 1' })).toMatchInlineSnapshot(
      `"Hadoop’s task 1 is not running at this step."`,
    )
    expect(
      onlyPreconditionError({ do: 'submit', framework: 'Hadoop', task: { name: 'task 1', cpus: 1, mem_gb: 1 } }),
    ).toMatchInlineSnapshot(`"Hadoop already has a task named “task 1”. Choose another name."`)
  })

  test('an action that omits optional fields is checked and executed like the same action from a file', () => {
    const task = { cpus: 1, mem_gb: 1 }
    const submit = { do: 'submit', framework: 'Hadoop', task }
    const addFramework = { do: 'addFramework', framework: { name: 'Spark', tasks: [task] } }
    for (const action of [submit, addFramework]) {
      expect(preconditionErrors(action)).toEqual([])
      const frameworks = [{ name: 'Hadoop' }]
      const [read] = mesosScenario({ frameworks }, [action]).actions
      const done = (one: unknown) => [...narratedMesosProtocol.instructions(one as ScenarioAction, offered, scenario)]
      expect(done(action)).toHaveLength(1)
      expect(done(action)).toEqual(done(read))
    }
  })

  test('a malformed action gives no precondition error, because schema validation reports it', () => {
    expect(preconditionErrors({ do: 'addAgent', agent: { name: '1 agent', cpus: -1 } })).toEqual([])
  })
})
