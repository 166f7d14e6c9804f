import { describe, expect, test } from 'vitest'
import { lengthOf, shortestOrder } from '../../../../src/protocols/mesos/schedulers/plan.ts'
import { mesosScenario, run } from './support.ts'

/** Messages take no time here, so that waits are those of the schedulers alone. */
const decide = (config: object, actions: Parameters<typeof mesosScenario>[1] = []) =>
  run(mesosScenario({ ...config }, actions, { network: { latency_ms: 0 } }))

const agents = (count: number) => ({ agents: { count, cpus: 1, mem_gb: 1 } })
const tasks = (count: number, duration_s: number) => ({ cpus: 1, mem_gb: 1, count, duration_s })
const submit = (at_s: number, framework: string, task: object) => ({
  at_ms: at_s * 1000,
  do: 'submit',
  framework,
  task,
})

/** When the tasks of a run started, in seconds, as [framework, task, s]. */
const starts = (result: ReturnType<typeof run>) =>
  result.tasks.map(({ framework, task, started_us }) => [framework, task, (started_us as number) / 1e6])

describe('static partition', () => {
  test('a framework never runs on the agents of another, even when these stand idle', () => {
    const frameworks = [{ name: 'Hadoop', tasks: [tasks(4, 5)] }, { name: 'MPI' }]
    const result = decide({ ...agents(4), frameworks, scheduler: 'static' })
    expect(starts(result).map(([, , at]) => at)).toEqual([0, 0, 5, 5])
    expect(result.tasks.map(({ agent }) => agent)).toEqual(['S1', 'S2', 'S1', 'S2'])
  })
})

describe('global scheduler', () => {
  // google/cluster-scheduler-simulator, `testStats`: jobs come at 1, 2, 3 and 4 s and take 2, 3, 4 and 5 s of thinking.
  test('it thinks about one job after the other: they wait 0, 1, 3 and 6 s for it', () => {
    const jobs = [1, 2, 3, 4].map((n) => submit(n, 'Hadoop', { ...tasks(n, 1), job: `job ${n}` }))
    const config = { frameworks: [{ name: 'Hadoop' }], scheduler: 'global', decision_s: 1, per_task_s: 1 }
    const result = decide({ ...agents(10), ...config }, jobs)
    const start = (job: number) => (result.tasks.find((task) => task.job === `job ${job}`)?.started_us as number) / 1e6
    const waits = [1, 2, 3, 4].map((job) => start(job) - job - (job + 1))
    expect(waits).toEqual([0, 1, 3, 6])
  })

  test('it knows that a long task comes, and keeps to the order that ends first', () => {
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
    expect(lengthOf(all, two).makespan_us).toBe(6)
    expect(shortestOrder(all, two)[0]).toBe('long')
  })
})

describe('shared state', () => {
  const frameworks = [
    { name: 'Hadoop', tasks: [tasks(1, 5)], decision_s: 1 },
    { name: 'MPI', tasks: [tasks(1, 5)], decision_s: 2 },
  ]

  test('both see the same agent; the second to commit has a conflict and tries again when it is free', () => {
    const result = decide({ ...agents(1), frameworks, scheduler: 'sharedState' })
    expect(result.offers.slice(0, 2).map(({ framework, outcome }) => [framework, outcome])).toEqual([
      ['Hadoop', 'accepted'],
      ['MPI', 'conflict'],
    ])
    // Hadoop commits at 1 s and runs to 6 s; MPI is shown the agent then and thinks for 2 s.
    expect(starts(result)).toEqual([
      ['Hadoop', 'task 1', 1],
      ['MPI', 'task 1', 8],
    ])
  })

  test('with offers there is no conflict: MPI is offered nothing while Hadoop thinks', () => {
    const result = decide({ ...agents(1), frameworks })
    expect(result.offers.map(({ outcome }) => outcome)).toEqual(['accepted', 'accepted'])
  })
})
