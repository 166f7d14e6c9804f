/** @module-tag slow */
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, test } from 'vitest'
import type { World } from '../../../../src/engine/kernel/world.ts'
import { ShareBracket } from '../../../../src/labs/mesos/components/share-diagram/ShareBracket.tsx'
import { StaticPartitionRow } from '../../../../src/labs/mesos/components/share-diagram/StaticPartitionRow.tsx'
import { buildFrameworkRankingRows } from '../../../../src/labs/mesos/model/decisionRows.ts'
import { selectMovesOfCluster } from '../../../../src/labs/mesos/model/mainMoves.ts'
import { findOffersAwaitingUser } from '../../../../src/labs/mesos/model/openOffers.ts'
import { getMesosStepFocus } from '../../../../src/labs/mesos/model/stepFocus.ts'
import { explainWhyFrameworkWasPicked, summarizeFrameworkRanking } from '../../../../src/labs/mesos/text.ts'
import { formatResourceShare } from '../../../../src/protocols/mesos/resources.ts'
import {
  FIRST_MESOS_MASTER_NAME,
  type FrameworkState,
  type MesosMasterState,
  type MesosNodeState,
} from '../../../../src/protocols/mesos/state.ts'
import { changeLesson } from '../../../support/changedRuns.ts'
import { mesosScenario } from '../../protocols/mesos/support.ts'
import { layOutMesosFrame, publicRun, recordedMesos, taskLinesOf, writtenKeyStep } from './support.ts'

const lecture = publicRun('mesos-two-frameworks')
const at = (wanted: string) => lecture.milestones.find(({ id }) => id === wanted)?.step ?? -1

/** Returns the number of CPUs and of GB in each group of cells that is not free. */
const cellsOf = ({ cells }) =>
  cells
    .filter(({ use, amount }) => use !== 'free' && amount.cpus > 0)
    .map(({ use, amount }) => [use, amount.cpus, amount.mem_gb])
const acceptArrives = (framework: string) =>
  lecture.steps.find(({ from, input }) => from === framework && input?.kind === 'accept').index

