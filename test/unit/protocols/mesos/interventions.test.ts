import { describe, expect, test } from 'vitest'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { publicScenario, read, recorded } from '../../../support/scenarios.ts'
import { findStep, hasMilestone, run } from './support.ts'

const lecture = publicScenario('mesos-two-frameworks')
const withActions = (...actions) => read(toScenarioDocument({ ...lecture, actions: [...lecture.actions, ...actions] }))
const taskOf = (scenario, framework, task) =>
  run(scenario).tasks.find((candidate) => candidate.framework === framework && candidate.task === task)

describe('a user adds work to the lecture’s run', () => {
  const task = { count: 1, cpus: 2, mem_gb: 4, duration_s: 5 }

  test.each([0, 27, 50])('a task that is submitted after step %i finishes', (at_step) => {
    const scenario = withActions({ do: 'submit', framework: 'Hadoop', task, at_step })
    expect(taskOf(scenario, 'Hadoop', 'task 3').state).toBe('finished')
    expect(findStep(scenario, ({ index }) => index === at_step + 1).narration).toMatchSnapshot()
  })

  test.each([0, 27, 50])('the task of a framework that is added after step %i finishes', (at_step) => {
    const scenario = withActions({ do: 'addFramework', framework: { name: 'Spark', tasks: [task] }, at_step })
    expect(taskOf(scenario, 'Spark', 'task 1').state).toBe('finished')
    expect(findStep(scenario, ({ index }) => index === at_step + 1).narration).toMatchSnapshot()
  })
})

describe('MPI’s task finishes after one fault', () => {
  const dropFirst = (kind) => {
    const { id, sentStep } = recorded(narratedMesosProtocol, lecture).messages.find(
      ({ message }) => message.kind === kind,
    )
    return { do: 'drop', message: id, at_step: sentStep }
  }

  test.each([
    ['Hadoop crashes before it answers', () => [{ do: 'crash', node: 'Hadoop', at_step: 15 }]],
    ['the offer is lost', () => [dropFirst('offer')]],
    ['the answer is lost', () => [dropFirst('accept')]],
    [
      'the master crashes and recovers',
      () => [
        { do: 'crash', node: 'master', at_step: 16 },
        { do: 'recover', node: 'master', at_step: 17 },
      ],
    ],
  ])('%s', (_, actions) => {
    expect(taskOf(withActions(...actions()), 'MPI', 'task 1').state).toBe('finished')
  })
})

test('a quota of half the cluster for MPI halves the offer to Hadoop', () => {
  const [hadoop, mpi] = lecture.config.frameworks
  const config = {
    ...lecture.config,
    frameworks: [hadoop, { ...mpi, role: 'MPI' }],
    quota: [{ role: 'MPI', cpus: 16, mem_gb: 20 }],
  }
  const offered = (scenario) => findStep(scenario, hasMilestone('offer(Hadoop)')).master.frameworks.Hadoop.offered
  expect(offered(lecture)).toEqual({ cpus: 32, mem_gb: 40 })
  expect(offered(read(toScenarioDocument({ ...lecture, config })))).toEqual({ cpus: 16, mem_gb: 20 })
})

test('an offer that the user declines is narrated as the user’s decision', () => {
  const manual = publicScenario('mesos-answer-yourself')
  const scenario = {
    ...manual,
    actions: [
      { do: 'advance', seconds: 2 },
      { do: 'decline', framework: 'Hadoop' },
    ],
  }
  const { step, narration } = findStep(scenario, hasMilestone('decline(Hadoop)'))
  expect(step.after.offers).toEqual([])
  expect(narration).toMatchInlineSnapshot(
    `"Framework Hadoop declines the offer at your request. It sends decline to the master."`,
  )
})
