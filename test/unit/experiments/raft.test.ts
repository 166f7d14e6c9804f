/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { ExperimentCanceledError, type ParameterValues } from '../../../src/experiments/experiment.ts'
import { pointsNamed, runExperiment } from '../../support/experiments.ts'

const elect = async (values: ParameterValues) =>
  (await runExperiment('raft/election', { trials: 300, ...values })).summary
const serve = async (values: ParameterValues) =>
  (await runExperiment('raft/availability', { requests: 300, ...values })).summary
const relativeError = (figure: number | undefined, from: number) => Math.abs((figure as number) / from - 1)

describe('raft/election (Ongaro and Ousterhout 2014, figure 16)', () => {
  const BROADCASTS = [
    [15, 10],
    [25, 20],
  ]

  test.each(BROADCASTS)(
    '150-150 ms, broadcast %i ms: no leader is elected in 10 s, and a note says so',
    async (_, disk_ms) => {
      const result = await runExperiment('raft/election', { spread_ms: 0, disk_ms, trials: 5 })
      expect(result.summary.unelected).toBe(1)
      expect(result.note).toContain('5')
      expect(result.note).toMatchSnapshot()
      expect(pointsNamed(result, 'elected').at(-1)).toEqual([10_000, 0])
    },
  )

  test.each(BROADCASTS)('150-155 ms, broadcast %i ms: a median near 287 ms', async (broadcast_ms, disk_ms) => {
    const summary = await elect({ disk_ms })
    expect(summary).toMatchObject({ broadcast_ms, unelected: 0 })
    expect(relativeError(summary.median_ms, 287)).toBeLessThan(0.1)
  })

  test('150-200 ms: the longest of 1,000 trials is within one timeout of 513 ms', {
    tags: ['slow'],
  }, async () => {
    expect(relativeError((await elect({ spread_ms: 50, trials: 1000 })).longest_ms, 513)).toBeLessThan(200 / 513)
  })

  test('12-24 ms: the mean is within a third of 35 ms, and timeouts below the broadcast time elect no leader', async () => {
    expect(relativeError((await elect({ timeout_ms: 12, spread_ms: 12 })).mean_ms, 35)).toBeLessThan(1 / 3)
    expect((await elect({ timeout_ms: 12, spread_ms: 12, disk_ms: 20, trials: 1 })).unelected).toBe(1)
  })

  test('for the same broadcast time, network delay causes split votes and disk time does not', async () => {
    expect((await elect({ delay_ms: 0.25, disk_ms: 14, trials: 50 })).median_ms).toBeLessThan(160)
    expect((await elect({ delay_ms: 7.25, disk_ms: 0, trials: 50 })).median_ms).toBeGreaterThan(700)
  })

  test('with equal logs, the first of four servers to time out wins, after a fifth of the spread on average', async () => {
    const [heartbeat, timeout, votes, crash] = [2.5, 150 + 1000 / 5, 15, 75 / 2]
    expect(
      relativeError((await elect({ logs: 'equal', spread_ms: 1000 })).mean_ms, heartbeat + timeout + votes - crash),
    ).toBeLessThan(0.08)
  })
})

describe('raft/availability', () => {
  for (const [servers, chance, tags] of [
    [1, 0.8, []],
    [3, 0.896, []],
    [5, 0.94208, ['slow']],
    [7, 0.966656, ['slow']],
  ])
    test(`${String(servers)} servers, long outages: availability equals the probability of a live majority, ${String(chance)}`, {
      tags,
    }, async () => {
      const { served, majority, formula } = await serve({ servers, repair_s: 3600 })
      expect(formula).toBeCloseTo(chance, 9)
      expect(relativeError(served, majority as number)).toBeLessThan(0.01)
      expect(Math.abs((served as number) - chance)).toBeLessThan(3 * Math.sqrt((chance * (1 - chance)) / 300))
    })

  test('short outages keep a majority equally often, but cause elections that make a client with a short timeout fail', {
    tags: ['slow'],
  }, async () => {
    const { served, majority, led } = await serve({ repair_s: 0.1, patience_ms: 100 })
    expect(majority).toBeCloseTo(0.942, 1)
    expect(led).toBeLessThan(0.8)
    expect(served).toBeLessThan(0.9)
  })

  test('without crashes, all requests are served', async () => {
    expect(await serve({ down: 0, requests: 30 })).toMatchObject({ served: 1, formula: 1 })
  })
})

test.each([
  ['raft/election', 'trials'],
  ['raft/availability', 'requests'],
])('%s can be canceled', async (name, size) => {
  await expect(runExperiment(name, { [size]: 100_000 }, { progress: () => {}, cancelled: () => true })).rejects.toThrow(
    ExperimentCanceledError,
  )
})