describe('M7 (CS162 slide 60) on the stage', () => {
  test('the first offer consists of all cells of all agents', () => {
    const { marks } = layOutMesosFrame(lecture, at('offer(Hadoop)'))
    const offered = [[['offered', 8, 8]], [['offered', 8, 16]], [['offered', 16, 16]]]
    expect(marks.receivers).toEqual(['Hadoop'])
    expect(marks.offerCards[0].rows.map(cellsOf)).toEqual(offered)
    expect(marks.agents.map(cellsOf)).toEqual(offered)
    // The offer is its card, and the registrations and their confirmations are drawn as dots.
    expect(marks.messages.filter(({ small }) => !small)).toEqual([])
    expect(marks.messages).toHaveLength(6)
  })

  test('MPI is offered the resources that Hadoop’s tasks leave: <6, 4>, <4, 12> and <16, 16>', () => {
    const { marks } = layOutMesosFrame(lecture, at('offer(MPI)'))
    expect(marks.offerCards[0].rows.map(cellsOf)).toEqual([
      [['offered', 6, 4]],
      [['offered', 4, 12]],
      [['offered', 16, 16]],
    ])
    expect(cellsOf(marks.agents[0])).toEqual([
      ['task', 2, 4],
      ['offered', 6, 4],
    ])
    expect(marks.agents.map(({ executors }) => executors.flatMap(({ tasks }) => tasks))).toEqual([['H1'], ['H2'], []])
    expect(marks.frameworks.flatMap(taskLinesOf)).toMatchInlineSnapshot(`
      [
        "H1 running on S1",
        "H2 running on S2",
        "M1 needs 4 CPUs, 2 GB",
      ]
    `)
  })

  test('while MPI’s reply is in flight, its task has dashed cells of the same size on S1', () => {
    const { marks } = layOutMesosFrame(lecture, at('accept(MPI)'))
    expect(cellsOf(marks.agents[0])).toEqual([
      ['task', 2, 4],
      ['planned', 4, 2],
      ['offered', 2, 2],
    ])
    // The rest stays on offer until the master receives the reply.
    expect(marks.agents.map((agent) => cellsOf(agent).at(-1)[0])).toEqual(['offered', 'offered', 'offered'])
    expect(marks.rows.map(({ isDeclined }) => isDeclined)).toEqual([false, false, false])
    expect(marks.agents.map(({ isPassedOver }) => isPassedOver)).toEqual([false, true, true])
    expect(marks.rows.map(({ notes }) => notes[0])).toEqual(Array(3).fill('Offered to MPI'))
    const { taskCards } = layOutMesosFrame(lecture, acceptArrives('MPI')).marks
    expect(taskCards).toMatchObject([{ amount: { cpus: 4, mem_gb: 2 }, scale: marks.agents[0].place.scale }])
  })

  test('a task is “assigned” until its framework gets a status update, even if it already runs', () => {
    const started = lecture.steps.findLast(({ input }) => input?.kind === 'runTask').index
    for (const step of [acceptArrives('MPI'), started])
      expect(layOutMesosFrame(lecture, step).marks.frameworks.flatMap(taskLinesOf)).toContain('M1 assigned to S1')
  })

  test('the cards of H1 and H2 form one column, clear of the agents and the master', () => {
    const { layout, marks } = layOutMesosFrame(lecture, acceptArrives('Hadoop'))
    const [first, second] = marks.taskCards.map(({ box }) => box)
    const agent = layout.agents[1].box
    expect(first.x).toBe(second.x)
    // The arrow and its label “run” fit in front of the cards.
    expect(second.x - agent.x - agent.width).toBeGreaterThan(40)
    expect(layout.master.x - second.x - second.width).toBeGreaterThan(12)
  })

  test('without an open offer, the master lists the resources that it has allocated', () => {
    const { rows } = layOutMesosFrame(lecture, acceptArrives('MPI') + 1).marks
    expect(rows.map(({ notes }) => notes[0])).toEqual(['Allocated: 6 CPUs, 6 GB', 'Allocated: 4 CPUs, 4 GB', undefined])
  })

  test('all agents have the same cell size for CPU and memory', () => {
    const { agents } = layOutMesosFrame(lecture, 0).layout
    expect(new Set(agents.flatMap(({ scale }) => scale.rows.map(({ unit }) => unit))).size).toBe(1)
  })

  test('the step that allocates tasks ends the offer, sends the tasks and highlights the changed share', () => {
    const { marks } = layOutMesosFrame(lecture, acceptArrives('Hadoop'))
    expect(marks.frameworks.map(({ share, hasShareChanged }) => [share.at(-1), hasShareChanged])).toEqual([
      [formatResourceShare(0.2), true],
      [formatResourceShare(0), false],
    ])
    expect(marks.agents.map(cellsOf)).toEqual([[['planned', 2, 4]], [['planned', 4, 4]], []])
    expect(marks.taskCards.flatMap(({ launches }) => launches)).toMatchObject([
      { task: 'task 1', agent: 'S1', isForwarded: true },
      { task: 'task 2', agent: 'S2', isForwarded: true },
    ])
    expect(layOutMesosFrame(lecture, acceptArrives('Hadoop') + 1).marks.receivers).toEqual([])
  })

  test('before registration, agents and frameworks are shown as joining and nothing is offered', () => {
    const { marks } = layOutMesosFrame(lecture, 6)
    const standings = [...marks.agents, ...marks.frameworks].map(({ status }) => status)
    expect(new Set(standings)).toEqual(new Set(['joining']))
    expect(marks.receivers).toEqual([])
  })

  test('a key step leaves out routine messages, and outlines the nodes of its sentence and its message', () => {
    const step = at('offer(Hadoop)')
    const { messages, nodes } = getMesosStepFocus(
      lecture.frame(step),
      writtenKeyStep(step, 'The offer includes [S2].'),
      true,
    )
    expect(messages.map(({ record }) => record.message.kind)).toEqual(['offer'])
    expect(nodes).toEqual(['S2', 'master', 'Hadoop'])
  })

  test('the row with the amount that the sentence highlights stands out', () => {
    const step = at('offer(MPI)')
    const { marks } = layOutMesosFrame(lecture, step)
    const keyStep = writtenKeyStep(step, 'The offer includes *<4 CPU, 12 GB>*.')
    const [{ rows }] = layOutMesosFrame(lecture, step, undefined, {}, keyStep).marks.offerCards
    expect(rows.map(({ isHighlighted }) => isHighlighted)).toEqual([false, true, false])
    expect(marks.rows.some(({ isHighlighted }) => isHighlighted)).toBe(false)
    // The row also outlines MPI’s waiting task.
    expect(cellsOf(rows[1])).toEqual([['planned', 4, 2]])
  })

  test('the highlighted amount “16 CPUs, 4 GB” does not select the row with 6 CPUs', () => {
    const step = at('offer(MPI)')
    const highlightedRows = (amount: string) =>
      layOutMesosFrame(lecture, step, undefined, {}, writtenKeyStep(step, `The offer includes *${amount}*.`))
        .marks.rows.filter(({ isHighlighted }) => isHighlighted)
        .map(({ name }) => name)
    expect(highlightedRows('6 CPUs, 4 GB')).toEqual(['S1'])
    expect(highlightedRows('16 CPUs, 4 GB')).toEqual([])
  })

  test('MPI is beside the agent that its task prefers', () => {
    const { layout } = layOutMesosFrame(lecture, at('accept(MPI)'))
    expect(layout.frameworks.get('MPI').y).toBe(layout.agents[0].box.y)
  })

  test('between key steps, only the offer, the reply and the task move', () => {
    const steps = lecture.steps.slice(at('offer(MPI)') - 4, acceptArrives('MPI') + 4)
    const moves = selectMovesOfCluster(true)(steps, lecture)
    expect(moves.map(({ step, phase }) => `${lecture.step(step).node} ${phase}`)).toEqual([
      'master changing',
      'master settingOut',
      'MPI landing',
      'MPI settingOut',
      'master landing',
      'master settingOut',
      'S1 landing',
    ])
  })

  test('each kind of mark can be hidden', () => {
    const hidden = { offers: false, tasks: false, executors: false, shares: false, files: false, messages: false }
    const { marks } = layOutMesosFrame(lecture, at('accept(MPI)'), undefined, hidden)
    expect(marks).toMatchObject({ receivers: [], messages: [], taskCards: [], offerCards: [] })
    expect(marks.agents[0]).toMatchObject({ executors: undefined, file: undefined })
    expect(marks.frameworks[0]).toMatchObject({ lines: [], share: [] })
  })
})

