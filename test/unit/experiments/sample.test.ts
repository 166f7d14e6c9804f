import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { EmpiricalDistribution } from '../../../src/experiments/EmpiricalDistribution.ts'
import { integrateToInfinity } from '../../../src/experiments/integrate.ts'
import { percentileOfSorted, wilsonConfidenceInterval95 } from '../../../src/experiments/statistics.ts'

const ignoreProgress = async () => {}

test("a sample's percentiles and cumulative shares match those of the sorted values", { tags: ['slow'] }, async () => {
  const value = fc.oneof(
    fc.constant(0),
    fc.double({ min: 0, max: 1e300, noNaN: true }),
    fc.integer({ min: 0, max: 5 }),
    // These values are so close together that they share a few buckets.
    fc.double({ min: 0.999, max: 1.001, noNaN: true }),
  )
  const share = fc.double({ min: 0.001, max: 1, noNaN: true })
  await fc.assert(
    fc.property(fc.array(value, { minLength: 1 }), share, async (values, part) => {
      // Convert −0 to 0, because `toBe` distinguishes them.
      const sorted = values.map((value) => value + 0).sort((a, b) => a - b)
      const sample = await EmpiricalDistribution.of(Float64Array.from(values), ignoreProgress)
      expect(sample.percentile(part) + 0).toBe(percentileOfSorted(sorted, part))
      const at = percentileOfSorted(sorted, part)
      expect(sample.fractionAtMost(at)).toBe(sorted.filter((item) => item <= at).length / sorted.length)
    }),
  )
})

test('a large sample is processed in slices, yields between them, and gives correct results', async () => {
  const size = 200_000
  const shares: number[] = []
  const values = Float64Array.from({ length: size }, (_, i) => (i * 7919) % size)
  const sample = await EmpiricalDistribution.of(values, async (share) => void shares.push(share))
  expect([0.001, 0.25, 0.5, 0.999, 1].map((share) => sample.percentile(share))).toEqual([
    199, 49_999, 99_999, 199_799, 199_999,
  ])
  expect([-1, 0, 99_999.5, 1e6].map((x) => sample.fractionAtMost(x))).toEqual([0, 1 / size, 0.5, 1])
  expect(shares).toEqual(shares.toSorted((a, b) => a - b))
  expect(shares.length).toBe(4)
  expect(shares[3]).toBe(1)
})

test('integrals over 0..∞ are accurate for widely different scales and for a factorial', () => {
  const scales = { shortest: 1e-3, longest: 1e3 }
  expect(integrateToInfinity((x) => 500 * Math.exp(-1000 * x) + 0.0005 * Math.exp(-x / 1000), scales)).toBeCloseTo(
    1,
    10,
  )
  expect(integrateToInfinity((x) => x ** 5 * Math.exp(-x), { shortest: 1, longest: 1 })).toBeCloseTo(120, 8)
})

test('the 95% confidence interval matches known values, including no successes and all successes', () => {
  const [low, high] = wilsonConfidenceInterval95(5, 10)
  expect(low).toBeCloseTo(0.2366, 4)
  expect(high).toBeCloseTo(0.7634, 4)
  expect(wilsonConfidenceInterval95(0, 100)[0]).toBe(0)
  expect(wilsonConfidenceInterval95(0, 100)[1]).toBeCloseTo(0.037, 3)
  expect(wilsonConfidenceInterval95(100, 100)[1]).toBe(1)
})
