import { describe, expect, test } from 'vitest'
import { formatMesosMessage } from '../../../../src/protocols/mesos/messages.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import {
  findStep,
  hasMilestone,
  mesosScenario,
  messagesOf,
  narrationOf,
  nonRoutineSteps,
  pair,
  receives,
  run,
} from './support.ts'

describe('M7 (CS162 slides 58 and 60): resource offers as messages', () => {
  const scenario = publicScenario('mesos-two-frameworks')

  test('the agents report <8,8>, <8,16> and <16,16>, and the master records these resources', () => {
    const { agents } = findStep(scenario, hasMilestone('offer(Hadoop)')).master
    expect(Object.entries(agents).map(([name, { total }]) => [name, pair(total)])).toEqual([
      ['S1', [8, 8]],
      ['S2', [8, 16]],
      ['S3', [16, 16]],
    ])
  })

  test('Hadoop is offered everything, and the remaining S1 <6,4>, S2 <4,12> and S3 <16,16> are offered to MPI', () => {
    expect(run(scenario).offered).toEqual([
      ['Hadoop', { S1: [8, 8], S2: [8, 16], S3: [16, 16] }, 'accepted'],
      ['MPI', { S1: [6, 4], S2: [4, 12], S3: [16, 16] }, 'accepted'],
    ])
  })

  test('Hadoop launches task 1 on S1 and task 2 on S2, and MPI launches its task 1 on S1, which leaves <2,2> there', () => {
    const { agents } = findStep(scenario, receives('accept', { from: 'MPI' })).master
    const held = Object.entries(agents).flatMap(([agent, { tasks }]) =>
      tasks.map((task) => [agent, task.framework, task.task, pair(task)]),
    )
    expect(held).toEqual([
      ['S1', 'Hadoop', 'task 1', [2, 4]],
      ['S1', 'MPI', 'task 1', [4, 2]],
      ['S2', 'Hadoop', 'task 2', [4, 4]],
    ])
    expect(pair(agents.S1?.free as never)).toEqual([2, 2])
  })

  test('offers, responses, launches and status updates are sent as messages in this order', () => {
    const noise = [
      'registerAgent',
      'agentRegistered',
      'registerFramework',
      'frameworkRegistered',
      'report',
      'acknowledge',
      'suppress',
    ]
    const messages = messagesOf(scenario, noise).slice(0, 12)
    const offer = { kind: 'offer', parts: [{ agent: 'S1' }, { agent: 'S2' }, { agent: 'S3' }] }
    const runTask = (task) => ({ kind: 'runTask', launch: { task } })
    const running = (task) => ({ kind: 'statusUpdate', update: { task, state: 'running' } })
    expect(messages.map(({ from, to, message }) => [from, to, message])).toMatchObject([
      ['master', 'Hadoop', offer],
      [
        'Hadoop',
        'master',
        {
          kind: 'accept',
          launches: [
            { task: 'task 1', agent: 'S1' },
            { task: 'task 2', agent: 'S2' },
          ],
        },
      ],
      ['master', 'S1', runTask('task 1')],
      ['master', 'S2', runTask('task 2')],
      ['S1', 'master', running('task 1')],
      ['S2', 'master', running('task 2')],
      ['master', 'Hadoop', running('task 1')],
      ['master', 'Hadoop', running('task 2')],
      ['master', 'MPI', offer],
      ['MPI', 'master', { kind: 'accept', launches: [{ task: 'task 1', agent: 'S1' }] }],
      ['master', 'S1', runTask('task 1')],
      ['S1', 'master', running('task 1')],
    ])
    expect([...new Set(messages.map(({ message }) => formatMesosMessage(message)))]).toMatchInlineSnapshot(`
      [
        "offer(S1, S2, S3)",
        "accept(task 1 on S1, task 2 on S2)",
        "run(task 1)",
        "run(task 2)",
        "task 1: running",
        "task 2: running",
        "accept(task 1 on S1)",
      ]
    `)
  })

  test('MPI is next because its dominant share is 0% against Hadoop’s 20% (8 of 40 GB)', () => {
    const { ledger } = findStep(scenario, hasMilestone('offer(MPI)')).master
    expect(ledger.at(-1)).toMatchObject({
      picked: 'MPI',
      standings: [
        { framework: 'MPI', dominant: 0 },
        { framework: 'Hadoop', dominant: 0.2, resource: 'mem_gb', allocated: { cpus: 6, mem_gb: 8 } },
      ],
    })
  })

  test('every task finishes, and its resources are free again', () => {
    const { placed, free, properties } = run(scenario)
    expect(placed.map((row) => row[3])).toEqual(['finished', 'finished', 'finished'])
    expect(free).toEqual({ S1: [8, 8], S2: [8, 16], S3: [16, 16] })
    expect(Object.values(properties)).toEqual(['holds', 'holds', 'holds', 'holds'])
  })

  test('the lecture’s run has about 25 non-routine steps, each narrated in at most two lines', () => {
    const story = nonRoutineSteps(scenario).map(narrationOf)
    expect(story.length).toBeGreaterThanOrEqual(18)
    expect(story.length).toBeLessThanOrEqual(30)
    for (const line of story) expect(line.length, line).toBeLessThanOrEqual(150)
  })

  test('the user can reproduce the run by acting as both schedulers', () => {
    const { offered, free, placed } = run(
      mesosScenario(
        {
          frameworks: [
            { name: 'Hadoop', policy: 'manual' },
            { name: 'MPI', policy: 'manual' },
          ],
        },
        [
          { do: 'allocate' },
          {
            do: 'accept',
            framework: 'Hadoop',
            launches: [
              { task: 'task 1', agent: 'S1', cpus: 2, mem_gb: 4 },
              { task: 'task 2', agent: 'S2', cpus: 4, mem_gb: 4 },
            ],
          },
          { do: 'allocate' },
          { do: 'accept', framework: 'MPI', launches: [{ task: 'task 1', agent: 'S1', cpus: 4, mem_gb: 2 }] },
        ],
      ),
    )
    expect(offered[1]).toEqual(['MPI', { S1: [6, 4], S2: [4, 12], S3: [16, 16] }, 'accepted'])
    expect(free).toEqual({ S1: [2, 2], S2: [4, 12], S3: [16, 16] })
    expect(placed.map((row) => row[3])).toEqual(['running', 'running', 'running'])
  })
})

