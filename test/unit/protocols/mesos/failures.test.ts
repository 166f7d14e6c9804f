import { describe, expect, test } from 'vitest'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import type { MesosMasterState } from '../../../../src/protocols/mesos/state.ts'
import { type Document, recorded } from '../../../support/scenarios.ts'
import { findStep, hasMilestone, mesosScenario, narrationOf, nonRoutineSteps, receives, run } from './support.ts'

const oneTaskConfig = (more: Document = {}, policy: Document = {}) => ({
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

/** Returns a scenario in which the user drops the first message of a kind. */
function dropFirstMessage(kind: string, config: Document) {
  const { messages } = recorded(narratedMesosProtocol, mesosScenario(config))
  const record = messages.find(({ message }) => (message as { kind: string }).kind === kind)
  if (record === undefined) throw new Error(`There is no ${kind}`)
  return mesosScenario(config, [{ do: 'drop', message: record.id, at_step: record.sentStep }])
}

describe('an agent fails', () => {
  const crash = { at_ms: 5000, do: 'crash', node: 'S1' }

  test('after five missed reports the master marks the agent dead, and the framework runs the task elsewhere', () => {
    const scenario = mesosScenario(oneTaskConfig(), [crash])
    const { placed, agents, properties } = run(scenario)
    expect(placed).toEqual([['Hadoop', 'task 1', 'S2', 'finished']])
    expect(agents[0]).toMatchObject({ name: 'S1', state: 'down', allocated: { cpus: 0, mem_gb: 0 } })
    expect(properties.BooksAgree).toBe('holds')
    const { step, narration } = findStep(scenario, hasMilestone('loseTask(Hadoop, task 1)'))
    expect(step.after).toMatchObject({ queue: ['task 1'], suppressed: false })
    expect(narration).toMatchInlineSnapshot(
      `"Framework Hadoop learns that task H1 was lost on agent S1, so it queues the task again. It asks the master for offers (revive)."`,
    )
  })

  test('its resources stay allocated until it is marked dead, so that nothing is allocated twice', () => {
    const { step } = findStep(mesosScenario(oneTaskConfig(), [crash]), hasMilestone('markDead(S1)'))
    expect(step.before.agents.S1.allocated).toEqual({ cpus: 4, mem_gb: 4 })
    expect(step.time_us).toBeGreaterThan(9_000_000)
    expect(step.time_us).toBeLessThan(12_000_000)
  })

  test('an agent that recovers before it is marked dead has still lost its tasks, and registers with a new session', () => {
    const { placed } = run(mesosScenario(oneTaskConfig(), [crash, { at_ms: 5500, do: 'recover', node: 'S1' }]))
    expect(placed[0]?.[3]).toBe('finished')
    const recording = recorded(
      narratedMesosProtocol,
      mesosScenario(oneTaskConfig(), [crash, { at_ms: 5500, do: 'recover', node: 'S1' }]),
    )
    expect(recording.frame(recording.length).state('S1')).toMatchObject({ session: 2, registered: true })
  })

  test('a partitioned agent is told to shut down when the partition heals, and kills its remaining tasks', () => {
    const scenario = mesosScenario(oneTaskConfig(), [
      { at_ms: 3000, do: 'partition', groups: [['master', 'S2', 'Hadoop'], ['S1']] },
      { at_ms: 12_000, do: 'heal' },
    ])
    const { placed, agents } = run(scenario)
    expect(placed).toEqual([['Hadoop', 'task 1', 'S2', 'finished']])
    expect(agents.map(({ state }) => state)).toEqual(['active', 'active'])
    const { step, narration } = findStep(scenario, receives('shutdownAgent', { to: 'S1' }))
    expect([step.before.tasks.length, step.after.tasks.length]).toEqual([1, 0])
    expect(narration).toMatchInlineSnapshot(
      `"Agent S1 was removed from the cluster by the master, so it kills 1 task. Agent S1 has 4 CPUs, 4 GB and is running no tasks. It registers with the master."`,
    )
  })
})

describe('a message is lost', () => {
  test('a lost runTask is sent again when the agent’s reports show that the task is not running', () => {
    const { placed, properties } = run(dropFirstMessage('runTask', oneTaskConfig()))
    expect(placed).toEqual([['Hadoop', 'task 1', 'S1', 'finished']])
    expect(properties.BooksAgree).toBe('holds')
  })

  test('a lost status update is repeated in the next report', () => {
    const { messages } = recorded(narratedMesosProtocol, mesosScenario(oneTaskConfig()))
    const last = messages.findLast(
      ({ message, to }) => (message as { kind: string }).kind === 'statusUpdate' && to === 'master',
    )
    const drop = { do: 'drop', message: last?.id, at_step: last?.sentStep }
    const { placed, free } = run(mesosScenario(oneTaskConfig(), [drop]))
    expect(placed[0]?.[3]).toBe('finished')
    expect(free.S1).toEqual([4, 4])
  })

  test('a lost registration is retried', () => {
    expect(run(dropFirstMessage('registerAgent', oneTaskConfig())).placed[0]?.[3]).toBe('finished')
    expect(run(dropFirstMessage('registerFramework', oneTaskConfig())).placed[0]?.[3]).toBe('finished')
  })

  test('a lost offer is repeated in the next heartbeat and is accepted', () => {
    const { offers, placed } = run(dropFirstMessage('offer', oneTaskConfig()))
    expect(offers.map(({ outcome }) => outcome)).toEqual(['accepted'])
    expect(placed[0]?.[3]).toBe('finished')
  })

  test('a lost response to an offer is sent again when the next heartbeat asks for it', { tags: ['slow'] }, () => {
    expect(run(dropFirstMessage('accept', oneTaskConfig())).placed).toEqual([['Hadoop', 'task 1', 'S1', 'finished']])
    const late = oneTaskConfig({}, { policy: 'delay', wait_s: 30 })
    const elsewhere = late.frameworks.map((framework) => ({
      ...framework,
      tasks: [{ cpus: 1, mem_gb: 1, duration_s: 1, prefers: ['S3'] }],
    }))
    const { offers, placed } = run(
      dropFirstMessage('decline', {
        ...late,
        agents: [...late.agents, { name: 'S3', cpus: 0.5, mem_gb: 9 }],
        frameworks: elsewhere,
      }),
    )
    expect(offers[0]?.outcome).toBe('declined')
    expect(placed[0]?.[3]).toBe('finished')
  })

  test.each(['suppress', 'revive'])(
    'after a lost %s, the reply to the next heartbeat says whether the framework wants offers',
    (kind) => {
      const task = { cpus: 1, mem_gb: 1, duration_s: 1 }
      const submit = { at_ms: 2000, do: 'submit', framework: 'Hadoop', task }
      const { messages } = recorded(narratedMesosProtocol, mesosScenario(oneTaskConfig(), [submit]))
      const record = messages.find(({ message }) => (message as { kind: string }).kind === kind)
      const drop = { do: 'drop', message: record?.id, at_step: record?.sentStep }
      const { placed } = run(mesosScenario(oneTaskConfig(), [submit, drop]))
      expect(placed.map((row) => row[3])).toEqual(['finished', 'finished'])
    },
  )

  test('after a lost revive, the reply to the next heartbeat also clears the framework’s refusals', () => {
    const config = oneTaskConfig({}, { policy: 'manual' })
    const actions = [
      { at_ms: 1000, do: 'decline', framework: 'Hadoop', refuse_s: 1000 },
      { at_ms: 2000, do: 'revive', framework: 'Hadoop' },
    ]
    const { messages } = recorded(narratedMesosProtocol, mesosScenario(config, actions))
    const record = messages.find(({ message }) => (message as { kind: string }).kind === 'revive')
    const drop = { do: 'drop', message: record?.id, at_step: record?.sentStep }
    const { offers } = run(mesosScenario(config, [...actions, drop]))
    expect(offers.map(({ outcome }) => outcome)).toEqual(['declined', 'open'])
  })

  test('a lost offer that times out before the next heartbeat is rescinded and made again', () => {
    const { offers, placed } = run(
      dropFirstMessage('offer', oneTaskConfig({ offer_timeout_s: 2, report_interval_s: 10 })),
    )
    expect(offers.map(({ outcome }) => outcome)).toEqual(['rescinded', 'accepted'])
    expect(placed[0]?.[3]).toBe('finished')
  })

  test('if the response always arrives too late, the task is abandoned and the narration explains why', () => {
    const slow = mesosScenario({ ...oneTaskConfig(), offer_timeout_s: 1 }, [], { network: { latency_ms: 600 } })
    expect(run(slow).placed[0]?.[3]).toBe('failed')
    const { step, narration } = findStep(
      slow,
      ({ node, after }) => node === 'Hadoop' && after?.tasks['task 1']?.state === 'failed',
    )
    expect(step.after.tasks['task 1'].attempt).toBe(8)
    expect(narration).toMatchInlineSnapshot(
      `"Framework Hadoop discards the offer, because the master has withdrawn it. It abandons task H1, because 8 attempts to launch used offers that were no longer open."`,
    )
  })

  test('rescinding an offer interrupts the framework’s decision, so a run with slow decisions still ends', () => {
    const { placed, time_us } = run(mesosScenario({ ...oneTaskConfig(), offer_timeout_s: 2, decision_s: 5 }))
    expect(placed[0]?.[3]).toBe('waiting')
    expect(time_us).toBeLessThan(60_000_000)
  })

  test('after a lost accept, the offer is rescinded and its tasks are queued again', () => {
    const { offers, placed } = run(
      dropFirstMessage('accept', oneTaskConfig({ offer_timeout_s: 2, report_interval_s: 10 })),
    )
    expect(offers.map(({ outcome }) => outcome)).toEqual(['rescinded', 'accepted'])
    expect(placed).toEqual([['Hadoop', 'task 1', 'S1', 'finished']])
  })
})

describe('a crash in a cluster of two frameworks does not prevent MPI’s task from finishing', () => {
  const task = { name: 'task 1', cpus: 4, mem_gb: 2, duration_s: 6 }
  const two = {
    frameworks: [
      { name: 'Hadoop', policy: 'manual', tasks: [task] },
      { name: 'MPI', tasks: [task] },
    ],
  }
  const ofMpi = (actions: Document[]) =>
    run(mesosScenario(two, actions)).placed.find(([framework]) => framework === 'MPI')?.[3]

  test('if Hadoop crashes while it holds an offer, MPI gets the resources after three unanswered heartbeats', () => {
    expect(ofMpi([{ do: 'crash', node: 'Hadoop' }])).toBe('finished')
  })

  test('if the master crashes and recovers without its state, all nodes register again', () => {
    const actions = [
      { at_ms: 500, do: 'crash', node: 'master' },
      { at_ms: 3000, do: 'recover', node: 'master' },
      { do: 'decline', framework: 'Hadoop' },
    ]
    expect(ofMpi(actions)).toBe('finished')
  })
})

describe('master failover', () => {
  const config = oneTaskConfig({ masters: 3 })
  const fail = { at_ms: 5000, do: 'failMaster' }

  test('the next master takes over after the 10 s ZooKeeper session, and running tasks continue and are accounted for', () => {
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

  test.each([
    ['after the takeover', 90_000],
    ['while no master leads', 6000],
    ['before the leader has told the standbys', 4900],
  ])('an agent and a framework that are added %s register with the new leader', (_, at_ms) => {
    const tasks = [{ name: 'big', cpus: 8, mem_gb: 1, duration_s: 30 }]
    const added = [
      { at_ms, do: 'addAgent', agent: { name: 'S3', cpus: 8, mem_gb: 8 } },
      { at_ms, do: 'addFramework', framework: { name: 'MPI', tasks } },
    ]
    const crash = { ...fail, at_ms: 4990 }
    const { placed } = run(mesosScenario(config, at_ms < crash.at_ms ? [...added, crash] : [crash, ...added]))
    expect(placed).toContainEqual(['MPI', 'big', 'S3', 'finished'])
  })

  test('a recovered master becomes a standby, and the cluster survives a second failover', () => {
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

  test('weights, quotas and removed agents survive a failover, but offers and filters do not', () => {
    const recording = recorded(
      narratedMesosProtocol,
      mesosScenario(config, [
        { do: 'setWeight', role: 'ads', weight: 3 },
        { do: 'setQuota', role: 'ads', cpus: 1 },
        { do: 'removeAgent', agent: 'S2' },
        { at_ms: 9000, do: 'failMaster' },
        { do: 'advance', seconds: 60 },
      ]),
    )
    const master = recording.frame(recording.length).state('master 2') as MesosMasterState
    expect(master).toMatchObject({ leading: true, epoch: 2, registry: { weights: { ads: 3 } } })
    expect(master.registry.quotas).toEqual({ ads: { guarantee: { cpus: 1 }, limit: {} } })
    expect(master.agents.S2?.state).toBe('removed')
  })
})

test('a new master with a quota does not wait for agents that the previous master had marked dead', () => {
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

describe('frameworks that join, leave and fail', () => {
  test('a framework’s tasks are killed if it stays down for longer than failover_timeout_s', () => {
    const crash = { at_ms: 2000, do: 'crash', node: 'Hadoop' }
    const endless = { name: 'server', cpus: 1, mem_gb: 1 }
    const config = oneTaskConfig({}, { failover_timeout_s: 8 })
    const frameworks = config.frameworks.map((framework) => ({ ...framework, tasks: [endless] }))
    const late = { at_ms: 60_000, do: 'recover', node: 'Hadoop' }
    expect(run(mesosScenario({ ...config, frameworks }, [crash, late])).free.S1).toEqual([4, 4])
    const soon = { at_ms: 7000, do: 'recover', node: 'Hadoop' }
    expect(run(mesosScenario({ ...config, frameworks }, [crash, soon])).free.S1).toEqual([3, 3])
  })

  test.each([1, 3])(
    'with %i masters, a new leader learns of an absent framework from the agents and restarts its failover timeout',
    (masters) => {
      const endless = { name: 'server', cpus: 1, mem_gb: 1 }
      const config = oneTaskConfig({ masters }, { failover_timeout_s: 30 })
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
    },
  )

  test('a recovered scheduler finds its task still running, and is notified when it finishes', () => {
    const { placed } = run(
      mesosScenario(oneTaskConfig(), [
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
    'a manual allocation round names the framework that holds an offer, and missed heartbeats are routine steps: $do',
    (away) => {
      const frameworks = [{ name: 'Hadoop', policy: 'manual' }]
      const actions = [away, { do: 'allocate' }, { do: 'advance', seconds: 35 }]
      const [allocation, pause] = nonRoutineSteps(mesosScenario({ frameworks }, actions)).slice(-2)
      expect(allocation).toMatchObject({ node: 'master', input: { do: 'allocate' }, sent: [] })
      expect(allocation.after.offers).toMatchObject([{ framework: 'Hadoop' }])
      expect(pause.time_us - allocation.time_us).toBe(35_000_000)
      expect([allocation, pause].map(narrationOf)).toMatchSnapshot()
    },
  )

  test('a framework that was partitioned for more than three heartbeats gets offers again after the partition heals', () => {
    const scenario = mesosScenario(oneTaskConfig(), [
      { at_ms: 3000, do: 'partition', groups: [['master', 'S1', 'S2'], ['Hadoop']] },
      { at_ms: 12_000, do: 'heal' },
      { at_ms: 20_000, do: 'submit', framework: 'Hadoop', task: { cpus: 1, mem_gb: 1, duration_s: 1 } },
    ])
    expect(run(scenario).placed.map((row) => row[3])).toEqual(['finished', 'finished'])
  })

  test.each([1, 3])(
    'a framework that is removed while it is partitioned stops after the partition heals, with %i masters',
    (masters) => {
      const masterSide = [...['master', 'master 2', 'master 3'].slice(0, masters), 'S1', 'S2']
      const scenario = mesosScenario(oneTaskConfig({ masters }, { failover_timeout_s: 3 }), [
        { at_ms: 3000, do: 'partition', groups: [masterSide, ['Hadoop']] },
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
      mesosScenario(oneTaskConfig(), [{ at_ms: 5000, do: 'removeFramework', framework: 'Hadoop' }]),
    )
    expect(placed).toEqual([['Hadoop', 'task 1', 'S1', 'killed']])
    expect(free).toEqual({ S1: [4, 4], S2: [4, 4] })
    expect(agents[0]?.executors).toEqual([])
  })

  test('the task of a removed agent runs on another agent, and the agent is down', () => {
    const { placed, agents } = run(mesosScenario(oneTaskConfig(), [{ at_ms: 5000, do: 'removeAgent', agent: 'S1' }]))
    expect(placed).toEqual([['Hadoop', 'task 1', 'S2', 'finished']])
    expect(agents[0]?.state).toBe('down')
  })

  test('frameworks and tasks that are added later also run', () => {
    const task = { cpus: 1, mem_gb: 1, duration_s: 1 }
    const { placed } = run(
      mesosScenario(oneTaskConfig(), [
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

describe('declining, filtering and suppressing offers', () => {
  test('declined resources are withheld from that framework for refuse_s, but offered to other frameworks immediately', () => {
    const large = [{ cpus: 9, mem_gb: 9 }]
    const { offers } = run(
      mesosScenario(
        oneTaskConfig({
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

  test('a framework that revives after being idle gets an offer immediately, and then at the master’s allocation interval', () => {
    const task = { cpus: 1, mem_gb: 1, duration_s: 1, count: 2 }
    const submit = { at_ms: 23_500, do: 'submit', framework: 'Hadoop', task }
    const { offers } = run(mesosScenario(oneTaskConfig({}, { tasksPerOffer: 1 }), [submit]))
    expect(offers.slice(-2).map(({ time_us }) => time_us)).toEqual([23_510_000, 24_000_000])
  })

  test('a task that fits nowhere ends the run after a few offers', () => {
    const { offers, properties } = run(
      mesosScenario(oneTaskConfig({ frameworks: [{ name: 'A', tasks: [{ cpus: 9, mem_gb: 9, duration_s: 1 }] }] })),
    )
    expect(offers.length).toBeLessThanOrEqual(3)
    expect(properties.EveryTaskRuns).toBe('violated')
  })

  test('the user can decline part of an offer, and the rest stays open', () => {
    const config = oneTaskConfig({}, { policy: 'manual' })
    const decline = { do: 'decline', framework: 'Hadoop', agents: ['S1'] }
    const { offers, agents } = run(mesosScenario(config, [{ do: 'allocate' }, decline], { until_ms: 3000 }))
    expect(offers[0]?.outcome).toBe('open')
    expect(agents.map(({ offered }) => offered.cpus)).toEqual([0, 4])
  })

  test('the narration explains that the first framework is skipped because it suppresses offers', () => {
    const config = { frameworks: [{ name: 'Idle' }, { name: 'MPI', tasks: [{ cpus: 1, mem_gb: 1 }] }] }
    const { master, narration } = findStep(mesosScenario(config), hasMilestone('offer(MPI)'))
    expect(master.ledger.at(-1)).toMatchObject({
      picked: 'MPI',
      passed: [{ framework: 'Idle', because: 'suppressed' }],
    })
    expect(narration).toMatchInlineSnapshot(
      `"The master registers framework MPI. The master picks MPI, because Idle does not want offers. It offers MPI 32 CPUs, 40 GB on S1, S2, S3."`,
    )
  })

  test('the narration explains that the first framework is skipped because it has declined the free resources', () => {
    const config = {
      frameworks: [
        { name: 'Large', tasks: [{ cpus: 64, mem_gb: 1 }] },
        { name: 'MPI', tasksPerOffer: 1, tasks: [{ cpus: 1, mem_gb: 1, count: 2 }] },
      ],
    }
    const offers = nonRoutineSteps(mesosScenario(config))
      .filter(hasMilestone('offer(MPI)'))
      .filter(({ after }) => after.ledger.at(-1).passed.length > 0)
    expect(offers.map(({ after }) => after.ledger.at(-1))).toMatchObject([
      { picked: 'MPI', passed: [{ framework: 'Large', because: 'filtered' }] },
    ])
    expect(narrationOf(offers[0])).toMatchInlineSnapshot(
      `"The master picks MPI, because Large has declined the free resources. It offers MPI 31 CPUs, 39 GB on S1, S2, S3."`,
    )
  })

  test('suppress stops offers, and revive resumes them', () => {
    const config = oneTaskConfig({}, { policy: 'manual' })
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

  test('finish ends a task that would otherwise run forever', () => {
    const tasks = [{ name: 'server', cpus: 1, mem_gb: 1 }]
    const { placed, utilization } = run(
      mesosScenario(oneTaskConfig({ frameworks: [{ name: 'A', tasks }] }), [
        { do: 'advance', seconds: 9 },
        { do: 'finish', framework: 'A', task: 'server' },
      ]),
    )
    expect(placed[0]?.[3]).toBe('finished')
    expect(utilization.cpus).toBeCloseTo((9 - 1.04 + 0.01) / 8 / 9, 1)
  })
})

describe('utilization', () => {
  test('is the tasks’ resources divided by the agents’ resources, averaged over the whole run', () => {
    const agents = [{ name: 'S1', cpus: 4, mem_gb: 8 }]
    const tasks = [{ cpus: 4, mem_gb: 2, duration_s: 10 }]
    const { utilization, time_us } = run(mesosScenario({ agents, frameworks: [{ name: 'A', tasks }] }))
    const present_us = time_us - 10_000
    expect(utilization.cpus).toBeCloseTo(10e6 / present_us, 5)
    expect(utilization.mem_gb).toBeCloseTo((10e6 / present_us) * 0.25, 5)
  })
})
