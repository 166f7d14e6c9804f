import { describe, expect, test } from 'vitest'
import { optimizeTaskOrder, simulateTaskOrder } from '../../../../src/protocols/mesos/schedulers/globalPlan.ts'
import { mesosScenario, run } from './support.ts'

/** Messages take no time here, so all waiting is caused by the schedulers. */
const runWithoutLatency = (config: object, actions: Parameters<typeof mesosScenario>[1] = []) =>
  run(mesosScenario({ ...config }, actions, { network: { latency_ms: 0 } }))

const agents = (count: number) => ({ agents: { count, cpus: 1, mem_gb: 1 } })
const tasks = (count: number, duration_s: number) => ({ cpus: 1, mem_gb: 1, count, duration_s })
const submit = (at_s: number, framework: string, task: object) => ({
  at_ms: at_s * 1000,
  do: 'submit',
  framework,
  task,
})

/** Returns the start times of a run's tasks, as [framework, task, seconds]. */
const starts = (result: ReturnType<typeof run>) =>
  result.tasks.map(({ framework, task, started_us }) => [framework, task, (started_us as number) / 1e6])

describe('static partitioning', () => {
  test('a framework never runs on another framework’s agents, even when they are idle', () => {
    const frameworks = [{ name: 'Hadoop', tasks: [tasks(4, 5)] }, { name: 'MPI' }]
    const result = runWithoutLatency({ ...agents(4), frameworks, scheduler: 'static' })
    expect(starts(result).map(([, , at]) => at)).toEqual([0, 0, 5, 5])
    expect(result.tasks.map(({ agent }) => agent)).toEqual(['S1', 'S2', 'S1', 'S2'])
  })
})

describe('global scheduler', () => {
  // From `testStats` in google/cluster-scheduler-simulator: jobs arrive at 1, 2, 3 and 4 s, and scheduling them takes
  // 2, 3, 4 and 5 s.
  test('schedules one job at a time, so the jobs wait 0, 1, 3 and 6 s for the scheduler', () => {
    const jobs = [1, 2, 3, 4].map((n) => submit(n, 'Hadoop', { ...tasks(n, 1), job: `job ${n}` }))
    const config = { frameworks: [{ name: 'Hadoop' }], scheduler: 'global', decision_s: 1, per_task_s: 1 }
    const result = runWithoutLatency({ ...agents(10), ...config }, jobs)
    const start = (job: number) => (result.tasks.find((task) => task.job === `job ${job}`)?.started_us as number) / 1e6
    const waits = [1, 2, 3, 4].map((job) => start(job) - job - (job + 1))
    expect(waits).toEqual([0, 1, 3, 6])
  })

  test('knows a long task in advance and picks the order with the shortest makespan', () => {
    const foreseen = (key: string, duration_us: number) => ({
      key,
      duration_us,
      arrives_us: 0,
      cpus: 1,
      mem_gb: 1,
    })
    const short = ['a', 'b', 'c', 'd'].map((key) => foreseen(key, 1))
    const all = [...short, foreseen('long', 4)]
    const two = [
      { cpus: 1, mem_gb: 1 },
      { cpus: 1, mem_gb: 1 },
    ]
    expect(simulateTaskOrder(all, two).makespan_us).toBe(6)
    expect(optimizeTaskOrder(all, two)[0]).toBe('long')
  })
})

describe('shared state', () => {
  const frameworks = [
    { name: 'Hadoop', tasks: [tasks(1, 5)], decision_s: 1 },
    { name: 'MPI', tasks: [tasks(1, 5)], decision_s: 2 },
  ]

  test('both frameworks see the same agent, so the second commit conflicts and is retried when the agent is free', () => {
    const result = runWithoutLatency({ ...agents(1), frameworks, scheduler: 'sharedState' })
    expect(result.offers.slice(0, 2).map(({ framework, outcome }) => [framework, outcome])).toEqual([
      ['Hadoop', 'accepted'],
      ['MPI', 'conflict'],
    ])
    // Hadoop commits at 1 s and runs until 6 s. MPI then sees the free agent and takes 2 s to decide.
    expect(starts(result)).toEqual([
      ['Hadoop', 'task 1', 1],
      ['MPI', 'task 1', 8],
    ])
  })

  test('offers cause no conflict, because MPI is offered nothing while Hadoop decides', () => {
    const result = runWithoutLatency({ ...agents(1), frameworks })
    expect(result.offers.map(({ outcome }) => outcome)).toEqual(['accepted', 'accepted'])
  })
})
