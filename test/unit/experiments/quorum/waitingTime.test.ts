/** @module-tag slow */
import { describe, expect, test, vi } from 'vitest'
import { meanSlowestShardLatency } from '../../../../src/experiments/quorum/fanOut.ts'
import { meanTimeOfKthReply } from '../../../../src/experiments/quorum/orderStatistics.ts'
import { QUORUM_SERIES_NAMES } from '../../../../src/experiments/quorum/seriesNames.ts'
import { pointsNamed, runExperiment } from '../../../support/experiments.ts'
import { expectErrors, experimentErrors } from '../../protocols/quorum/validationErrors.ts'

// Disable the timeout, because a slow machine must run the same number of trials.
vi.setConfig({ testTimeout: 0 })

describe('quorum/order-statistics: the k-th of 3 round trips of two exponential legs', () => {
  test.each([
    [1, 0.963],
    [2, 1.824],
    [3, 3.213],
  ])('k = %i: the mean is %f leg times, exactly and in simulation', async (k, mean) => {
    const { summary } = await runExperiment('quorum/order-statistics', { k })
    expect(summary.mean).toBeCloseTo(mean, 3)
    expect(Math.abs((summary.simulated as number) - mean)).toBeLessThan(0.025)
  })

  test('one leg: the k-th of n takes 1/n + 1/(n − 1) + … + 1/(n − k + 1)', () => {
    for (const [k, n, mean] of [
      [1, 10, 0.1],
      [2, 4, 1 / 4 + 1 / 3],
      [3, 3, 11 / 6],
    ] as const) {
      expect(meanTimeOfKthReply(k, n, 1)).toBeCloseTo(mean, 9)
    }
  })

  test('the means of all ranks add up to n times the mean of a single reply', () => {
    const sum = [1, 2, 3, 4, 5].reduce((total, k) => total + meanTimeOfKthReply(k, 5, 3), 0)
    expect(sum).toBeCloseTo(15, 9)
  })

  test('k greater than n is rejected', async () => {
    expectErrors(await experimentErrors('quorum/order-statistics', { n: 2, k: 3 }), [['k', 2, 3]])
  })
})

describe('K4: a request waits for the slowest of k shards (quorum/fan-out)', () => {
  test('the mean of exponential shards is H(k) / rate', async () => {
    for (const [shards, harmonic] of [
      [1, 1],
      [2, 1.5],
      [10, 2.928968],
    ] as const) {
      const { summary } = await runExperiment('quorum/fan-out', { shards, hedge: 1, rate: 0.5 })
      expect(summary.theory_ms).toBeCloseTo(2 * harmonic, 5)
      expect(Math.abs((summary.plainMean_ms as number) - 2 * harmonic)).toBeLessThan(0.08)
      expect(summary.mean_ms).toBe(summary.plainMean_ms)
      expect([summary.extraLoad, summary.hedgeAfter_ms]).toEqual([0, 0])
    }
  })

  test('with 100 shards that are each slow 1% of the time, 63% of requests hit a slow shard (Dean and Barroso 2013)', async () => {
    const { summary } = await runExperiment('quorum/fan-out', { shards: 100 })
    expect(Math.abs((summary.plainSlow as number) - (1 - 0.99 ** 100))).toBeLessThan(0.025)
  })

  test.each([0.5, 0.9, 0.95])(
    'hedging at the %f quantile gives the expected extra load and mean latency',
    async (hedge) => {
      const { summary } = await runExperiment('quorum/fan-out', { shards: 20, hedge })
      expect(Math.abs((summary.extraLoad as number) - (1 - hedge))).toBeLessThan(0.005)
      expect(Math.abs((summary.mean_ms as number) - meanSlowestShardLatency(20, 0.1, hedge))).toBeLessThan(0.4)
      expect(summary.p99_ms).toBeLessThan(0.8 * (summary.plain99_ms as number))
    },
  )

  test('the latency of the slowest of k exponential shards matches the exact curve at every point', async () => {
    const result = await runExperiment('quorum/fan-out', { shards: 8, fit: 'exponential' })
    const exact = pointsNamed(result, QUORUM_SERIES_NAMES.exactSlowestShard)
    pointsNamed(result, QUORUM_SERIES_NAMES.slowestShard).forEach(([, share], i) => {
      expect(Math.abs(share - (exact[i]?.[1] as number))).toBeLessThan(4 * Math.sqrt(0.25 / 20_000))
    })
  })

  test('with Yammer’s heavy-tailed reads, hedging halves the 99th percentile for 5% more load', async () => {
    const { summary } = await runExperiment('quorum/fan-out', { fit: 'YMMR', shards: 20 })
    expect(summary.p99_ms).toBeLessThan(0.5 * (summary.plain99_ms as number))
    expect(summary.extraLoad).toBeLessThan(0.06)
    expect(summary).not.toHaveProperty('theory_ms')
  })

  test('too many shards and trials together are rejected', async () => {
    expectErrors(await experimentErrors('quorum/fan-out', { shards: 1000, trials: 1_000_000 }), [
      ['trials', 100000, 1000, 1000000],
    ])
  })
})
