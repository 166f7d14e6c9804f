import { describe, expect, test } from 'vitest'
import { mesos } from '../../../../src/protocols/mesos/protocol.ts'
import type { MasterState } from '../../../../src/protocols/mesos/state.ts'
import { type Document, recorded } from '../../../support/scenarios.ts'
import { findStep, hasMilestone, mesosScenario, narrationOf, receives, run, stopsOf } from './support.ts'

const one = (more: Document = {}, policy: Document = {}) => ({
  agents: [
    { name: 'S1', cpus: 4, mem_gb: 4 },
    { name: 'S2', cpus: 4, mem_gb: 4 },
  ],
  frameworks: [
    {
      name: 'Hadoop',
      ...policy,
      tasks: [{ name: 'task 1', cpus: 4, mem_gb: 4, duration_s: 20, prefers: ['S1'] }],
    },
  ],
  report_interval_s: 1,
  ...more,
})

/** Drops the first message of a kind, as a user does by hand. */
function withoutFirst(kind: string, config: Document) {
  const { messages } = recorded(mesos, mesosScenario(config))
  const record = messages.find(({ message }) => (message as { kind: string }).kind === kind)
  if (record === undefined) throw new Error(`There is no ${kind}`)
  return mesosScenario(config, [{ do: 'drop', message: record.id, at_step: record.sentStep }])
}

describe('an agent fails', () => {
  const crash = { at_ms: 5000, do: 'crash', node: 'S1' }

  test('after five missing reports the master gives it up, and the framework runs the task elsewhere', () => {
    const scenario = mesosScenario(one(), [crash])
    const { placed, agents, properties } = run(scenario)
    expect(placed).toEqual([['Hadoop', 'task 1', 'S2', 'finished']])
    expect(agents[0]).toMatchObject({ name: 'S1', state: 'down', allocated: { cpus: 0, mem_gb: 0 } })
    expect(properties.BooksAgree).toBe('holds')
    const { step, narration } = findStep(scenario, hasMilestone('loseTask(Hadoop, task 1)'))
    expect(step.after).toMatchObject({ queue: ['task 1'], suppressed: false })
    expect(narration).toMatchInlineSnapshot(
      `"Framework Hadoop learns that task 1 was lost on agent S1, so it queues the task again. It asks the master for offers (revive)."`,
    )
  })

  test('its resources stay allocated until then: nothing is given twice', () => {
    const { step } = findStep(mesosScenario(one(), [crash]), hasMilestone('markDead(S1)'))
    expect(step.before.agents.S1.allocated).toEqual({ cpus: 4, mem_gb: 4 })
    expect(step.time_us).toBeGreaterThan(9_000_000)
    expect(step.time_us).toBeLessThan(12_000_000)
  })

  test('one that is back before it is missed has lost its tasks, too, and joins as a new session', () => {
    const { placed } = run(mesosScenario(one(), [crash, { at_ms: 5500, do: 'recover', node: 'S1' }]))
    expect(placed[0]?.[3]).toBe('finished')
    const recording = recorded(mesos, mesosScenario(one(), [crash, { at_ms: 5500, do: 'recover', node: 'S1' }]))
    expect(recording.frame(recording.length).state('S1')).toMatchObject({ session: 2, registered: true })
  })

  test('a partitioned agent is told to begin anew when the network is whole, and kills what it still runs', () => {
    const scenario = mesosScenario(one(), [
      { at_ms: 3000, do: 'partition', groups: [['master', 'S2', 'Hadoop'], ['S1']] },
      { at_ms: 12_000, do: 'heal' },
    ])
    const { placed, agents } = run(scenario)
    expect(placed).toEqual([['Hadoop', 'task 1', 'S2', 'finished']])
    expect(agents.map(({ state }) => state)).toEqual(['active', 'active'])
    const { step, narration } = findStep(scenario, receives('shutdownAgent', { to: 'S1' }))
    expect([step.before.tasks.length, step.after.tasks.length]).toEqual([1, 0])
    expect(narration).toMatchInlineSnapshot(
      `"Agent S1 was removed from the cluster by the master, so it kills 1 task. Agent S1 has <4 CPU, 4 GB> and is running no tasks. It registers with the master."`,
    )
  })
})