describe('the dominant share diagram', () => {
  const run = publicRun('mesos-drf-contended')
  const secondOfferToB = run.milestones.filter(({ id }) => id === 'offer(B)')[1].step

  test('fills a bar from the left with its dominant framework, and does not count the next task', () => {
    const { diagram } = layOutMesosFrame(run, secondOfferToB).marks
    const { bars, brackets } = diagram
    const listedShares = brackets.map(
      (row) => /max\(.*?\)/.exec(renderToStaticMarkup(createElement(ShareBracket, { row, diagram })))?.[0],
    )
    expect(listedShares).toEqual(['max(CPU 33%, memory 6%)', 'max(CPU 22%, memory 44%)'])
    const fromLeft = ({ slots }) => slots.toSorted((a, b) => a.box.x - b.box.x).map(({ label }) => label)
    expect(bars.map(fromLeft)).toEqual([
      ['B1', 'B2', 'A2', 'A1'],
      ['A1', 'A2', 'B2', 'B1'],
    ])
    expect(bars[0].slots.filter(({ state }) => state === 'next')).toMatchObject([{ label: 'B2' }])
    expect(brackets.map(({ framework }) => framework.fraction)).toEqual([3 / 9, 8 / 18])
    expect(new Set([...bars, ...brackets].map(({ box }) => `${box.x} ${box.width}`)).size).toBe(1)
    expect(brackets.map(({ framework }) => framework.verdict[0])).toMatchInlineSnapshot(`
      [
        "is smaller, so the master picks B",
        undefined,
      ]
    `)
  })

  test('puts each of two frameworks beside the bar of its dominant resource', () => {
    const { queues, bars } = layOutMesosFrame(run, secondOfferToB).marks.diagram
    const rows = [...queues, ...bars].toSorted((a, b) => a.box.y - b.box.y)
    expect(rows.map(({ framework, kind }) => kind ?? framework.name)).toEqual(['B', 'cpus', 'mem_gb', 'A'])
  })

  test('has more than two frameworks side by side above all bars', () => {
    const { queues, bars } = layOutMesosFrame(publicRun('mesos-gpus'), 0).marks.diagram
    expect(new Set(queues.map(({ box }) => box.y)).size).toBe(1)
    expect(queues[0].box.y + queues[0].box.height).toBeLessThan(bars[0].box.y)
  })

  test('does not call the resources free that are locked in a crashed framework’s offer', () => {
    const { step } = publicRun('mesos-gpus').milestones.find(({ id }) => id === 'offer(Spark)')
    const { recording } = changeLesson('mesos-gpus', { actions: [{ do: 'crash', node: 'Spark', at_step: step }] }).run
    const holders = [step, step + 1, recording.length].map(
      (i) => layOutMesosFrame(recording, i).marks.diagram.locked?.by,
    )
    expect(holders).toEqual([undefined, 'Spark', undefined])
  })

  test('shows the busiest moment only after all tasks have finished', () => {
    const finite = publicRun('mesos-drf')
    const { isPeak, brackets } = layOutMesosFrame(finite, finite.length).marks.diagram
    expect([isPeak, ...brackets.map(({ framework }) => framework.held)]).toEqual([true, 6, 12])
    const { step } = finite.milestones.find(({ id }) => id.startsWith('finishTask'))
    expect(layOutMesosFrame(finite, step).marks.diagram.isPeak).toBe(false)
  })

  test('can show the tasks that fit into half of the cluster: 2 of A’s, and 1 of B’s', () => {
    const { diagram } = layOutMesosFrame(run, secondOfferToB, undefined, { partitions: true }).marks
    const countTasks = (row) =>
      renderToStaticMarkup(createElement(StaticPartitionRow, { row, diagram })).match(/-tint\)/g).length
    expect(diagram.partitions).toEqual(diagram.queues)
    expect(Object.fromEntries(diagram.partitions.map((row) => [row.framework.name, countTasks(row)]))).toEqual({
      A: 2,
      B: 1,
    })
  })

  test('can measure the largest shares although the allocator counts only CPUs', () => {
    const frameworks = [1, 4].map((mem_gb, i) => ({
      name: `F${i}`,
      tasksPerOffer: 1,
      tasks: [{ cpus: 1, mem_gb, count: 4 }],
    }))
    const fair = recordedMesos(
      mesosScenario({ agents: [{ name: 'S1', cpus: 10, mem_gb: 20 }], frameworks, allocator: 'fair' }),
    )
    const sharesWith = (dominant: boolean) =>
      layOutMesosFrame(fair, fair.length, undefined, { dominant }).marks.diagram.brackets.map(
        ({ framework }) => framework.fraction,
      )
    expect(sharesWith(false)).toEqual([0.4, 0.4])
    expect(sharesWith(true)).toEqual([0.4, 0.8])
  })

  test('shows the shares in a lesson that hides them on the cards of the cluster', () => {
    const started = lecture.steps.findLast(({ input }) => input?.kind === 'runTask').index
    const sharesOf = (recording, step: number, keyStep?) =>
      layOutMesosFrame(recording, step, undefined, { drf: true, shares: false }, keyStep).marks.diagram.brackets.map(
        ({ framework }) => framework.fraction,
      )
    expect(sharesOf(lecture, started).toSorted((a, b) => a - b)).toEqual([4 / 32, 8 / 40])
    expect(sharesOf(lecture, started, writtenKeyStep(started, 'Which share is lower?', true))).toEqual([])
    // A lesson about the diagram introduces the shares later.
    expect(sharesOf(run, secondOfferToB)).toEqual([])
  })

  test('is the default only if frameworks take turns on one agent, and can be turned on or off', () => {
    expect(layOutMesosFrame(publicRun('mesos-remainder'), 10).marks.diagram).toBeUndefined()
    expect(layOutMesosFrame(run, secondOfferToB, undefined, { drf: false }).marks.diagram).toBeUndefined()
    const { bars } = layOutMesosFrame(lecture, at('offer(MPI)'), undefined, { drf: true }).marks.diagram
    expect(bars.map(({ capacity }) => capacity)).toEqual([32, 40])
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

  test('has the color of Hadoop, whose job reads it, although MPI prefers the same agents', () => {
    const { agents } = layOutMesosFrame(publicRun('mesos-blue-file'), 0).marks
    expect(agents.map(({ fileReader }) => fileReader?.name)).toEqual([undefined, 'Hadoop', 'Hadoop'])
  })

  test('the offer of S1 leaves the master at the row of S1', () => {
    const run = publicRun('mesos-blue-file')
    const { layout, marks } = layOutMesosFrame(run, run.milestones.find(({ id }) => id === 'offer(Hadoop)').step)
    const [{ route, box }] = marks.offerCards
    expect(Math.abs(route[0].y + box.height / 2 - layout.agents[0].middle)).toBeLessThan(20)
  })

  test('the master says why an agent is missing from an offer', () => {
    const run = publicRun('mesos-blue-file')
    const notes = run.milestones
      .filter(({ id }) => id === 'offer(Hadoop)')
      .map(({ step }) => layOutMesosFrame(run, step).marks.rows.map(({ notes }) => notes[0]))
    expect(notes).toEqual([
      ['Offered to Hadoop', 'Not offered: no free CPU', 'Not offered: no free CPU'],
      ['Not offered: declined earlier', 'Offered to Hadoop', 'Offered to Hadoop'],
    ])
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
    expect(files[0]).toMatchInlineSnapshot(`"H1 input"`)
  })
})

describe('M3 (CS162 slide 49): jobs on the stage', () => {
  const run = publicRun('mesos-jobs-and-tasks')
  const launched = run.milestones.find(({ id }) => id === 'accept(Hadoop)')?.step ?? -1

  test('a task is labeled with its job in its executor, and the framework counts the tasks per job', () => {
    expect(layOutMesosFrame(run, launched + 12).marks.agents[0].executors[0].tasks).toEqual(['J1·1', 'J1·2'])
    expect(taskLinesOf(layOutMesosFrame(run, launched + 2).marks.frameworks[0])).toMatchInlineSnapshot(`
      [
        "job 1: 4 assigned",
        "job 2: 3 assigned",
      ]
    `)
  })

  test('a job name without a number is omitted from the label, because it is too long', () => {
    const blue = publicRun('mesos-blue-file')
    const agents = Array.from({ length: blue.length }, (_, i) => layOutMesosFrame(blue, i + 1).marks.agents).flat()
    const labels = agents.flatMap(({ executors }) => executors.flatMap(({ tasks }) => tasks))
    expect(new Set(labels)).toEqual(new Set(['M1', 'M2', 'H1', 'H2']))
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
    expect(marks).toMatchObject({ receivers: ['Hadoop'], awaitedAnswer: { framework: 'Hadoop' } })
    expect(marks.offerCards).toMatchObject([{ framework: 'Hadoop', stage: 'held', rest: 1 }])
  })

  test('does not ask for the user’s answer while the framework makes its own decision', () => {
    const frameworks = [{ name: 'MPI', decision_s: 2, tasks: [{ cpus: 1, mem_gb: 1, duration_s: 1 }] }]
    const run = recordedMesos(mesosScenario({ frameworks, scheduler: 'sharedState' }))
    const thinks = run.steps.findIndex(({ node }, i) => node === 'MPI' && heldAt(run, i + 1))
    const { marks } = layOutMesosFrame(run, thinks + 1)
    expect(marks).toMatchObject({ receivers: ['MPI'], awaitedAnswer: undefined, offerCards: [{ stage: 'held' }] })
    expect(findOffersAwaitingUser(run.frame(thinks + 1) as World<MesosNodeState>)).toEqual([])
    expect(marks.scheduling).toMatchInlineSnapshot(`"shared state"`)
  })
})

test('a crashed agent runs nothing, but the master’s record changes only when it marks the agent dead', () => {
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
  const { agents, rows } = layOutMesosFrame(run, crashStep).marks
  expect(agents[0]).toMatchObject({ status: 'down', cells: [], executors: [] })
  expect(rows.slice(0, 2).map(({ notes }) => notes[0])).toEqual(['Crash not noticed yet', undefined])
  expect(
    [rows[0], layOutMesosFrame(run, run.length).marks.rows[0]].map(({ amounts }) => amounts[0]),
  ).toMatchInlineSnapshot(`
    [
      "6 CPUs, 6 GB free",
      "marked dead",
    ]
  `)
})

test('agents keep their tasks while a new master does not know about them', () => {
  const run = publicRun('mesos-three-masters')
  const { step } = run.milestones.find(({ id }) => id === 'becomeLeader(master 2)')
  const { agents, rows } = layOutMesosFrame(run, step).marks
  expect(cellsOf(agents[0]).map(([use]) => use)).toEqual(['task', 'task'])
  expect(rows[0].amounts).toMatchInlineSnapshot(`
    [
      "no report yet",
    ]
  `)
})

test('the masters other than the leader have their own cards, before and after a takeover', () => {
  const run = publicRun('mesos-three-masters')
  const cardsAt = (step: number) =>
    layOutMesosFrame(run, step).marks.standbys.map(({ name, role }) => `${name}: ${role}`)
  expect(cardsAt(10)).toEqual(['master 2: standby', 'master 3: standby'])
  expect(cardsAt(run.length)).toEqual(['master: crashed', 'master 3: standby'])
})
