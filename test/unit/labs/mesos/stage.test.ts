/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import type { World } from '../../../../src/engine/kernel/world.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { getAgentCellBox } from '../../../../src/labs/mesos/components/agent-map/grid.ts'
import { layOutMesosStage } from '../../../../src/labs/mesos/layout/stageLayout.ts'
import { buildFrameworkRankingRows } from '../../../../src/labs/mesos/model/decisionRows.ts'
import { findOffersAwaitingUser } from '../../../../src/labs/mesos/model/openOffers.ts'
import { getMesosAgentsAndFrameworks } from '../../../../src/labs/mesos/model/participants.ts'
import { explainWhyFrameworkWasPicked, summarizeFrameworkRanking } from '../../../../src/labs/mesos/text.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { formatResourceShare } from '../../../../src/protocols/mesos/resources.ts'
import {
  FIRST_MESOS_MASTER_NAME,
  type FrameworkState,
  type MesosMasterState,
  type MesosNodeState,
} from '../../../../src/protocols/mesos/state.ts'
import { pointOnCurve } from '../../../../src/scene/graphics/geometry.ts'
import { publicScenario, shortScenarioNames } from '../../../support/scenarios.ts'
import { mesosScenario } from '../../protocols/mesos/support.ts'
import { layOutMesosFrame, overlap, publicRun, recordedMesos, WIDE_STAGE } from './support.ts'

const lecture = publicRun('mesos-two-frameworks')
const at = (wanted: string) => lecture.milestones.find(({ id }) => id === wanted)?.step ?? -1
const messageOf = ({ id }) => lecture.message(id).message

