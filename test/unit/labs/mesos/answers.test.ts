import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import {
  convertOfferAnswerToAction,
  findAgentsWithRoomForTask,
  getUnusedOfferedResources,
  placeRemainingTasks,
  previewTaskPlacement,
} from '../../../../src/labs/mesos/answer/draft.ts'
import { narrateSentOfferAnswers, narrateTaskPlacement } from '../../../../src/labs/mesos/answer/narration.ts'
import { findOffersAwaitingUser } from '../../../../src/labs/mesos/model/openOffers.ts'
import { publicScenario, read } from '../../../support/scenarios.ts'
import { mesosScenario } from '../../protocols/mesos/support.ts'
import { layOutMesosFrame, publicRun, recordedMesos, taskLinesOf } from './support.ts'

const answersAtEnd = (run) => findOffersAwaitingUser(run.frame(run.length))
const mine = (tasks) => recordedMesos(mesosScenario({ frameworks: [{ name: 'Mine', policy: 'manual', tasks }] }))

test('the narration says what the user’s answer has done', () => {
  const narrate = (answer) => {
    const scenario = publicScenario('mesos-place-tasks')
    const at_step = publicRun('mesos-place-tasks').length
    const run = recordedMesos(
      read({ ...toScenarioDocument(scenario), actions: answer ? [{ at_step, framework: 'Hadoop', ...answer }] : [] }),
    )
    const sentence = narrateSentOfferAnswers(run.frame(run.length), 'Hadoop')
    return sentence && sentenceToText(sentence)
  }
  expect(narrate(undefined)).toBeUndefined()
  expect(narrate({ do: 'decline' })).toMatch(/^You declined the offer.* Your new offer has \d+ CPUs\.$/)
  expect(narrate({ do: 'accept', launches: [{ task: 'task 1', agent: 'S2' }] })).toMatch(/^You launched H1 on S2\./)
})

test('the user is not asked for an answer while no offer is open', () => {
  expect(findOffersAwaitingUser(publicRun('mesos-answer-yourself').frame(0))).toEqual([])
  expect(answersAtEnd(publicRun('mesos-two-frameworks'))).toEqual([])
})

describe('composing an answer, where S1 has <8 CPU, 8 GB>, S2 has <8, 16> and S3 has <16, 16>', () => {
  const run = mine([
    { cpus: 8, mem_gb: 2 },
    { cpus: 4, mem_gb: 12 },
    { cpus: 6, mem_gb: 14 },
    { cpus: 64, mem_gb: 1 },
  ])
  const [answer] = answersAtEnd(run)
  const label = (task) => task

  test('a task fits on the agents that have enough resources left after the earlier placements', () => {
    const agentsOf = (task, places) =>
      findAgentsWithRoomForTask(
        answer.waiting.find(([name]) => name === task)[1],
        getUnusedOfferedResources(answer, places),
      )
    expect(agentsOf('task 2', {})).toEqual(['S2', 'S3'])
    expect(agentsOf('task 2', { 'task 1': 'S2' })).toEqual(['S3'])
    expect(agentsOf('task 4', {})).toEqual([])
  })

  test('the effect of a placement on other tasks is described in advance', () => {
    const places = { 'task 2': 'S3' }
    expect(previewTaskPlacement(answer, places, 'task 1', 'S2')).toMatchObject({
      isPossible: true,
      left: { cpus: 0, mem_gb: 14 },
      spent: ['cpus'],
      stranded: ['task 3'],
      others: ['S1', 'S3'],
    })
    const text = sentenceToText(narrateTaskPlacement(answer, places, 'task 1', 'S2', label))
    expect(text).toMatchInlineSnapshot(
      `"If you place task 1 on S2, that agent has no CPU left, and task 3 no longer fits anywhere. You could use S1, S3 instead."`,
    )
    expect(previewTaskPlacement(answer, places, 'task 4', 'S3').isPossible).toBe(false)
  })

  test('a placement that affects no other task is described by the remaining resources', () => {
    expect(previewTaskPlacement(answer, {}, 'task 2', 'S2')).toMatchObject({
      left: { cpus: 4, mem_gb: 4 },
      spent: [],
      stranded: [],
    })
    expect(sentenceToText(narrateTaskPlacement(answer, {}, 'task 2', 'S2', label))).toMatchInlineSnapshot(
      `"If you place task 2 on S2, that agent has 4 CPUs, 4 GB left."`,
    )
  })

  test('automatic placement keeps the user’s placements', () => {
    const places = placeRemainingTasks(answer, { 'task 1': 'S3' }, run.frame(run.length).state('Mine'))
    expect(places).toMatchObject({ 'task 1': 'S3', 'task 2': 'S2' })
    expect(places['task 4']).toBeUndefined()
  })

  test('a task that does not fit says why', () => {
    expect(sentenceToText(narrateTaskPlacement(answer, { 'task 1': 'S1' }, 'task 2', 'S1', () => 'M2'))).toBe(
      'Task M2 needs 4 CPUs, 12 GB, but the offer has only 0 CPUs, 6 GB left on agent S1.',
    )
    expect(sentenceToText(narrateTaskPlacement(answer, {}, 'task 2', 'S9', label))).toContain(
      'the offer to Mine does not include S9',
    )
  })

  test('placed tasks are launched with one action', () => {
    expect(convertOfferAnswerToAction(answer, { 'task 1': 'S2' })).toEqual({
      do: 'accept',
      framework: 'Mine',
      launches: [{ task: 'task 1', agent: 'S2' }],
    })
  })
})

test('a framework is not said to have a task on a crashed agent', () => {
  const frameworks = [{ name: 'MPI', tasks: [{ cpus: 1, mem_gb: 1, duration_s: 10, prefers: ['S1'] }] }]
  const run = recordedMesos(mesosScenario({ frameworks }, [{ do: 'crash', node: 'S1', at_ms: 2000 }]))
  const crash = run.steps.findIndex(({ kind }) => kind === 'crash') + 1
  const lines = [crash - 1, crash].flatMap((step) => taskLinesOf(layOutMesosFrame(run, step).marks.frameworks[0]))
  expect(lines).toMatchInlineSnapshot(`
    [
      "M1 running on S1",
      "M1 lost on S1 (unreported)",
    ]
  `)
})

test('a crashed framework holds no offer and does not ask for an answer', () => {
  const run = recordedMesos(
    mesosScenario({ frameworks: [{ name: 'Mine', policy: 'manual', tasks: [{ cpus: 1, mem_gb: 1 }] }] }, [
      { do: 'crash', node: 'Mine', at_ms: 2000 },
    ]),
  )
  const { marks } = layOutMesosFrame(run, run.length)
  expect(run.frame(run.length).state('Mine').offers).toHaveLength(1)
  expect(marks.awaitedAnswer).toBeUndefined()
  expect(marks.frameworks).toMatchObject([{ status: 'down' }])
  expect(marks.offerCards).toEqual([])
  expect(taskLinesOf(marks.frameworks[0])).toMatchInlineSnapshot(`
    [
      "M1 needs 1 CPU, 1 GB",
    ]
  `)
})
