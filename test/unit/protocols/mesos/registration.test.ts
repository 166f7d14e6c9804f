import { describe, expect, it } from 'vitest'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { findFrameworkFavoredByJoinOrder } from '../../../../src/narration/mesos/story/scheduling.ts'
import { listMesosTaskHistories } from '../../../../src/narration/mesos/story/tasks.ts'
import { createFinishedRun } from '../../../../src/narration/story/finishedRun.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'
import { mesosScenario, run } from './support.ts'

const frameworks = ['A', 'B'].map((name) => ({ name, tasks: [{ cpus: 1, mem_gb: 1, count: 20 }] }))
const twoEqualFrameworks = (config = {}, actions = [], more = {}) =>
  mesosScenario({ agents: { count: 10, cpus: 1, mem_gb: 1 }, frameworks, ...config }, actions, more)
const TOGETHER = { registration: 'together' }

const runningTasks = ({ tasks }) =>
  ['A', 'B'].map((name) => tasks.filter(({ framework, state }) => framework === name && state === 'running').length)

describe('config.registration', () => {
  it('gives the first framework everything by default, and half with "together"', () => {
    expect(runningTasks(run(twoEqualFrameworks()))).toEqual([10, 0])
    expect(runningTasks(run(twoEqualFrameworks(TOGETHER)))).toEqual([5, 5])
  })

  it('waits for a framework whose registrations are lost', () => {
    const partition = { do: 'partition', groups: [['B']], at_ms: 0 }
    const result = run(twoEqualFrameworks(TOGETHER, [partition, { do: 'heal', at_ms: 3500 }]))
    expect(result.offers[0].time_us).toBeGreaterThan(3_500_000)
    expect(runningTasks(result)).toEqual([5, 5])
  })

  it('stops waiting for a crashed framework after 10 s', () => {
    const result = run(twoEqualFrameworks(TOGETHER, [{ do: 'crash', node: 'B', at_step: 0 }]))
    expect(result.offers[0].time_us).toBe(10_000_000)
    expect(runningTasks(result)).toEqual([10, 0])
  })

  it('makes a standby wait too when it takes over before the first offer', () => {
    const failover = (config) => run(twoEqualFrameworks({ masters: 3, ...config }, [{ do: 'failMaster', at_ms: 0 }]))
    expect(runningTasks(failover({}))).toEqual([10, 0])
    expect(runningTasks(failover(TOGETHER))).toEqual([5, 5])
  })

  it.each(['static', 'global', 'sharedState'])('fills the cluster with the %s scheduler', (scheduler) => {
    const [a, b] = runningTasks(run(twoEqualFrameworks({ ...TOGETHER, scheduler })))
    expect(a + b).toBe(10)
  })

  it('lets every task run in the model checker, even if a message is lost', { tags: ['slow'] }, () => {
    const oneTaskEach = ['A', 'B'].map((name) => ({ name, refuse_s: 0, tasks: [{ cpus: 1, mem_gb: 1 }] }))
    const scenario = mesosScenario({ agents: { count: 1, cpus: 2, mem_gb: 2 }, frameworks: oneTaskEach, ...TOGETHER })
    for (const [property, losses] of [
      ['EveryTaskRuns', 0],
      ['OneOfferAtATime', 1],
    ] as const) {
      const start = new ScenarioRun(narratedMesosProtocol, scenario)
      const bounds = { rounds: 2, losses, crashes: 0, depth: 1000 }
      const { outcome, states } = runModelCheck({
        protocol: narratedMesosProtocol,
        scenario,
        run: start,
        property,
        bounds,
      })
      expect([property, outcome, states > 5]).toEqual([property, 'holds', true])
    }
  })
})

describe('findFrameworkFavoredByJoinOrder', () => {
  function findFavored(scenario) {
    const finished = createFinishedRun(narratedMesosProtocol, scenario, recorded(narratedMesosProtocol, scenario))
    return findFrameworkFavoredByJoinOrder(finished, listMesosTaskHistories(finished))
  }

  it('names the framework that got everything because it registered first', () => {
    expect(findFavored(twoEqualFrameworks())).toBe('A')
    expect(findFavored(twoEqualFrameworks({ frameworks: frameworks.toReversed() }))).toBe('B')
  })

  it('names no framework if the cluster is shared, or if registering together would not help', () => {
    const scenarios = [
      twoEqualFrameworks(TOGETHER),
      publicScenario('mesos-drf-contended'),
      twoEqualFrameworks({ allocator: 'priority' }),
      twoEqualFrameworks({ agents: { count: 1, cpus: 10, mem_gb: 10 } }),
    ]
    for (const scenario of scenarios) expect(findFavored(scenario)).toBeUndefined()
  })
})