describe('M7 (CS162 slide 60) on the stage', () => {
  test('the first offer lists all resources, and offered resources are dashed in the bars', () => {
    const { marks } = layOutMesosFrame(lecture, at('offer(Hadoop)'))
    expect(marks.tickets.map(({ framework, rows, more, tone }) => ({ framework, rows, more, tone }))).toEqual([
      {
        framework: 'Hadoop',
        rows: [
          { agent: 'S1', cpus: 8, mem_gb: 8 },
          { agent: 'S2', cpus: 8, mem_gb: 16 },
          { agent: 'S3', cpus: 16, mem_gb: 16 },
        ],
        more: 0,
        tone: 'told',
      },
    ])
    expect(marks.rows.map(({ identity, words, picked }) => [identity.name, words, picked])).toEqual([
      ['Hadoop', formatResourceShare(0), true],
    ])
    expect(marks.agents.map(({ bars }) => bars.map(({ segments }) => segments.map(({ label }) => label)))).toEqual([
      [['8'], ['8']],
      [['8'], ['16']],
      [['16'], ['16']],
    ])
    // The registrations and their confirmations are drawn as dots.
    expect(marks.messages.map(({ small }) => small)).toEqual(Array(5).fill(true))
  })

  test('MPI is offered the resources that Hadoop’s tasks leave: <6, 4>, <4, 12> and <16, 16>', () => {
    const { marks } = layOutMesosFrame(lecture, at('offer(MPI)'))
    expect(marks.tickets[0]?.rows.map(({ agent, cpus, mem_gb }) => [agent, cpus, mem_gb])).toEqual([
      ['S1', 6, 4],
      ['S2', 4, 12],
      ['S3', 16, 16],
    ])
    const [s1, s2, s3] = marks.agents
    expect(s1?.bars.map(({ segments }) => segments.map(({ kind, label }) => [kind, label]))).toEqual([
      [
        ['task', 'H1'],
        ['offered', '6'],
      ],
      [
        ['task', 'H1'],
        ['offered', '4'],
      ],
    ])
    expect(
      [s1, s2, s3].map(({ lines, executors }) => [...lines, ...executors.map(({ tasks }) => tasks)]),
    ).toMatchInlineSnapshot(`
      [
        [
          "<8 CPU, 8 GB>",
          "H1: 2 CPU, 4 GB",
        ],
        [
          "<8 CPU, 16 GB>",
          "H2: 4 CPU, 4 GB",
        ],
        [
          "<16 CPU, 16 GB>",
          "no tasks running",
        ],
      ]
    `)
    expect(marks.frameworks.map(({ words }) => words)).toMatchInlineSnapshot(`
      [
        "2 tasks: H1 on S1, H2 on S2",
        "task 1 waiting: <4 CPU, 2 GB>",
      ]
    `)
  })

  test('the bars are to scale for both CPU and memory', () => {
    const { marks } = layOutMesosFrame(lecture, at('offer(MPI)'))
    const [cpus, memory] = marks.agents[0]?.bars ?? []
    expect((cpus?.segments[0]?.box.height ?? 0) / (cpus?.box.height ?? 1)).toBeCloseTo(2 / 8)
    expect((memory?.segments[0]?.box.height ?? 0) / (memory?.box.height ?? 1)).toBeCloseTo(4 / 8)
    const bar = (agent: number) => marks.agents[agent]?.bars[0]?.box.height ?? 0
    expect(bar(2) / bar(0)).toBeCloseTo(2)
  })

  test('the step that allocates tasks highlights the new segments and the changed share', () => {
    const allocationStep = lecture.steps.find(
      ({ node, messageId }) =>
        node === 'master' && (lecture.message(messageId ?? -1)?.message as { kind?: string })?.kind === 'accept',
    )
    const { marks } = layOutMesosFrame(lecture, allocationStep?.index ?? -1)
    expect(marks.rows.map(({ before, words }) => [before, words])).toEqual([
      [formatResourceShare(0), formatResourceShare(0.2)],
      [undefined, formatResourceShare(0)],
    ])
    const fresh = marks.agents.flatMap(({ bars }) => bars[0]?.segments.filter(({ fresh }) => fresh) ?? [])
    expect(fresh.map(({ label, staging }) => [label, staging])).toEqual([
      ['H1', true],
      ['H2', true],
    ])
    const capsules = marks.messages.filter(({ small }) => !small)
    expect(capsules.map(messageOf)).toMatchObject([
      { kind: 'runTask', launch: { task: 'task 2' } },
      { kind: 'runTask', launch: { task: 'task 1' } },
    ])
    expect(capsules.map(({ label }) => label)).toMatchInlineSnapshot(`
      [
        "run task 2",
        "run task 1",
      ]
    `)
  })

  test('before registration, agents and frameworks are shown as joining and nothing is offered', () => {
    const { marks } = layOutMesosFrame(lecture, 6)
    const standings = [...marks.agents, ...marks.frameworks].map(({ status }) => status)
    expect(new Set(standings)).toEqual(new Set(['joining']))
    expect(marks.rows).toEqual([])
  })
})

describe('M8 (CS162 slide 61): the blue file', () => {
  test('is on S2 and S3 at every step, including while and after tasks read it', () => {
    const run = publicRun('mesos-blue-file')
    for (let cursor = 0; cursor <= run.length; cursor++) {
      const files = layOutMesosFrame(run, cursor).marks.agents.map(({ file }) => file)
      expect(files, `step ${cursor}`).toEqual([undefined, 'blue file', 'blue file'])
    }
  })

  test('files stay on their disks when the framework that reads them is removed', () => {
    const tasks = [{ cpus: 1, mem_gb: 1, duration_s: 60, prefers: ['S1'] }]
    const run = recordedMesos(
      mesosScenario({ frameworks: [{ name: 'Hadoop', tasks }] }, [
        { do: 'removeFramework', framework: 'Hadoop', at_ms: 3000 },
      ]),
    )
    const files = layOutMesosFrame(run, run.length).marks.agents.map(({ file }) => file)
    expect(files.map((file) => file !== undefined)).toEqual([true, false, false])
    expect(files[0]).toMatchInlineSnapshot(`"input"`)
  })
})