describe('a message is lost', () => {
  test('runTask: the reports show that nothing runs, and the master sends it again', () => {
    const { placed, properties } = run(withoutFirst('runTask', one()))
    expect(placed).toEqual([['Hadoop', 'task 1', 'S1', 'finished']])
    expect(properties.BooksAgree).toBe('holds')
  })

  test('a status update: the next report repeats it', () => {
    const { messages } = recorded(mesos, mesosScenario(one()))
    const last = messages.findLast(
      ({ message, to }) => (message as { kind: string }).kind === 'statusUpdate' && to === 'master',
    )
    const drop = { do: 'drop', message: last?.id, at_step: last?.sentStep }
    const { placed, free } = run(mesosScenario(one(), [drop]))
    expect(placed[0]?.[3]).toBe('finished')
    expect(free.S1).toEqual([4, 4])
  })

  test('a registration: it is tried again', () => {
    expect(run(withoutFirst('registerAgent', one())).placed[0]?.[3]).toBe('finished')
    expect(run(withoutFirst('registerFramework', one())).placed[0]?.[3]).toBe('finished')
  })

  test('an offer: the next heartbeat says it again, and it is accepted', () => {
    const { offers, placed } = run(withoutFirst('offer', one()))
    expect(offers.map(({ outcome }) => outcome)).toEqual(['accepted'])
    expect(placed[0]?.[3]).toBe('finished')
  })

  test('an answer: the next heartbeat asks for it, and it is sent again', () => {
    expect(run(withoutFirst('accept', one())).placed).toEqual([['Hadoop', 'task 1', 'S1', 'finished']])
    const late = one({}, { policy: 'delay', wait_s: 30 })
    const elsewhere = late.frameworks.map((framework) => ({
      ...framework,
      tasks: [{ cpus: 1, mem_gb: 1, duration_s: 1, prefers: ['S3'] }],
    }))
    const { offers, placed } = run(
      withoutFirst('decline', {
        ...late,
        agents: [...late.agents, { name: 'S3', cpus: 0.5, mem_gb: 9 }],
        frameworks: elsewhere,
      }),
    )
    expect(offers[0]?.outcome).toBe('declined')
    expect(placed[0]?.[3]).toBe('finished')
  })

  test.each(['suppress', 'revive'])('%s: the answer to the next heartbeat says what the framework wants', (kind) => {
    const task = { cpus: 1, mem_gb: 1, duration_s: 1 }
    const submit = { at_ms: 2000, do: 'submit', framework: 'Hadoop', task }
    const { messages } = recorded(mesos, mesosScenario(one(), [submit]))
    const record = messages.find(({ message }) => (message as { kind: string }).kind === kind)
    const drop = { do: 'drop', message: record?.id, at_step: record?.sentStep }
    const { placed } = run(mesosScenario(one(), [submit, drop]))
    expect(placed.map((row) => row[3])).toEqual(['finished', 'finished'])
  })

  test('revive, of a framework that has declined: the answer to the next heartbeat says so, too', () => {
    const config = one({}, { policy: 'manual' })
    const actions = [
      { at_ms: 1000, do: 'decline', framework: 'Hadoop', refuse_s: 1000 },
      { at_ms: 2000, do: 'revive', framework: 'Hadoop' },
    ]
    const { messages } = recorded(mesos, mesosScenario(config, actions))
    const record = messages.find(({ message }) => (message as { kind: string }).kind === 'revive')
    const drop = { do: 'drop', message: record?.id, at_step: record?.sentStep }
    const { offers } = run(mesosScenario(config, [...actions, drop]))
    expect(offers.map(({ outcome }) => outcome)).toEqual(['declined', 'open'])
  })

  test('an offer that times out before that is rescinded and made again', () => {
    const { offers, placed } = run(withoutFirst('offer', one({ offer_timeout_s: 2, report_interval_s: 10 })))
    expect(offers.map(({ outcome }) => outcome)).toEqual(['rescinded', 'accepted'])
    expect(placed[0]?.[3]).toBe('finished')
  })

  test('an answer that always comes too late: the task is given up, and the step says why', () => {
    const slow = mesosScenario({ ...one(), offer_timeout_s: 1 }, [], { network: { latency_ms: 600 } })
    expect(run(slow).placed[0]?.[3]).toBe('failed')
    const { step, narration } = findStep(
      slow,
      ({ node, after }) => node === 'Hadoop' && after?.tasks['task 1']?.state === 'failed',
    )
    expect(step.after.tasks['task 1'].attempt).toBe(8)
    expect(narration).toMatchInlineSnapshot(
      `"Framework Hadoop discards the offer, because the master has withdrawn it. It abandons task 1, because 8 attempts to launch used offers that were no longer open."`,
    )
  })

  test('an offer that is taken back interrupts who thinks about it: a run in which thinking takes longer ends', () => {
    const { placed, time_us } = run(mesosScenario({ ...one(), offer_timeout_s: 2, decision_s: 5 }))
    expect(placed[0]?.[3]).toBe('waiting')
    expect(time_us).toBeLessThan(60_000_000)
  })

  test('an answer: the offer is rescinded, and what was launched on it is queued again', () => {
    const { offers, placed } = run(withoutFirst('accept', one({ offer_timeout_s: 2, report_interval_s: 10 })))
    expect(offers.map(({ outcome }) => outcome)).toEqual(['rescinded', 'accepted'])
    expect(placed).toEqual([['Hadoop', 'task 1', 'S1', 'finished']])
  })
})

