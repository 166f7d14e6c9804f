import { expect, test } from 'vitest'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { convertOfferAnswerToAction } from '../../../../src/labs/mesos/answer/draft.ts'
import {
  createAddAgentAction,
  createAddFrameworkAction,
  createAddOwnFrameworkAction,
  createAddTaskAction,
} from '../../../../src/labs/mesos/model/additions.ts'
import { findOffersAwaitingUser, findOffersOpenToUser } from '../../../../src/labs/mesos/model/openOffers.ts'
import { findAgentSizeSetting, listTaskSizeSettings } from '../../../../src/labs/mesos/parameters/sizeSettings.ts'
import { checkMesosPreconditions } from '../../../../src/protocols/mesos/preconditions.ts'
import { buildOwnSystem } from '../../../support/ownSystem.ts'
import { publicScenario, read } from '../../../support/scenarios.ts'
import { layOutMesosFrame, publicRun, recordedMesos } from './support.ts'

function buildCluster(...gestures) {
  const { scenario } = buildOwnSystem('mesos-build', gestures)
  const run = recordedMesos(scenario)
  return { scenario, run, end: run.frame(run.length) }
}

const addFramework = (world) => createAddFrameworkAction(world, true)
const addTaskTo = (framework: string) => (world) => createAddTaskAction(world, framework, true)
const placeOn = (task: string, agent: string) => (world) =>
  convertOfferAnswerToAction(findOffersAwaitingUser(world)[0], { [task]: agent })

function rerun(scenario) {
  const run = recordedMesos(read(toScenarioDocument(scenario)))
  return run.frame(run.length)
}

test('three additions give two agents, two frameworks and a task that is still drawn at the end', () => {
  const { run } = buildCluster(createAddAgentAction, addFramework, addTaskTo('MPI'))
  const { agents, frameworks } = layOutMesosFrame(run, run.length).marks
  expect(agents.map(({ name }) => name)).toEqual(['S1', 'S2'])
  expect(frameworks.map(({ name }) => name)).toEqual(['Hadoop', 'MPI'])
  expect(agents.flatMap(({ cells }) => cells.filter(({ use }) => use === 'task'))).toMatchObject([{ label: 'M1' }])
})

test('the user’s own framework holds an offer only while it has a waiting task', () => {
  const placed = [createAddAgentAction, createAddOwnFrameworkAction, placeOn('task 1', 'S2')]
  const { end } = buildCluster(...placed, addTaskTo('Hadoop'))
  expect(end.state('MPI').tasks['task 1']).toMatchObject({ state: 'running', agent: 'S2' })
  expect(end.state('Hadoop').tasks['task 1'].state).toBe('running')
  expect(findOffersAwaitingUser(end)).toEqual([])
  const again = buildCluster(...placed, addTaskTo('Hadoop'), addTaskTo('MPI'), placeOn('task 2', 'S1'))
  expect(again.end.state('MPI').tasks['task 2']).toMatchObject({ state: 'running', agent: 'S1' })
})

test('an answer to an offer in flight replaces the choice of an automatic framework', () => {
  const scenario = publicScenario('mesos-two-frameworks')
  const run = publicRun('mesos-two-frameworks')
  const at_step = run.steps.find(({ index }) => findOffersOpenToUser(run.frame(index)).length > 0).index
  const frame = run.frame(at_step)
  const [answer] = findOffersOpenToUser(frame)
  expect(answer).toMatchObject({ framework: 'Hadoop', isInFlight: true, isAwaited: false })
  const action = convertOfferAnswerToAction(answer, { 'task 1': 'S3' })
  expect(checkMesosPreconditions(action, frame)).toEqual([])
  expect(checkMesosPreconditions(action, run.frame(0))).toHaveLength(1)
  const { tasks } = rerun({ ...scenario, actions: [...scenario.actions, { ...action, at_step }] }).state('Hadoop')
  expect(run.frame(run.length).state('Hadoop').tasks['task 1'].agent).toBe('S1')
  expect(tasks['task 1']).toMatchObject({ agent: 'S3', state: 'finished' })
  expect(tasks['task 2'].state).toBe('finished')
})

test.each([
  ['does not fit the offer', [{ task: 'task 1', agent: 'S3', cpus: 999 }], []],
  ['precedes a restart of the framework', [{ task: 'task 1', agent: 'S3' }], ['crash', 'recover']],
])('the framework’s policy replaces a prepared answer that %s', (_, launches, faults) => {
  const scenario = publicScenario('mesos-two-frameworks')
  const run = publicRun('mesos-two-frameworks')
  const at_step = run.steps.find(({ index }) => findOffersOpenToUser(run.frame(index)).length > 0).index
  const added = [
    { do: 'accept', framework: 'Hadoop', launches, on_arrival: true, at_step },
    ...faults.map((verb, i) => ({ do: verb, node: 'Hadoop', at_step: at_step + 1 + i })),
  ]
  const hadoop = rerun({ ...scenario, actions: [...scenario.actions, ...added] }).state('Hadoop')
  expect(hadoop.nextAnswer).toBeNull()
  expect(hadoop.offerAnsweredByUser).toBeUndefined()
  expect(hadoop.tasks['task 1'].state).toBe('finished')
})

test.each(['S1', 'S2'])('resizing agent %s changes only that agent', (name) => {
  const { scenario } = buildCluster(createAddAgentAction)
  const end = rerun(findAgentSizeSetting(scenario, name).withAmount(scenario, 'cpus', 3))
  expect(['S1', 'S2'].map((agent) => end.state(agent).total.cpus)).toEqual(name === 'S1' ? [3, 8] : [8, 3])
})

test('resizing a task changes the action that added it', () => {
  const { scenario, run } = buildCluster(createAddOwnFrameworkAction, addTaskTo('MPI'), addTaskTo('MPI'))
  const sizes = listTaskSizeSettings(scenario, run, 'MPI').map((setting) => {
    const { tasks } = rerun(setting.withAmount(scenario, 'mem_gb', 5)).state('MPI')
    return [setting.names, Object.values(tasks).map(({ mem_gb }) => mem_gb)]
  })
  expect(sizes).toEqual([
    [['task 1'], [5, 2, 2]],
    [['task 2'], [2, 5, 2]],
    [['task 3'], [2, 2, 5]],
  ])
})

test('the row of offers in the time chart is the master', () => {
  const run = publicRun('mesos-two-frameworks')
  const { chart } = layOutMesosFrame(run, run.length, undefined, { times: true, tasks: false }).marks
  expect(chart.rows[0]).toMatchObject({ node: 'master', titles: ['Master'] })
})
