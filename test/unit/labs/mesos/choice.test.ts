import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { locateTaskCard } from '../../../../src/labs/mesos/layout/taskCards.ts'
import { layOutTicketRowContent } from '../../../../src/labs/mesos/layout/ticketRowContent.ts'
import { rectsOverlap } from '../../../../src/scene/graphics/geometry.ts'
import { mesosScenario } from '../../protocols/mesos/support.ts'
import { layOutMesosFrame, publicRun, recordedMesos, taskLinesOf, writtenKeyStep } from './support.ts'

const lesson = publicRun('mesos-two-frameworks')
const choiceStepOf = (run) => run.milestones.find(({ id }) => id === 'accept(Hadoop)').step
const verdictsOf = ({ rows }) => rows.map(({ verdicts }) => verdicts.map(({ texts }) => texts[0]))
const runWith = (tasks) =>
  recordedMesos(
    mesosScenario({
      agents: [2, 8, 8].map((cpus, i) => ({ name: `S${i + 1}`, cpus, mem_gb: 8 })),
      frameworks: [{ name: 'Hadoop', tasks }],
    }),
  )

describe('the reasons for a framework’s choice', () => {
  test('Hadoop chooses the agents that store its input', () => {
    const { marks } = layOutMesosFrame(lesson, choiceStepOf(lesson))
    expect(verdictsOf(marks)).toEqual([
      ['✓ H1: input is on this agent', '✕ H2: fits, but its input is elsewhere'],
      ['✓ H2: input is on this agent', '✕ H1: fits, but its input is elsewhere'],
      ['✕ H1, H2: fits, but its input is elsewhere'],
    ])
    expect(marks.agents.map(({ isFileHighlighted }) => isFileHighlighted)).toEqual([true, true, false])
    expect(marks.frameworks[0].lines.map(({ input }) => input)).toEqual(['input on S1', 'input on S2'])
  })

  test('tasks without input take the agents in turn, and later tasks see only the remaining resources', () => {
    const run = runWith([{ cpus: 5, mem_gb: 1, count: 2 }])
    expect(verdictsOf(layOutMesosFrame(run, choiceStepOf(run)).marks)).toEqual([
      ['✕ H1, H2: not enough resources'],
      ['✓ H1: next agent that it fits on', '✕ H2: not enough resources'],
      ['✓ H2: next agent that it fits on', 'H1: also possible'],
    ])
  })

  test('a task that is too large for the agent with its input runs elsewhere', () => {
    const run = runWith([{ cpus: 4, mem_gb: 1, prefers: ['S1'] }])
    expect(verdictsOf(layOutMesosFrame(run, choiceStepOf(run)).marks)).toEqual([
      ['✕ H1: not enough resources'],
      ['✓ H1: fits here, and reads its input remotely'],
      ['H1: also possible'],
    ])
  })

  test('a question shows no reasons', () => {
    const step = choiceStepOf(lesson)
    const { marks } = layOutMesosFrame(lesson, step, undefined, {}, writtenKeyStep(step, 'Why?', true))
    expect(verdictsOf(marks).flat()).toEqual([])
  })

  test.each([
    [1366, 552],
    [390, 460],
  ])('a stage of %i by %i shows every reason', (width, height) => {
    const { rows, rowCapacities } = layOutMesosFrame(lesson, choiceStepOf(lesson), { width, height }).marks
    expect(rows.map((row) => layOutTicketRowContent(row, rowCapacities, false).notes.length)).toEqual([2, 2, 1])
  })
})

test.each([
  ['mesos-two-frameworks', 1366],
  ['mesos-two-frameworks', 900],
  ['mesos-jobs-and-tasks', 1366],
])('in %s at a width of %i, task cards travel one at a time and never cover each other', (name, width) => {
  const run = publicRun(name)
  const arrival = run.steps.find(({ input }) => input?.kind === 'accept').index
  for (const [step, phase] of [
    [arrival - 1, 'landing'],
    [arrival, 'settingOut'],
  ]) {
    const { taskCards } = layOutMesosFrame(run, step, { width, height: 552 }).marks
    const moments = range(0, 1.001, 1 / 120).map((progress) =>
      taskCards.map((card) => locateTaskCard(card, { phase, progress })),
    )
    const movers = moments.slice(1).map((places, i) =>
      range(places.length).filter((k) => {
        const [now, before] = [places[k], moments[i][k]]
        return now && before && Math.hypot(now.x - before.x, now.y - before.y) > 0.01
      }),
    )
    expect(new Set(movers.flat()).size).toBeGreaterThan(1)
    expect(Math.max(...movers.map(({ length }) => length))).toBe(1)
    for (const places of moments) {
      const boxes = places.flatMap((at, k) => (at ? { ...taskCards[k].box, ...at } : []))
      expect(boxes.filter((box, k) => boxes.slice(k + 1).some((other) => rectsOverlap(box, other)))).toEqual([])
    }
  }
})

describe('on a phone, above a question', () => {
  const size = { width: 390, height: 350 }

  test('each waiting task keeps its size', () => {
    const { frameworks, layout } = layOutMesosFrame(lesson, 10, size).marks
    expect(frameworks.flatMap(taskLinesOf)).toEqual([
      'H1 needs 2 CPUs, 4 GB',
      'H2 needs 4 CPUs, 4 GB',
      'M1 needs 4 CPUs, 2 GB',
    ])
    expect(layout.hasRows).toBe(true)
  })

  test('many equal tasks share a line that gives their size', () => {
    const { frameworks } = layOutMesosFrame(
      runWith([
        { cpus: 1, mem_gb: 2, count: 9 },
        { cpus: 2, mem_gb: 1, count: 3 },
      ]),
      0,
      size,
    ).marks
    expect(frameworks.flatMap(taskLinesOf)).toEqual(['9 × 1 CPU, 2 GB waiting', '3 × 2 CPUs, 1 GB waiting'])
  })
})
