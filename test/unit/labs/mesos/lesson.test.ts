import { describe, expect, test } from 'vitest'
import { evaluateTaskInRun, withTaskSettings } from '../../../../src/engine/lecture/task.ts'
import { placeRemainingTasks } from '../../../../src/labs/mesos/answer/draft.ts'
import {
  checkPlacementConditions,
  formatPlacementFeedback,
  isPlacementGoalMet,
} from '../../../../src/labs/mesos/answer/goal.ts'
import { findOffersAwaitingUser } from '../../../../src/labs/mesos/model/openOffers.ts'
import { locateKeySteps } from '../../../../src/narration/story/keyStepClaims.ts'
import { mesosProtocol } from '../../../../src/protocols/mesos/protocol.ts'
import { getMesosOperationsAbout } from '../../../../src/protocols/mesos/result.ts'
import { publicLecture } from '../../../support/lectures.ts'
import { publicScenario, read, recorded } from '../../../support/scenarios.ts'
import { run } from '../../protocols/mesos/support.ts'
import { layOutMesosFrame, publicRun, recordedMesos } from './support.ts'

/** The stage at 1280x720, the smallest screen on which it must show the whole lesson. */
const LAPTOP = { width: 848, height: 384 }

const keyStepsOf = (name: string, recording) =>
  locateKeySteps(recording, publicScenario(name).beats, true).map(({ step }) => step)

describe('contended DRF (Ghodsi et al., NSDI 2011, section 4.1)', () => {
  const name = 'mesos-drf-contended'
  const scenario = publicScenario(name)

  test.each([
    ['drf', ['A', 'A', 'A', 'B', 'B'], [12 / 18, 6 / 9]],
    ['priority', ['A', 'A', 'A', 'A', 'B'], [16 / 18, 3 / 9]],
  ])('%s ends with tasks of %j running and the rest waiting', (allocator, running, dominant) => {
    const { tasks, shares } = run({ ...scenario, config: { ...scenario.config, allocator } })
    const frameworksOf = (wanted) => tasks.filter(({ state }) => state === wanted).map((task) => task.framework)
    expect(frameworksOf('running')).toEqual(running)
    expect(new Set(frameworksOf('waiting'))).toEqual(new Set(['A', 'B']))
    expect([shares.A.dominant, shares.B.dominant]).toEqual(dominant)
  })

  test('the strict priority scenario differs only in its allocation module', () => {
    expect(publicScenario('mesos-drf-priority').config).toEqual({ ...scenario.config, allocator: 'priority' })
  })

  test('the stage shows equal dominant shares from the sixth key step to the end', () => {
    const recording = publicRun(name)
    const tables = [...keyStepsOf(name, recording), recording.length].map(
      (step) => layOutMesosFrame(recording, step, LAPTOP).marks.diagram,
    )
    expect(tables.map(({ isEqual }) => isEqual)).toEqual([false, false, false, false, false, true, true, true])
    expect(tables.at(-1).brackets.map(({ framework }) => framework)).toMatchObject([
      { name: 'B', kind: 'cpus', held: 6 },
      { name: 'A', kind: 'mem_gb', held: 12 },
    ])
  })
})

test('an executor is drawn from the step in which its agent starts it until the agent crashes', {
  tags: ['slow'],
}, () => {
  const name = 'mesos-jobs-and-tasks'
  const step = keyStepsOf(name, publicRun(name))[4]
  const recording = recordedMesos({
    ...publicScenario(name),
    actions: [{ do: 'crash', node: 'S3', at_step: step }],
  })
  const executorsAt = (cursor: number) =>
    layOutMesosFrame(recording, cursor).marks.agents[2].executors.map(({ identity, state }) => [identity.name, state])
  expect(executorsAt(step - 1)).toEqual([
    ['Hadoop', 'running'],
    ['MPI', 'planned'],
  ])
  expect(executorsAt(step)).toEqual([
    ['Hadoop', 'running'],
    ['MPI', 'new'],
  ])
  expect(executorsAt(step + 1)).toEqual([])
})