describe('M3 (CS162 slide 49): jobs on the stage', () => {
  const run = publicRun('mesos-jobs-and-tasks')
  const launched = run.milestones.find(({ id }) => id === 'accept(Hadoop)')?.step ?? -1

  test('a task is labeled with its job in and beside the bar, and the framework counts the tasks per job', () => {
    const { marks } = layOutMesosFrame(run, launched + 2)
    const [s1] = marks.agents
    expect(s1?.bars[0]?.segments.map(({ label }) => label)).toEqual(['J1·1', 'J1·2'])
    expect(
      layOutMesosFrame(run, launched + 12).marks.agents[0].executors.map(({ tasks }) => tasks),
    ).toMatchInlineSnapshot(`
      [
        "J1·1, J1·2",
      ]
    `)
    expect(marks.frameworks[0]?.words).toMatchInlineSnapshot(`"job 1: 4 tasks, job 2: 3 tasks"`)
  })

  test('a job name without a number is omitted from the bar, because it is too long', () => {
    const blue = publicRun('mesos-blue-file')
    const labels = Array.from({ length: blue.length }, (_, i) => layOutMesosFrame(blue, i + 1).marks.agents).flatMap(
      (agents) => agents.flatMap(({ bars }) => bars.flatMap(({ segments }) => segments)),
    )
    expect(new Set(labels.filter(({ kind }) => kind === 'task').map(({ label }) => label))).toEqual(
      new Set(['M1', 'M2', 'H1', 'H2']),
    )
  })
})

/** Returns, for each offer, the framework that received it and every framework's share in percent. */
const sharesIn = (ledger) =>
  ledger.map(({ picked, standings }) => [
    picked,
    Object.fromEntries(standings.map(({ framework, figure }) => [framework, Math.round(100 * figure)])),
  ])

test('the ledger shows that a framework was skipped because it had suppressed offers', () => {
  const run = publicRun('mesos-blue-file')
  const { ledger, allocator } = run.frame(run.length).state(FIRST_MESOS_MASTER_NAME) as MesosMasterState
  expect(sharesIn(ledger)).toEqual([
    ['MPI', { MPI: 0 }],
    ['Hadoop', { Hadoop: 0, MPI: 67 }],
    ['Hadoop', { Hadoop: 0, MPI: 0 }],
  ])
  expect(ledger.map((decision) => summarizeFrameworkRanking(decision, allocator))).toMatchInlineSnapshot(`
    [
      "to MPI (0%)",
      "to Hadoop (0%); MPI 67%",
      "to Hadoop (0%); MPI 0%",
    ]
  `)
})

test('DRF (NSDI 2011, section 4.1): the ledger gives the shares that decided each offer', () => {
  const run = publicRun('mesos-drf')
  const { ledger, allocator } = run.frame(run.length).state(FIRST_MESOS_MASTER_NAME) as MesosMasterState
  expect(sharesIn(ledger)).toEqual([
    ['A', { A: 0 }],
    ['B', { A: 22, B: 0 }],
    ['A', { A: 22, B: 33 }],
    ['B', { A: 44, B: 33 }],
    ['A', { A: 44, B: 67 }],
  ])
  expect(ledger.map((decision) => summarizeFrameworkRanking(decision, allocator))).toMatchInlineSnapshot(`
    [
      "to A (0%)",
      "to B (0%); A 22%",
      "to A (22%); B 33%",
      "to B (33%); A 44%",
      "to A (44%); B 67%",
    ]
  `)
  expect(explainWhyFrameworkWasPicked(ledger.at(-1), allocator)).toMatchInlineSnapshot(
    `"The master chose A, which has the lowest dominant share (44% vs. B’s 67%)."`,
  )
})