describe('a crash in a cluster of two frameworks does not keep MPI from its task', () => {
  const task = { name: 'task 1', cpus: 4, mem_gb: 2, duration_s: 6 }
  const two = {
    frameworks: [
      { name: 'Hadoop', policy: 'manual', tasks: [task] },
      { name: 'MPI', tasks: [task] },
    ],
  }
  const ofMpi = (actions: Document[]) =>
    run(mesosScenario(two, actions)).placed.find(([framework]) => framework === 'MPI')?.[3]

  test('Hadoop crashes while it holds an offer: after three heartbeats without an answer MPI gets it', () => {
    expect(ofMpi([{ do: 'crash', node: 'Hadoop' }])).toBe('finished')
  })

  test('the master crashes and comes back, with its memory gone: everybody registers again', () => {
    const actions = [
      { at_ms: 500, do: 'crash', node: 'master' },
      { at_ms: 3000, do: 'recover', node: 'master' },
      { do: 'decline', framework: 'Hadoop' },
    ]
    expect(ofMpi(actions)).toBe('finished')
  })
})

describe('a master fails, and another one leads', () => {
  const config = one({ masters: 3 })
  const fail = { at_ms: 5000, do: 'failMaster' }

  test('after a ZooKeeper session of 10 s the next in line leads; running tasks go on, and are in its book', () => {
    const scenario = mesosScenario(config, [fail])
    const { placed, properties, agents } = run(scenario)
    expect(placed).toEqual([['Hadoop', 'task 1', 'S1', 'finished']])
    expect(agents.map(({ state }) => state)).toEqual(['active', 'active'])
    expect(properties.BooksAgree).toBe('holds')
    const { step, narration } = findStep(scenario, hasMilestone('becomeLeader(master 2)'))
    expect(Object.values(step.after.agents).map(({ tasks }) => tasks)).toEqual([[], []])
    expect(narration).toMatchInlineSnapshot(
      `"Master 2 becomes the leader. It has a list of the agents, but not of their tasks. It asks all agents and frameworks to register again."`,
    )
  })

  test('the one that comes back stands by; when the second fails, too, the third or the first leads', () => {
    const { placed } = run(
      mesosScenario(config, [
        fail,
        { at_ms: 30_000, do: 'recover', node: 'master' },
        { at_ms: 40_000, do: 'failMaster' },
        { at_ms: 80_000, do: 'submit', framework: 'Hadoop', task: { cpus: 1, mem_gb: 1, duration_s: 1 } },
      ]),
    )
    expect(placed.map((row) => row[3])).toEqual(['finished', 'finished'])
  })

  test('weights, quotas and removed agents survive; offers and filters do not', () => {
    const recording = recorded(
      mesos,
      mesosScenario(config, [
        { do: 'setWeight', role: 'ads', weight: 3 },
        { do: 'setQuota', role: 'ads', cpus: 1 },
        { do: 'removeAgent', agent: 'S2' },
        { at_ms: 9000, do: 'failMaster' },
        { do: 'advance', seconds: 60 },
      ]),
    )
    const master = recording.frame(recording.length).state('master 2') as MasterState
    expect(master).toMatchObject({ leading: true, epoch: 2, registry: { weights: { ads: 3 } } })
    expect(master.registry.quotas).toEqual({ ads: { guarantee: { cpus: 1 }, limit: {} } })
    expect(master.agents.S2?.state).toBe('removed')
  })
})