test('300 tasks sent to 200 agents are counted instead of drawn', { tags: ['slow'] }, () => {
  const recording = publicRun('mesos-200-agents')
  const marks = keyStepsOf('mesos-200-agents', recording).map((step) => layOutMesosFrame(recording, step).marks)
  expect(marks[2].agentSummary[0]).toMatch(/ 300 \D+$/)
  expect(Math.max(...marks.map(({ messages }) => messages.length))).toBeLessThan(5)
})

describe('the goal of answering an offer', () => {
  const scenario = publicScenario('mesos-place-tasks')
  const recording = recordedMesos(scenario)
  const world = recording.frame(recording.length)
  const check = (places) => checkPlacementConditions(world, 'Hadoop', places)
  const statuses = (parts) => parts.map(({ status }) => status)
  const solution = { 'task 1': 'S2', 'task 2': 'S1', 'task 3': 'S2' }

  test('is open before a task is placed, and met by the solution', () => {
    expect(statuses(check({}))).toEqual(['pending', 'pending', 'pending'])
    expect(formatPlacementFeedback(check({}))).toBeUndefined()
    expect(isPlacementGoalMet(check(solution))).toBe(true)
  })

  test('is missed by a task that runs away from its input', () => {
    const parts = check({ 'task 2': 'S2' })
    expect(statuses(parts)).toEqual(['pending', 'violated', 'pending'])
    expect(formatPlacementFeedback(parts)).toMatchInlineSnapshot(`"Agent S2 does not store H2’s input."`)
  })

  test('is missed by automatic placement, which leaves no resources for MPI', () => {
    const parts = check(placeRemainingTasks(findOffersAwaitingUser(world)[0], {}, world.state('Hadoop')))
    expect(statuses(parts)).toEqual(['holds', 'holds', 'violated'])
    expect(formatPlacementFeedback(parts)).toMatchInlineSnapshot(`"MPI’s task fits on no agent and must wait."`)
  })

  test.each([
    [solution, true],
    [{ ...solution, 'task 3': 'S3' }, false],
  ])('agrees with the run after the answer %j', (places, isMet) => {
    const launches = Object.entries(places).map(([task, agent]) => ({ task, agent }))
    const answered = { ...scenario, actions: [{ do: 'accept', framework: 'Hadoop', launches, at_step: 16 }] }
    expect(isPlacementGoalMet(checkPlacementConditions(recordedMesos(answered).frame(17), 'Hadoop', {}))).toBe(isMet)
    expect(run(answered).tasks.at(-1)).toMatchObject({
      framework: 'MPI',
      state: isMet ? 'running' : 'waiting',
    })
  })
})

test('in the chapter, only a short wait for locality ends the job early, and only such a wait meets the goals', {
  tags: ['slow'],
}, async () => {
  const stops = (await publicLecture('chapter-mesos')).sections.flatMap((section) => section.stops)
  const { scenario, beats } = stops.find(({ title }) => title === 'An offer of the wrong agent')
  const { goals, settings } = beats.at(-1).task
  const ends_s = settings[0].values.map((wait_s) => {
    const attempt = read({ ...scenario, config: withTaskSettings(scenario.config, { [settings[0].name]: wait_s }) })
    const recording = recorded(mesosProtocol, attempt)
    const tasks = getMesosOperationsAbout(recording.frame(recording.length), 'task')
    const end_s = Math.max(
      ...tasks
        .filter(({ description }) => description.framework === 'Hadoop')
        .map(({ returned_us }) => returned_us / 1e6),
    )
    const isSolved = evaluateTaskInRun(goals, mesosProtocol, attempt, 10_000).every(({ met }) => met)
    expect(isSolved, `a wait of ${wait_s} s`).toBe(end_s < 13.1)
    return Math.round(end_s)
  })
  expect([ends_s[0], ends_s[6], ends_s.at(-1)]).toEqual([21, 13, 21])
})