test('the ledger compares roles before their frameworks, and applies their weights', () => {
  const task = { cpus: 2, mem_gb: 2 }
  const framework = (name: string, role: string, weight: number) => ({
    name,
    role,
    weight,
    tasksPerOffer: 1,
    tasks: [{ ...task, count: 4 }],
  })
  const frameworks = [framework('A', 'lab', 1), framework('B', 'lab', 1), framework('C', 'shop', 3)]
  const run = recordedMesos(mesosScenario({ agents: [{ name: 'S1', cpus: 20, mem_gb: 20 }], frameworks }))
  const { ledger, allocator } = run.frame(run.length).state(FIRST_MESOS_MASTER_NAME) as MesosMasterState
  const decision = ledger.find(({ reason }) => reason?.second.name === 'lab' && reason.by === 'figure')
  if (decision === undefined) throw new Error('No offer was decided between the roles')
  expect(decision.reason).toMatchObject({
    first: { name: 'shop', weight: 3 },
    second: { name: 'lab', weight: 1 },
  })
  expect(explainWhyFrameworkWasPicked(decision, allocator)).toMatchInlineSnapshot(
    `"The master chose role shop, which has the lowest dominant share per unit of weight (0% vs. role lab’s 10%)."`,
  )
  const rows = buildFrameworkRankingRows(decision.standings)
  expect(rows.map(({ name, weight }) => `${name} ${weight}`).toSorted()).toEqual([
    'A 1',
    'B 1',
    'C 3',
    'lab 1',
    'shop 3',
  ])
  expect(rows.slice(0, 3).map(({ name }) => name)).toEqual(['shop', 'C', 'lab'])
})

const heldAt = (run: ReturnType<typeof recordedMesos>, cursor: number) =>
  (run.frame(cursor).state('MPI') as FrameworkState).offers.length > 0

describe('an offer that waits for the user', () => {
  test('stays visible as a ticket, although it is no longer a message', () => {
    const run = publicRun('mesos-answer-yourself')
    const { marks } = layOutMesosFrame(run, run.length)
    expect(marks.tickets.map(({ framework, tone, message }) => [framework, tone, message])).toEqual([
      ['Hadoop', 'open', undefined],
    ])
    expect(marks.frameworks[0]?.words).toMatchInlineSnapshot(`"waiting for your answer"`)
  })

  test('does not ask for the user’s answer while the framework makes its own decision', () => {
    const frameworks = [{ name: 'MPI', decision_s: 2, tasks: [{ cpus: 1, mem_gb: 1, duration_s: 1 }] }]
    const run = recordedMesos(mesosScenario({ frameworks, scheduler: 'sharedState' }))
    const thinks = run.steps.findIndex(({ node }, i) => node === 'MPI' && heldAt(run, i + 1))
    const { marks } = layOutMesosFrame(run, thinks + 1)
    expect(marks.tickets.map(({ tone, thinks }) => [tone, thinks])).toEqual([['open', true]])
    expect(marks.frameworks[0]?.words).toMatchInlineSnapshot(`"deciding on an offer"`)
    expect(findOffersAwaitingUser(run.frame(thinks + 1) as World<MesosNodeState>)).toEqual([])
    expect(marks.scheduling).toMatchInlineSnapshot(`"shared state"`)
  })
})

test('a crashed agent’s tasks are drawn until the master marks the agent dead', () => {
  const scenario = mesosScenario(
    {
      frameworks: [{ name: 'Hadoop', tasks: [{ cpus: 2, mem_gb: 2, duration_s: 60, prefers: ['S1'] }] }],
      report_interval_s: 1,
    },
    [{ do: 'crash', node: 'S1', at_ms: 3000 }],
  )
  const run = recordedMesos(scenario)
  const crashed = run.steps.find(({ after, node }) => node === 'S1' && after === undefined)
  const crashStep = crashed?.index ?? run.steps.find(({ kind }) => kind === 'crash')?.index ?? -1
  const [s1] = layOutMesosFrame(run, crashStep).marks.agents
  expect(s1?.status).toBe('down')
  expect(s1?.bars[0]?.segments.map(({ label }) => label)).toEqual(['H1'])
  expect(layOutMesosFrame(run, run.length).marks.agents[0]?.bars[0]?.segments).toEqual([])
})