describe('M3 (CS162 slide 49): framework, job, task, executor', () => {
  const scenario = publicScenario('mesos-jobs-and-tasks')

  test('job 1 has tasks 1 to 4, job 2 has tasks 5 to 7, and each runs where the scheduler placed it', () => {
    const hadoop = run(scenario).tasks.filter(({ framework }) => framework === 'Hadoop')
    expect(hadoop.map(({ job, task, agent }) => [job, task, agent])).toEqual([
      ['job 1', 'task 1', 'S1'],
      ['job 1', 'task 2', 'S1'],
      ['job 1', 'task 3', 'S2'],
      ['job 1', 'task 4', 'S2'],
      ['job 2', 'task 5', 'S2'],
      ['job 2', 'task 6', 'S3'],
      ['job 2', 'task 7', 'S3'],
    ])
    expect(hadoop.every(({ local, state }) => local && state === 'finished')).toBe(true)
  })

  test('each agent has one executor for each framework that runs tasks on it', () => {
    expect(run(scenario).agents.map(({ name, executors }) => [name, executors])).toEqual([
      ['S1', ['Hadoop']],
      ['S2', ['Hadoop']],
      ['S3', ['Hadoop', 'MPI']],
    ])
  })

  test('the first task starts the executor, and the others run in it', () => {
    const onS2 = nonRoutineSteps(scenario).filter(receives('runTask', { to: 'S2' }))
    expect(
      onS2.map(({ input, before, after }) => [
        input.launch.task,
        'Hadoop' in before.executors,
        'Hadoop' in after.executors,
      ]),
    ).toEqual([
      ['task 3', false, true],
      ['task 4', true, true],
      ['task 5', true, true],
    ])
    expect(onS2.map(narrationOf)).toMatchInlineSnapshot(`
      [
        "Agent S2 starts an executor for Hadoop, which runs task J1·3 (job 1) with 1 CPU, 2 GB. It sends a status update to the master.",
        "Agent S2 runs task J1·4 (job 1) with 1 CPU, 2 GB in Hadoop’s existing executor. It sends a status update to the master.",
        "Agent S2 runs task J2·5 (job 2) with 1 CPU, 2 GB in Hadoop’s existing executor. It sends a status update to the master.",
      ]
    `)
  })
})

describe('M8 (CS162 slide 61): a framework waits for an offer that fits', () => {
  test('Hadoop rejects the offer of S1 and accepts S2 and S3, where the blue file is', () => {
    const { offered, tasks } = run(publicScenario('mesos-blue-file'))
    expect(offered.slice(1)).toEqual([
      ['Hadoop', { S1: [4, 8] }, 'declined'],
      ['Hadoop', { S2: [4, 8], S3: [4, 8] }, 'accepted'],
    ])
    expect(tasks.filter(({ framework }) => framework === 'Hadoop').map(({ agent, local }) => [agent, local])).toEqual([
      ['S2', true],
      ['S3', true],
    ])
  })

  test('given one offer of all three agents, Hadoop takes S2 and S3 and leaves S1', () => {
    const tasks = ['S2', 'S3'].map((agent, i) => ({
      name: `task ${i + 1}`,
      cpus: 8,
      mem_gb: 8,
      prefers: [agent],
    }))
    const { placed, free } = run(mesosScenario({ frameworks: [{ name: 'Hadoop', policy: 'delay', tasks }] }))
    expect(placed).toEqual([
      ['Hadoop', 'task 1', 'S2', 'running'],
      ['Hadoop', 'task 2', 'S3', 'running'],
    ])
    expect(free.S1).toEqual([8, 8])
  })

  test('a framework waits at most wait_s and then takes any agent (delay scheduling)', () => {
    const tasks = [{ name: 'task 1', cpus: 9, mem_gb: 9, duration_s: 1, prefers: ['S1'] }]
    const { tasks: rows } = run(
      mesosScenario({ frameworks: [{ name: 'Hadoop', policy: 'delay', wait_s: 3, refuse_s: 60, tasks }] }),
    )
    expect(rows[0]).toMatchObject({ agent: 'S3', local: false, state: 'finished' })
    expect(rows[0]?.started_us).toBeGreaterThan(3_000_000)
    expect(rows[0]?.started_us).toBeLessThan(4_000_000)
  })
})