test('a new master with a quota waits for no agent that the one before had given up', () => {
  const names = ['S1', 'S2', 'S3', 'S4', 'S5']
  const config = {
    agents: names.map((name) => ({ name, cpus: 4, mem_gb: 4 })),
    frameworks: [{ name: 'A', tasks: [] }],
    quota: [{ role: 'a', cpus: 2 }],
    masters: 2,
  }
  const { tasks } = run(
    mesosScenario(config, [
      { at_ms: 1000, do: 'crash', node: 'S4' },
      { at_ms: 1000, do: 'crash', node: 'S5' },
      { at_ms: 120_000, do: 'failMaster' },
      { at_ms: 150_000, do: 'submit', framework: 'A', task: { cpus: 1, mem_gb: 1, duration_s: 5 } },
    ]),
  )
  expect(tasks[0]?.started_us).toBeLessThan(152_000_000)
})

describe('frameworks come, go and fail', () => {
  test('with failover_timeout_s its tasks are killed when it stays away for longer', () => {
    const crash = { at_ms: 2000, do: 'crash', node: 'Hadoop' }
    const endless = { name: 'server', cpus: 1, mem_gb: 1 }
    const config = one({}, { failover_timeout_s: 8 })
    const frameworks = config.frameworks.map((framework) => ({ ...framework, tasks: [endless] }))
    const late = { at_ms: 60_000, do: 'recover', node: 'Hadoop' }
    expect(run(mesosScenario({ ...config, frameworks }, [crash, late])).free.S1).toEqual([4, 4])
    const soon = { at_ms: 7000, do: 'recover', node: 'Hadoop' }
    expect(run(mesosScenario({ ...config, frameworks }, [crash, soon])).free.S1).toEqual([3, 3])
  })

  test.each([1, 3])('the next of %i masters hears of it from agents, and gives it as long anew', (masters) => {
    const endless = { name: 'server', cpus: 1, mem_gb: 1 }
    const config = one({ masters }, { failover_timeout_s: 30 })
    const frameworks = config.frameworks.map((framework) => ({ ...framework, tasks: [endless] }))
    const freeAfter = (seconds: number) =>
      run(
        mesosScenario({ ...config, frameworks }, [
          { at_ms: 2000, do: 'crash', node: 'Hadoop' },
          { at_ms: 9000, do: 'failMaster' },
          { at_ms: 25_000, do: 'recover', node: 'master' },
          { do: 'advance', seconds },
          { do: 'recover', node: 'Hadoop' },
        ]),
      ).free.S1
    expect(freeAfter(15)).toEqual([3, 3])
    expect(freeAfter(40)).toEqual([4, 4])
  })

  test('a scheduler that fails and comes back finds its task running, and hears how it ends', () => {
    const { placed } = run(
      mesosScenario(one(), [
        { at_ms: 5000, do: 'crash', node: 'Hadoop' },
        { at_ms: 30_000, do: 'recover', node: 'Hadoop' },
      ]),
    )
    expect(placed).toEqual([['Hadoop', 'task 1', 'S1', 'finished']])
  })

  test.each([
    { do: 'crash', node: 'Hadoop' },
    { do: 'partition', groups: [['master', 'S1', 'S2', 'S3'], ['Hadoop']] },
  ])(
    'one that keeps an offer is named by who asks for another, and heartbeats that it misses are no stops: $do',
    (away) => {
      const frameworks = [{ name: 'Hadoop', policy: 'manual' }]
      const actions = [away, { do: 'allocate' }, { do: 'advance', seconds: 35 }]
      const [allocation, pause] = stopsOf(mesosScenario({ frameworks }, actions)).slice(-2)
      expect(allocation).toMatchObject({ node: 'master', input: { do: 'allocate' }, sent: [] })
      expect(allocation.after.offers).toMatchObject([{ framework: 'Hadoop' }])
      expect(pause.time_us - allocation.time_us).toBe(35_000_000)
      expect([allocation, pause].map(narrationOf)).toMatchSnapshot()
    },
  )

  test('one that was cut off for longer than three heartbeats is offered resources again when the cut is healed', () => {
    const scenario = mesosScenario(one(), [
      { at_ms: 3000, do: 'partition', groups: [['master', 'S1', 'S2'], ['Hadoop']] },
      { at_ms: 12_000, do: 'heal' },
      { at_ms: 20_000, do: 'submit', framework: 'Hadoop', task: { cpus: 1, mem_gb: 1, duration_s: 1 } },
    ])
    expect(run(scenario).placed.map((row) => row[3])).toEqual(['finished', 'finished'])
  })

  test.each([1, 3])(
    'one that is removed while it is cut off stops when the cut is healed, with %i masters',
    (masters) => {
      const cut = [...['master', 'master 2', 'master 3'].slice(0, masters), 'S1', 'S2']
      const scenario = mesosScenario(one({ masters }, { failover_timeout_s: 3 }), [
        { at_ms: 3000, do: 'partition', groups: [cut, ['Hadoop']] },
        { at_ms: 15_000, do: 'failMaster' },
        { at_ms: 16_000, do: 'recover', node: 'master' },
        { at_ms: 32_000, do: 'heal' },
      ])
      const { step, narration } = findStep(scenario, hasMilestone('remove(Hadoop)'))
      expect(step).toMatchObject({ node: 'master', input: { kind: 'failoverEnds' } })
      expect(narration).toMatchSnapshot()
      expect(run(scenario).placed).toEqual([['Hadoop', 'task 1', 'S1', 'killed']])
    },
  )

  test('a removed framework has its tasks killed and its resources freed', () => {
    const { placed, free, agents } = run(
      mesosScenario(one(), [{ at_ms: 5000, do: 'removeFramework', framework: 'Hadoop' }]),
    )
    expect(placed).toEqual([['Hadoop', 'task 1', 'S1', 'killed']])
    expect(free).toEqual({ S1: [4, 4], S2: [4, 4] })
    expect(agents[0]?.executors).toEqual([])
  })

  test('a removed agent loses its task to another, and is gone', () => {
    const { placed, agents } = run(mesosScenario(one(), [{ at_ms: 5000, do: 'removeAgent', agent: 'S1' }]))
    expect(placed).toEqual([['Hadoop', 'task 1', 'S2', 'finished']])
    expect(agents[0]?.state).toBe('down')
  })

  test('one that is added later, and tasks that are submitted later, run', () => {
    const task = { cpus: 1, mem_gb: 1, duration_s: 1 }
    const { placed } = run(
      mesosScenario(one(), [
        { at_ms: 3000, do: 'addFramework', framework: { name: 'Spark', tasks: [task] } },
        { at_ms: 4000, do: 'submit', framework: 'Hadoop', task: { ...task, count: 2 } },
        { at_ms: 4000, do: 'addAgent', agent: { name: 'S3', cpus: 1, mem_gb: 1 } },
      ]),
    )
    expect(placed.map(([framework, name, , state]) => [framework, name, state])).toEqual([
      ['Hadoop', 'task 1', 'finished'],
      ['Hadoop', 'task 2', 'finished'],
      ['Hadoop', 'task 3', 'finished'],
      ['Spark', 'task 1', 'finished'],
    ])
  })
})

