/** @module-tag slow */
import { afterEach, describe, expect, test, vi } from 'vitest'
import { createIdenticalAgents, runOneAllocationRound } from '../../../src/experiments/mesos/allocatorScale.ts'
import { experimentErrors, pointsNamed, runExperiment } from '../../support/experiments.ts'

const SCHEDULERS = ['static', 'global', 'mesos', 'sharedState'] as const

/** Returns the summaries of the four architectures for one workload. */
async function compared(load: string) {
  const of = async (scheduler: string) =>
    (await runExperiment('mesos/utilization', { load, scheduler })).summary as Record<string, number>
  const [fixed, global, offers, shared] = await Promise.all(SCHEDULERS.map(of))
  return { fixed, global, offers, shared } as Record<string, Record<string, number>>
}

describe('mesos/utilization (CS162 slides 48 to 57)', () => {
  test('bursts: static partitioning has the lowest utilization, the global scheduler finishes first, and offers are in between', async () => {
    const { fixed, global, offers, shared } = await compared('bursts')
    expect(fixed.utilization).toBeLessThan(Math.min(offers.utilization, shared.utilization, global.utilization))
    expect(global.makespan_s).toBeLessThan(Math.min(offers.makespan_s, shared.makespan_s, fixed.makespan_s))
    expect(offers.utilization).toBeLessThan(global.utilization)
    expect(offers.makespan_s).toBeLessThan(fixed.makespan_s)
    expect([fixed, global, offers].map(({ conflicts }) => conflicts)).toEqual([0, 0, 0])
    expect(shared.conflicts).toBeGreaterThan(0)
  })

  test.each(['even', 'slow'])('%s: offers are worse than a static partition', async (load) => {
    const { fixed, offers } = await compared(load)
    expect(offers.utilization).toBeLessThan(fixed.utilization)
    expect(offers.meanWait_s).toBeGreaterThan(fixed.meanWait_s)
  })

  test('the area under the utilization curve is the same for all four architectures', async () => {
    const result = await runExperiment('mesos/utilization', { nodes: 16 })
    const work = SCHEDULERS.map((name) => {
      const points = pointsNamed(result, name)
      return points.reduce((sum, [x, y], i) => sum + y * ((points[i + 1]?.[0] ?? x) - x), 0)
    })
    for (const one of work) expect(one).toBeCloseTo(work[0] as number, 6)
  })
})

describe('mesos/allocator-scale', () => {
  afterEach(() => vi.restoreAllMocks())

  test('sorting 1,000 frameworks takes about ten comparisons per agent, and they get equal shares', () => {
    const { comparisons, shares } = runOneAllocationRound(createIdenticalAgents(4000), 1000)
    expect(shares).toEqual(Array(1000).fill(4))
    expect(comparisons / 4000).toBeLessThan(15)
  })

  test('M10 (CS162 slide 53): an allocation takes more comparisons with more agents', () => {
    const [few, many] = [100, 1000].map((count) => runOneAllocationRound(createIdenticalAgents(count), 20).comparisons)
    expect(many).toBeGreaterThan(5 * few)
  })

  test('the experiment times allocations of up to 50,000 agents', { tags: ['slow'] }, async () => {
    // Each reading of this clock is 1 s later, so every allocation is measured once and takes 1 s.
    let now_ms = 0
    vi.spyOn(performance, 'now').mockImplementation(() => (now_ms += 1000))
    const { summary, series } = await runExperiment('mesos/allocator-scale', { agents: 400, frameworks: 100 })
    expect(summary).toMatchObject({ round_ms: 1000, scan: 99, fewest: 4, most: 4 })
    expect(summary.comparisons).toBeLessThan(15)
    expect(series[0].points.at(-1)).toEqual([50_000, 1000])
  })
})

describe('mesos/delay-scheduling (CS162 slide 61; Hindman et al. 2011, section 6.3)', () => {
  const localTasks = async (scheduler: string, wait_s: number) =>
    (await runExperiment('mesos/delay-scheduling', { scheduler, wait_s, jobs: 100 })).summary.local as number

  test('local tasks: under 25% with static partitioning, over 90% with a delay of 1 s, and over 95% with 5 s', {
    tags: ['slow'],
  }, async () => {
    const [fixed, offers, waiting, patient] = [
      await localTasks('static', 0),
      await localTasks('mesos', 0),
      await localTasks('mesos', 1),
      await localTasks('mesos', 5),
    ] as const
    expect(fixed).toBeLessThan(0.25)
    expect(waiting).toBeGreaterThan(0.9)
    expect(patient).toBeGreaterThan(0.95)
    expect(offers).toBeGreaterThan(fixed)
    expect(offers).toBeLessThan(waiting)
  })

  test('on a small cluster, jobs that wait have more local tasks', async () => {
    const local = async (wait_s: number) =>
      (await runExperiment('mesos/delay-scheduling', { wait_s, nodes: 20, frameworks: 4, jobs: 8 })).summary.local
    expect(await local(5)).toBeGreaterThan(await local(0))
  })

  test('the total number of tasks is limited', async () => {
    const errors = await experimentErrors('mesos/delay-scheduling', { jobs: 1000, tasks: 11 })
    expect(errors).toEqual([expect.stringMatching(/^tasks:/)])
    expect(errors[0]).toMatchInlineSnapshot(
      `"tasks: expected at most 10 tasks per job with this number of jobs, got 11"`,
    )
    expect(await experimentErrors('mesos/delay-scheduling', { jobs: 1000, tasks: 10 })).toEqual([])
  })
})

describe('mesos/grain (CS162 slide 52)', () => {
  const runWithTaskLength = async (task_s: number) =>
    (await runExperiment('mesos/grain', { task_s, jobs: 2 })).summary as Record<string, number>

  test('with the same work in long tasks, small jobs wait longer and crashes lose more work', {
    tags: ['slow'],
  }, async () => {
    const [fine, coarse] = [await runWithTaskLength(10), await runWithTaskLength(200)]
    expect(coarse.meanWait_s).toBeGreaterThan(5 * fine.meanWait_s)
    expect(coarse.lost_s).toBeGreaterThan(5 * fine.lost_s)
    expect(coarse.meanLarge_s).toBeGreaterThan(fine.meanLarge_s)
  })

  test('without crashes, no work is lost, and fine-grained tasks use all agents until the end', async () => {
    const { summary } = await runExperiment('mesos/grain', { jobs: 1, crashes: 0, agents: 5 })
    expect(summary.lost_s).toBe(0)
    expect(summary.meanLarge_s).toBeGreaterThan(200)
  })
})