describe('DRF (Ghodsi et al., NSDI 2011, section 4.1): 9 CPU and 18 GB', () => {
  const scenario = publicScenario('mesos-drf')

  test('with one task per offer, A <1,4> runs three tasks and B <3,1> runs two, in the order A B A B A', () => {
    const { offers, tasks } = run(scenario)
    expect(offers.map(({ framework }) => framework)).toEqual(['A', 'B', 'A', 'B', 'A'])
    expect(tasks.map(({ framework }) => framework)).toEqual(['A', 'A', 'A', 'B', 'B'])
  })

  test('both end up with two thirds of their dominant resource: memory for A and CPUs for B', () => {
    const {
      master: { frameworks },
      narration,
    } = findStep(scenario, ({ node, after }) => node === 'master' && after.frameworks.A?.allocated.cpus === 3)
    expect(narration).toMatchInlineSnapshot(
      `"The master allocates 1 CPU, 4 GB to A, whose dominant share (67%, memory) now equals B’s (CPU). It sends task A3 to S1."`,
    )
    expect(pair(frameworks.A?.allocated as never)).toEqual([3, 12])
    expect(pair(frameworks.B?.allocated as never)).toEqual([6, 2])
    const endless = structuredClone(scenario) as typeof scenario & {
      config: { frameworks: { tasks: { duration_s?: number }[] }[] }
    }
    for (const framework of endless.config.frameworks) for (const task of framework.tasks) delete task.duration_s
    const { shares } = run(endless)
    expect(shares.A).toEqual({ dominant: 12 / 18, resource: 'mem_gb' })
    expect(shares.B).toEqual({ dominant: 6 / 9, resource: 'cpus' })
  })

  test('a framework that fills a whole offer gets four tasks, more than its fair share, and the narration explains why', () => {
    const greedy = structuredClone(scenario)
    for (const framework of greedy.config.frameworks) {
      delete framework.tasksPerOffer
      for (const task of framework.tasks) task.count = 10
    }
    const { master, narration } = findStep(greedy, receives('accept', { from: 'A' }))
    expect(pair(master.frameworks.A.allocated)).toEqual([4, 16])
    expect(narration).toMatchInlineSnapshot(
      `"The master allocates 4 CPUs, 16 GB to A, more than its fair share, as DRF does not limit an offer’s size. It sends 4 tasks to the agents."`,
    )
  })
})

describe('the remaining resources of an agent with <4,4>', () => {
  test('tasks of <2,1> and <1,2> leave <1,1>, which is offered to the other framework', () => {
    expect(run(publicScenario('mesos-remainder')).offered).toEqual([
      ['Hadoop', { S1: [4, 4] }, 'accepted'],
      ['MPI', { S1: [1, 1] }, 'accepted'],
    ])
  })
})

describe('M10 (CS162 slide 53): reliability despite failures', () => {
  test('tasks keep running during a master failure, and the new master offers the remaining resources', () => {
    const { placed, agents, time_us } = run(publicScenario('mesos-three-masters'))
    expect(placed.map(([framework, task, , state]) => [framework, task, state])).toEqual([
      ['Hadoop', 'task 1', 'finished'],
      ['Hadoop', 'task 2', 'finished'],
      ['MPI', 'task 1', 'finished'],
      ['MPI', 'task 2', 'finished'],
    ])
    expect(agents.map(({ state }) => state)).toEqual(['active', 'active', 'active'])
    // The run is not much longer than Hadoop's 30 s tasks.
    expect(time_us).toBeLessThan(45_000_000)
  })
})

describe('answering an offer manually', () => {
  test('the run stops at an open offer and continues after the user’s response', () => {
    const scenario = publicScenario('mesos-answer-yourself')
    expect(run(scenario).offered).toEqual([['Hadoop', { S1: [8, 8], S2: [8, 16], S3: [16, 16] }, 'open']])
    const answer = { do: 'accept', framework: 'Hadoop', launches: [{ task: 'task 2', agent: 'S2' }] }
    const { offered, placed } = run({ ...scenario, actions: [{ do: 'advance', seconds: 2 }, answer] })
    expect(offered.slice(0, 2)).toEqual([
      ['Hadoop', { S1: [8, 8], S2: [8, 16], S3: [16, 16] }, 'accepted'],
      ['MPI', { S1: [8, 8], S2: [4, 12], S3: [16, 16] }, 'accepted'],
    ])
    expect(placed).toContainEqual(['Hadoop', 'task 2', 'S2', 'finished'])
    expect(placed).toContainEqual(['MPI', 'task 1', 'S1', 'finished'])
  })
})