describe('declined, filtered, suppressed', () => {
  test('resources are not offered again to who declined them, for refuse_s; to others at once', () => {
    const large = [{ cpus: 9, mem_gb: 9 }]
    const { offers } = run(
      mesosScenario(
        one({
          frameworks: [
            { name: 'A', refuse_s: 7, tasks: large },
            { name: 'B', refuse_s: 7, tasks: large },
          ],
        }),
      ),
    )
    expect(offers.slice(0, 2).map(({ framework }) => framework)).toEqual(['A', 'B'])
    const ofA = offers.filter(({ framework }) => framework === 'A')
    expect((ofA[1]?.time_us ?? 0) - (ofA[0]?.time_us ?? 0)).toBeGreaterThan(7_000_000)
  })

  test('who asks after an idle time is offered at once, and then again on the beat of the master', () => {
    const task = { cpus: 1, mem_gb: 1, duration_s: 1, count: 2 }
    const submit = { at_ms: 23_500, do: 'submit', framework: 'Hadoop', task }
    const { offers } = run(mesosScenario(one({}, { tasksPerOffer: 1 }), [submit]))
    expect(offers.slice(-2).map(({ time_us }) => time_us)).toEqual([23_510_000, 24_000_000])
  })

  test('a task that fits nowhere ends the run after a few offers', () => {
    const { offers, properties } = run(
      mesosScenario(one({ frameworks: [{ name: 'A', tasks: [{ cpus: 9, mem_gb: 9, duration_s: 1 }] }] })),
    )
    expect(offers.length).toBeLessThanOrEqual(3)
    expect(properties.EveryTaskRuns).toBe('violated')
  })

  test('a part of an offer can be declined by hand; the rest stays open', () => {
    const config = one({}, { policy: 'manual' })
    const decline = { do: 'decline', framework: 'Hadoop', agents: ['S1'] }
    const { offers, agents } = run(mesosScenario(config, [{ do: 'allocate' }, decline], { until_ms: 3000 }))
    expect(offers[0]?.outcome).toBe('open')
    expect(agents.map(({ offered }) => offered.cpus)).toEqual([0, 4])
  })

  test('who comes first in turn but wants no offers is the reason for the offer to the next', () => {
    const config = { frameworks: [{ name: 'Idle' }, { name: 'MPI', tasks: [{ cpus: 1, mem_gb: 1 }] }] }
    const { master, narration } = findStep(mesosScenario(config), hasMilestone('offer(MPI)'))
    expect(master.ledger.at(-1)).toMatchObject({
      picked: 'MPI',
      passed: [{ framework: 'Idle', because: 'suppressed' }],
    })
    expect(narration).toMatchInlineSnapshot(
      `"The master registers framework MPI. The master picks MPI, because Idle does not want offers. It offers MPI <32 CPU, 40 GB> on S1, S2, S3."`,
    )
  })

  test('who comes first in turn but has declined what is free is the reason for the offer to the next', () => {
    const config = {
      frameworks: [
        { name: 'Large', tasks: [{ cpus: 64, mem_gb: 1 }] },
        { name: 'MPI', tasksPerOffer: 1, tasks: [{ cpus: 1, mem_gb: 1, count: 2 }] },
      ],
    }
    const offers = stopsOf(mesosScenario(config))
      .filter(hasMilestone('offer(MPI)'))
      .filter(({ after }) => after.ledger.at(-1).passed.length > 0)
    expect(offers.map(({ after }) => after.ledger.at(-1))).toMatchObject([
      { picked: 'MPI', passed: [{ framework: 'Large', because: 'filtered' }] },
    ])
    expect(narrationOf(offers[0])).toMatchInlineSnapshot(
      `"The master picks MPI, because Large has declined the free resources. It offers MPI <31 CPU, 39 GB> on S1, S2, S3."`,
    )
  })

  test('suppress stops offers, revive brings them back', () => {
    const config = one({}, { policy: 'manual' })
    const of = (verb: string) => ({
      do: verb,
      framework: 'Hadoop',
      ...(verb === 'decline' ? { refuse_s: 0 } : {}),
    })
    const outcomes = (...verbs: string[]) =>
      run(mesosScenario(config, [...verbs.map(of), { do: 'allocate' }])).offers.map(({ outcome }) => outcome)
    expect(outcomes('decline')).toEqual(['declined', 'open'])
    expect(outcomes('suppress', 'decline')).toEqual(['declined'])
    expect(outcomes('suppress', 'decline', 'revive')).toEqual(['declined', 'open'])
  })

  test('finish ends a task that would run for ever', () => {
    const tasks = [{ name: 'server', cpus: 1, mem_gb: 1 }]
    const { placed, utilization } = run(
      mesosScenario(one({ frameworks: [{ name: 'A', tasks }] }), [
        { do: 'advance', seconds: 9 },
        { do: 'finish', framework: 'A', task: 'server' },
      ]),
    )
    expect(placed[0]?.[3]).toBe('finished')
    expect(utilization.cpus).toBeCloseTo((9 - 1.04 + 0.01) / 8 / 9, 1)
  })
})

describe('utilization', () => {
  test('is what the tasks held over what the agents had, over the whole run', () => {
    const agents = [{ name: 'S1', cpus: 4, mem_gb: 8 }]
    const tasks = [{ cpus: 4, mem_gb: 2, duration_s: 10 }]
    const { utilization, time_us } = run(mesosScenario({ agents, frameworks: [{ name: 'A', tasks }] }))
    const present_us = time_us - 10_000
    expect(utilization.cpus).toBeCloseTo(10e6 / present_us, 5)
    expect(utilization.mem_gb).toBeCloseTo((10e6 / present_us) * 0.25, 5)
  })
})
