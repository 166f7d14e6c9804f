import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { computeExactFreshnessAndLatency } from '../../../../src/experiments/quorum/exactWars.ts'
import {
  exponentialRoundTripDistribution,
  probabilityOfAtLeastKSuccesses,
} from '../../../../src/experiments/quorum/probability.ts'
import { binomialCoefficient, probabilityOfDisjointQuorums } from '../../../../src/protocols/quorum/combinatorics.ts'

const rate = fc.double({ min: -3, max: 3, noNaN: true }).map((power) => 10 ** power)
const rates = fc.record({ W: rate, A: rate, R: rate, S: rate })
const sizes = fc
  .integer({ min: 1, max: 50 })
  .chain((n) => fc.record({ n: fc.constant(n), w: fc.integer({ min: 1, max: n }), r: fc.integer({ min: 1, max: n }) }))

test('a get is stale at most as often as the quorums fail to overlap, and less often as time passes', {
  tags: ['slow'],
}, async () => {
  await fc.assert(
    fc.property(sizes, rates, (quorum, legs) => {
      const { fresh, read, write } = computeExactFreshnessAndLatency(quorum, legs)
      const miss = probabilityOfDisjointQuorums(quorum.n, quorum.w, quorum.r)
      expect(1 - fresh(0)).toBeGreaterThanOrEqual(0)
      expect(1 - fresh(0)).toBeLessThanOrEqual(miss + 1e-9)
      expect(fresh(1 / legs.W)).toBeGreaterThanOrEqual(fresh(0))
      expect(fresh(1000 / legs.W)).toBeCloseTo(1, 12)
      for (const share of [read, write]) {
        expect(share(0)).toBeCloseTo(0, 9)
        expect(share(1e6)).toBeCloseTo(1, 9)
      }
    }),
  )
})

test('with a very slow write leg, a get is stale whenever the quorums do not overlap', () => {
  const slow = { W: 1e-3, A: 1e3, R: 1e3, S: 1e3 }
  // Acknowledgments follow writes immediately, so a replica that has not acknowledged stays unwritten for a long time.
  expect(1 - computeExactFreshnessAndLatency({ n: 5, w: 2, r: 2 }, slow).fresh(0)).toBeCloseTo(
    probabilityOfDisjointQuorums(5, 2, 2),
    4,
  )
})

test('WARS with N = 2 and instant reads depends only on the write leg', () => {
  // With W = R = 1 and instant A, R and S legs, the get reaches the replica that was written first half of the time.
  expect(
    computeExactFreshnessAndLatency({ n: 2, w: 1, r: 1 }, { W: 1e-3, A: 1e3, R: 1e3, S: 1e3 }).fresh(0),
  ).toBeCloseTo(0.5, 4)
})

test('a round trip is symmetric in its two rates, and is numerically stable when they are nearly equal', async () => {
  await fc.assert(
    fc.property(rate, rate, fc.double({ min: 0, max: 100, noNaN: true }), (a, b, x) => {
      expect(exponentialRoundTripDistribution(a, b).longerThan(x)).toBeCloseTo(
        exponentialRoundTripDistribution(b, a).longerThan(x),
        9,
      )
      expect(exponentialRoundTripDistribution(a, a).longerThan(x)).toBeCloseTo((1 + a * x) * Math.exp(-a * x), 9)
      expect(exponentialRoundTripDistribution(a, a * (1 + 1e-12)).longerThan(x)).toBeCloseTo(
        exponentialRoundTripDistribution(a, a).longerThan(x),
        9,
      )
    }),
  )
})

test('the probability of at least k of n equals the binomial sum', async () => {
  await fc.assert(
    fc.property(sizes, fc.double({ min: 0, max: 1, noNaN: true }), ({ n, w: k }, p) => {
      let sum = 0
      for (let i = k; i <= n; i++) sum += binomialCoefficient(n, i) * p ** i * (1 - p) ** (n - i)
      expect(probabilityOfAtLeastKSuccesses(k, n, p)).toBeCloseTo(sum, 9)
      expect(probabilityOfAtLeastKSuccesses(0, n, p)).toBe(1)
    }),
  )
})
