import { describe, expect, test } from 'vitest'
import { mesosScenario } from '../../protocols/mesos/support.ts'
import { layOutMesosFrame, publicRun, recordedMesos, taskLinesOf, writtenKeyStep } from './support.ts'

const lesson = publicRun('mesos-two-frameworks')
const choiceStepOf = (run) => run.milestones.find(({ id }) => id === 'accept(Hadoop)').step
const verdictsOf = ({ offerCards }) => offerCards[0].rows.map(({ verdicts }) => verdicts.map(({ texts }) => texts[0]))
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
    [1366, 552, 2],
    [690, 520, 1],
    [390, 460, 0],
  ])('a stage of %i by %i has a row for each agent, with %i more lines for reasons', (width, height, noteLines) => {
    const [card] = layOutMesosFrame(lesson, choiceStepOf(lesson), { width, height }).marks.offerCards
    expect(card).toMatchObject({ format: { noteLines }, rows: [{ name: 'S1' }, { name: 'S2' }, { name: 'S3' }] })
  })

  test('a framework that declines a whole offer says why', () => {
    const reasonOf = (run) => {
      const { step } = run.milestones.find(({ id }) => id === 'decline(Hadoop)')
      return layOutMesosFrame(run, step).marks.offerCards[0].rows[0].reasons[0].texts[0]
    }
    expect(reasonOf(publicRun('mesos-blue-file'))).toBe('Declined: input is elsewhere')
    expect(reasonOf(runWith([{ cpus: 9, mem_gb: 1 }]))).toBe('Declined: no task fits')
  })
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
