import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { type Scenario, toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { diagnoseStuckMesosTasks } from '../../../../src/narration/mesos/stuck.ts'
import { type Document, publicScenario, read, recorded } from '../../../support/scenarios.ts'
import { findStep, mesosScenario, run } from './support.ts'

const tasks = [{ name: 'task 1', cpus: 1, mem_gb: 1, duration_s: 5 }]
const config = { frameworks: [{ name: 'Hadoop', tasks }] }

/** Appends the first remedy that is suggested at the end of a run. The result must be a valid scenario. */
function applyRemedy(scenario: Scenario): Scenario {
  let next = scenario
  for (const action of run(scenario).stuck[0]?.remedy ?? []) {
    next = { ...next, actions: [...next.actions, { ...action, at_step: run(next).steps }] }
  }
  return read(toScenarioDocument(next))
}

/** Returns the first diagnosis at the end of a run: its claim, the actions of its remedy, and its sentence. */
function diagnosisOf(scenario: Scenario) {
  const finished = new ScenarioRun(narratedMesosProtocol, scenario)
  finished.toEnd()
  const [{ claim, remedy, says }] = diagnoseStuckMesosTasks(finished.kernel)
  return { claim, remedy: remedy?.actions ?? [], says: sentenceToText(says) }
}

const TASKS_WAIT = { kind: 'tasksWait', framework: 'Hadoop' }
const TASK_WAITS = { kind: 'taskWaits', framework: 'Hadoop', task: 'task 1' }
const UNNOTICED = { kind: 'finishedUnnoticed', framework: 'Hadoop', task: 'task 1' }
const recover = (node: string) => ({ do: 'recover', node })

/** Returns an action that drops the first message of a kind. */
function dropFirst(kind: string): Document {
  const record = recorded(narratedMesosProtocol, mesosScenario(config)).messages.find(
    ({ message }) => (message as { kind: string }).kind === kind,
  )
  return { do: 'drop', message: record?.id, at_step: record?.sentStep }
}

test('a framework that never responds does not block other frameworks, because offers expire after 5 s', () => {
  const { placed } = run(
    mesosScenario(
      {
        agents: { count: 3, cpus: 4, mem_gb: 8 },
        offer_timeout_s: 5,
        frameworks: [
          { name: 'Sleepy', policy: 'manual' },
          { name: 'Web', tasks: [{ cpus: 1, mem_gb: 1, duration_s: 5, count: 4 }] },
        ],
      },
      [],
      { until_ms: 60_000 },
    ),
  )
  expect(placed.map(([, , , state]) => state)).toEqual(['finished', 'finished', 'finished', 'finished'])
})

test.each([
  [2, 'waiting'],
  [4, 'running'],
  [6, 'waiting'],
])('with a minimum offer of %i CPUs, a large task among small tasks is %s', (min_offer_cpus, state) => {
  const small = [6, 12, 24, 24].map((duration_s) => ({ cpus: 2, mem_gb: 2, duration_s }))
  const frameworks = [
    { name: 'Small', tasks: small },
    { name: 'Large', tasks: [{ cpus: 4, mem_gb: 4, duration_s: 30 }] },
  ]
  const config = { agents: { count: 1, cpus: 4, mem_gb: 8 }, min_offer_cpus, frameworks }
  const { placed } = run(mesosScenario(config, [], { until_ms: 20_000 }))
  expect(placed.at(-1)[3]).toBe(state)
})

test('a run ends if an agent whose registration reply was lost is partitioned with a finished task', () => {
  const partition = {
    do: 'partition',
    groups: [
      ['master', 'S2', 'S3'],
      ['S1', 'Hadoop'],
    ],
    at_ms: 2000,
  }
  const scenario = mesosScenario(config, [dropFirst('agentRegistered'), partition])
  expect(new ScenarioRun(narratedMesosProtocol, scenario).toEnd(5000)).toBe(true)
  expect(diagnosisOf(scenario)).toMatchObject({ claim: UNNOTICED, remedy: [{ do: 'heal' }] })
  expect(diagnosisOf(scenario).says).toMatchInlineSnapshot(
    `"Hadoop does not know that task H1 has finished, because Hadoop cannot reach the master"`,
  )
})

describe('a run continues until the frameworks know the outcome of their tasks', () => {
  const pair = { count: 2, cpus: 2, mem_gb: 4 }
  const two = { agents: pair, frameworks: [{ name: 'A', tasks: [{ ...tasks[0], name: 't1', count: 2 }] }] }
  const failMaster = { do: 'failMaster', at_ms: 3000 }
  test.each([
    ['a standby master takes over', { ...two, masters: 2 }, [failMaster]],
    [
      'a new master marks an agent dead if it does not reconnect',
      two,
      [{ do: 'crash', node: 'S1', at_ms: 2000 }, failMaster, { do: 'recover', node: 'master', at_ms: 4000 }],
    ],
  ])('%s', (_, given, actions) => {
    const { placed, stuck } = run(mesosScenario(given, actions))
    expect(placed.map(([, , , state]) => state)).toEqual(['finished', 'finished'])
    expect(stuck).toEqual([])
  })
})

test('a framework that was partitioned for a long time gets offers again when it asks for them', () => {
  const groups = [
    ['master', 'S2', 'Hadoop'],
    ['S1', 'S3', 'MPI'],
  ]
  let next: Scenario = {
    ...publicScenario('mesos-two-frameworks'),
    actions: [{ do: 'partition', groups, at_step: 17 }],
  }
  for (let round = 0; round < 2; round++) next = applyRemedy(next)
  expect(run(next).stuck).toEqual([])
})

test('when the master makes no offer, the narration mentions quotas as a possible reason', () => {
  const quota = [{ role: 'b', cpus: 32, mem_gb: 40 }]
  const scenario = mesosScenario({ ...config, quota }, [{ do: 'allocate' }])
  const { master, narration } = findStep(scenario, ({ input }) => input?.do === 'allocate')
  expect(master.offers).toEqual([])
  expect(narration).toMatchInlineSnapshot(
    `"The master makes no offer in this round, because no framework currently wants the free resources that are not reserved by a quota."`,
  )
})

describe('tasks that are stuck at the end of a run get a diagnosis, and its remedy lets them finish', () => {
  test.each([
    ['the master crashes early', { do: 'crash', node: 'master', at_ms: 5 }, undefined, recover('master')],
    ['Hadoop crashes early', { do: 'crash', node: 'Hadoop', at_ms: 5 }, TASKS_WAIT, recover('Hadoop')],
    [
      'Hadoop is partitioned from the master',
      { do: 'partition', groups: [['master', 'S1', 'S2', 'S3'], ['Hadoop']], at_ms: 5 },
      TASKS_WAIT,
      { do: 'heal' },
    ],
    // Hadoop's only task runs from 0.03 s to 5.03 s.
    ['Hadoop crashes while its task runs', { do: 'crash', node: 'Hadoop', at_ms: 2000 }, UNNOTICED, recover('Hadoop')],
    [
      'the master crashes while the task runs',
      { do: 'crash', node: 'master', at_ms: 2000 },
      UNNOTICED,
      recover('master'),
    ],
  ])('%s', (_, action, claim, remedy) => {
    const scenario = mesosScenario(config, [action])
    const { says, ...diagnosis } = diagnosisOf(scenario)
    expect(diagnosis).toEqual({ claim, remedy: [remedy] })
    expect(says).toMatchSnapshot()
    let next = applyRemedy(scenario)
    for (let round = 0; round < 3 && run(next).stuck.length > 0; round++) next = applyRemedy(next)
    expect(run(next)).toMatchObject({ stuck: [], placed: [['Hadoop', 'task 1', 'S1', 'finished']] })
  })

  test('the remedy for an offer that waits for the user is to accept it', () => {
    const scenario = publicScenario('mesos-answer-yourself')
    expect(diagnosisOf(scenario).remedy).toMatchObject([{ do: 'accept', framework: 'Hadoop' }])
    expect(diagnosisOf(scenario).says).toMatchInlineSnapshot(`"Hadoop has not answered its offer"`)
    expect(run(applyRemedy(scenario)).stuck).toEqual([])
  })

  test.each([
    [
      'the quotas of other roles keep the resources',
      ['b', 'c'],
      [
        { role: 'b', cpus: 6, mem_gb: 6, limit: { cpus: 7 } },
        { role: 'c', cpus: 2, mem_gb: 2 },
      ],
    ],
    ['the limit of its own role is too low', ['a'], [{ role: 'a', cpus: 1, limit: { cpus: 1, mem_gb: 1 } }]],
  ])('%s', (_, roles, quota) => {
    const agents = { count: 2, cpus: 4, mem_gb: 4 }
    const frameworks = [
      { name: 'A', role: 'a/x', tasks: [{ cpus: 2, mem_gb: 1, duration_s: 5, count: 3 }] },
      { name: 'B', role: 'b' },
    ]
    const scenario = mesosScenario({ agents, quota, frameworks })
    expect(run(scenario).stuck).toHaveLength(1)
    expect(diagnosisOf(scenario)).toMatchObject({
      claim: { ...TASK_WAITS, framework: 'A' },
      remedy: roles.map((role) => ({ do: 'setQuota', role })),
    })
    expect(diagnosisOf(scenario).says).toMatchSnapshot()
    expect(run(applyRemedy(scenario)).stuck).toEqual([])
  })

  test('a task that fits on only one agent waits for that agent', () => {
    const large = { frameworks: [{ name: 'Hadoop', tasks: [{ cpus: 16, mem_gb: 1, duration_s: 1 }] }] }
    const scenario = mesosScenario(large, [{ do: 'crash', node: 'S3', at_ms: 1 }])
    expect(diagnosisOf(scenario)).toMatchObject({ claim: TASK_WAITS, remedy: [recover('S3')] })
    expect(diagnosisOf(scenario).says).toMatchInlineSnapshot(
      `"Hadoop’s task H1 is waiting for agent S3, which is down"`,
    )
    expect(run(applyRemedy(scenario)).stuck).toEqual([])
  })

  test('a task that is larger than every agent has no remedy', () => {
    const large = { frameworks: [{ name: 'Hadoop', tasks: [{ cpus: 99, mem_gb: 1, duration_s: 1 }] }] }
    const scenario = mesosScenario(large)
    expect(run(scenario).stuck).toMatchObject([{ remedy: [] }])
    expect(diagnosisOf(scenario).claim).toEqual(TASK_WAITS)
    expect(diagnosisOf(scenario).says).toMatchInlineSnapshot(
      `"Hadoop’s task H1 is too large for every available agent"`,
    )
  })
})