describe('no shapes overlap', () => {
  const sizes = [WIDE_STAGE, { width: 848, height: 384 }, { width: 390, height: 420 }, { width: 1230, height: 720 }]
  const crowd = {
    agents: { count: 200, cpus: 8, mem_gb: 16 },
    frameworks: Array.from({ length: 20 }, (_, i) => ({ name: `F${i}` })),
  }
  const withAgents = (count: number) =>
    mesosScenario({ agents: { count, cpus: 4, mem_gb: 8 }, frameworks: [{ name: 'A' }] })
  const casts = [
    ['the lecture', publicScenario('mesos-two-frameworks')],
    ['six agents', withAgents(6)],
    ['seven agents', withAgents(7)],
    ['200 agents, 20 frameworks', mesosScenario(crowd)],
  ] as const

  for (const [name, scenario] of casts) {
    for (const size of sizes) {
      test(`${name} at ${size.width} by ${size.height}: boxes and bars are on the stage and do not overlap`, () => {
        const cast = getMesosAgentsAndFrameworks(new ScenarioRun(narratedMesosProtocol, scenario).kernel)
        const layout = layOutMesosStage(cast, size, 1, 76)
        const boxes = [
          ...layout.frameworks.values(),
          layout.master,
          layout.ticket,
          ...layout.agents.flatMap(({ bars }) => bars.map(({ box }) => box)),
          ...(layout.map?.names.map((_, i) => getAgentCellBox(layout.map.grid, i)) ?? []),
        ]
        expect(layout.map?.names ?? layout.agents).toHaveLength(cast.agents.length)
        for (const [i, box] of boxes.entries()) {
          expect(box.x).toBeGreaterThanOrEqual(0)
          expect(box.x + box.width).toBeLessThanOrEqual(size.width)
          expect(box.y + box.height).toBeLessThanOrEqual(size.height)
          expect(boxes.slice(i + 1).filter((other) => overlap(box, other))).toEqual([])
        }
      })
    }
  }

  test('on a laptop, each of four agents has space for its capacity and tasks within its column', () => {
    const four = recordedMesos(mesosScenario({ agents: { count: 4, cpus: 4, mem_gb: 8 }, frameworks: [{ name: 'A' }] }))
    const { layout } = layOutMesosFrame(four, 0)
    const starts = layout.agents.map(({ textArea }) => textArea?.x ?? Number.NaN)
    const textWidths = layout.agents.slice(1).map(({ frame }, i) => frame.x - (starts[i] as number))
    expect(Math.min(...textWidths)).toBeGreaterThan(105)
  })

  for (const size of [WIDE_STAGE, { width: 848, height: 478 }]) {
    for (const name of shortScenarioNames.filter((name) => name.startsWith('mesos-'))) {
      test(`${name} at ${size.width} by ${size.height}: no dot covers the label of a capsule`, () => {
        const run = publicRun(name)
        const covered = []
        let pairs = 0
        for (let cursor = 0; cursor <= run.length; cursor++) {
          const placed = layOutMesosFrame(run, cursor, size).marks.messages.map(({ curve, rest, width, small }) => {
            const { x, y } = pointOnCurve(curve, rest)
            const [w, h] = small ? [11, 11] : [width, 28]
            return { small, box: { x: x - w / 2, y: y - h / 2, width: w, height: h } }
          })
          const capsules = placed.filter(({ small }) => !small)
          for (const { box } of placed.filter(({ small }) => small)) {
            pairs += capsules.length
            if (capsules.some((capsule) => overlap(box, capsule.box))) covered.push(cursor)
          }
        }
        expect(covered).toEqual([])
        expect(pairs).toBeGreaterThan(0)
      })
    }
  }

  for (const name of shortScenarioNames.filter((name) => name.startsWith('mesos-'))) {
    test(`${name}: no capsule covers another one`, () => {
      const run = publicRun(name)
      for (let cursor = 0; cursor <= run.length; cursor++) {
        const boxes = layOutMesosFrame(run, cursor)
          .marks.messages.filter(({ small }) => !small)
          .map(({ curve, rest, width }) => {
            const { x, y } = pointOnCurve(curve, rest)
            return { x: x - width / 2, y: y - 14, width, height: 28 }
          })
        boxes.forEach((box, i) => {
          for (const other of boxes.slice(i + 1)) expect(overlap(box, other), `step ${cursor}`).toBe(false)
        })
      }
    })
  }
})
