/** @module-tag slow */
import { describe, expect, test, vi } from 'vitest'
import { RandomStream } from '../../../../src/engine/kernel/random.ts'
import { createUnroundedDelaySampler } from '../../../../src/engine/network/latency.ts'
import { ExperimentCanceledError } from '../../../../src/experiments/experiment.ts'
import { quorumDelayModelForPreset } from '../../../../src/experiments/quorum/latencyFits.ts'
import { QUORUM_SERIES_NAMES } from '../../../../src/experiments/quorum/seriesNames.ts'
import { simulateQuorumStaleness } from '../../../../src/experiments/quorum/wars.ts'
import { loadExperiment } from '../../../../src/experiments/registry.ts'
import { pointsNamed, runExperiment } from '../../../support/experiments.ts'
import { expectErrors, experimentErrors } from '../../protocols/quorum/validationErrors.ts'

// Disable the timeout, because a slow machine must run the same number of trials.
vi.setConfig({ testTimeout: 0 })

const TRIALS = 200_000
/** Returns four standard deviations of a proportion estimated from this many trials. */
const margin = (trials: number) => 4 * Math.sqrt(0.25 / trials)
const rates = (W: number, A: number, R: number, S: number) => ({ rateW: W, rateA: A, rateR: R, rateS: S })
const expectNear = (figure: number | undefined, value: number, by: number) =>
  expect(Math.abs((figure as number) - value), `${figure} for ${value}`).toBeLessThan(by)
const ignoreProgress = async () => {}

describe('PBS: WARS with exponential legs (Bailis et al. 2012, section 4): P(fresh) at t = 0', () => {
  test.each([
    ['N = 2, W = R = 1, equal rates: 61/72', { n: 2, w: 1, r: 1 }, 61 / 72],
    ['N = 3, W = R = 1, equal rates: .7518', { n: 3, w: 1, r: 1 }, 0.7518],
    ['N = 3, W = 2, R = 1, equal rates: .9131', { n: 3, w: 2, r: 1 }, 0.9131],
    ['N = 3, W = R = 1, write leg 4, others 1: .9429', { ...rates(4, 1, 1, 1) }, 0.9429],
    ['N = 3, W = R = 1, write leg 1, others 1: .7518', { ...rates(1, 1, 1, 1) }, 0.7518],
    ['N = 3, W = R = 1, write leg .1, others 1: .4196', { ...rates(0.1, 1, 1, 1) }, 0.4196],
  ])('%s', async (_, values, fresh) => {
    const { summary } = await runExperiment('quorum/pbs', { ...values, trials: TRIALS })
    expectNear(summary.exactFreshAt0, fresh, 0.00005)
    expectNear(summary.freshAt0, fresh, margin(TRIALS))
  })

  test('N = 2, W = R = 1: the exact probability is 61/72 to nine digits', async () => {
    const { summary } = await runExperiment('quorum/pbs', { n: 2, trials: 10 })
    expect(summary.exactFreshAt0).toBeCloseTo(61 / 72, 9)
  })

  test('N = 3, W = R = 1, rate 0.1/ms: 99.9% of gets are fresh after 55.1 ms', { tags: ['slow'] }, async () => {
    const result = await runExperiment('quorum/pbs', { trials: 1_000_000 })
    expectNear(result.summary.t999_ms, 55.1, 1)
    const exact = pointsNamed(result, QUORUM_SERIES_NAMES.exactFreshness)
    const [before, after] = [exact.findLast(([, share]) => share < 0.999), exact.find(([, share]) => share >= 0.999)]
    expect(before?.[0]).toBeLessThan(55.15)
    expect(after?.[0]).toBeGreaterThan(55.05)
  })
})

describe('PBS: the simulation matches the exact distributions', () => {
  test.each([
    [{ n: 3, w: 1, r: 1, ...rates(0.1, 0.1, 0.1, 0.1) }],
    [{ n: 3, w: 1, r: 2, ...rates(0.05, 0.3, 2, 0.7) }],
    [{ n: 5, w: 2, r: 2, ...rates(0.2, 5, 0.2, 5) }],
    [{ n: 7, w: 3, r: 3, ...rates(3, 1, 1, 0.01) }],
    [{ n: 20, w: 4, r: 6, ...rates(1, 2, 3, 4) }],
    [{ n: 3, w: 2, r: 2, ...rates(1, 1, 1, 1) }],
  ])('%o: every point of the three curves matches', async (values) => {
    const trials = 50_000
    const result = await runExperiment('quorum/pbs', { ...values, trials, seed: 5 })
    for (const [name, exactName] of [
      [QUORUM_SERIES_NAMES.freshness, QUORUM_SERIES_NAMES.exactFreshness],
      [QUORUM_SERIES_NAMES.readLatency, QUORUM_SERIES_NAMES.exactReadLatency],
      [QUORUM_SERIES_NAMES.writeLatency, QUORUM_SERIES_NAMES.exactWriteLatency],
    ]) {
      const simulated = pointsNamed(result, name)
      const exact = pointsNamed(result, exactName)
      expect(simulated.map(([x]) => x)).toEqual(exact.map(([x]) => x))
      const furthest = Math.max(...simulated.map(([, y], i) => Math.abs(y - (exact[i]?.[1] as number))))
      expect(furthest, name).toBeLessThan(margin(trials))
    }
  })
})

describe('PBS: production fits (Bailis et al. 2012), N = 3', { tags: ['slow'] }, () => {
  const trials = 300_000

  test.each([
    ['SSD', 1, 0.9737],
    ['SSD', 2, 0.9783],
    ['DISK', 1, 0.4365],
    ['DISK', 2, 0.7127],
    ['YMMR', 1, 0.8873],
    ['YMMR', 2, 0.9162],
  ])('%s, R = 1, W = %i: fresh at t = 0 with probability %f', async (fit, w, fresh) => {
    const { summary } = await runExperiment('quorum/pbs', { fit, w, trials })
    expectNear(summary.freshAt0, fresh, 0.003)
    expect(summary).not.toHaveProperty('exactFreshAt0')
  })

  test.each([
    ['SSD', 1.96],
    ['DISK', 52.4],
    ['YMMR', 1465],
  ])('%s, R = W = 1: 999 of 1,000 gets are fresh after %f ms', async (fit, t_ms) => {
    const { summary } = await runExperiment('quorum/pbs', { fit, trials })
    expectNear(summary.t999_ms, t_ms, 0.04 * t_ms)
  })

  test('WAN (section 5): with the put and the get at independent sites, a third are fresh at once, and nearly all after 75 ms plus disk time', async () => {
    const one = await runExperiment('quorum/pbs', { fit: 'WAN', trials })
    expectNear(one.summary.freshAt0, 1 / 3, 0.005)
    expect(one.summary.t999_ms).toBeGreaterThan(75)
    expect(one.summary.t999_ms).toBeLessThan(75 + 52.4)
    // A second reply must come from another site, which takes a round trip of 150 ms.
    expect(one.summary.read50_ms).toBeLessThan(5)
    const two = await runExperiment('quorum/pbs', { fit: 'WAN', r: 2, trials: 20_000 })
    expect(two.summary.read50_ms).toBeGreaterThan(150)
    expect(two.summary.read50_ms).toBeLessThan(155)
  })
})

describe('PBS: one sample for the whole curve', () => {
  test('equals a separate simulation for each t, trial by trial', async () => {
    const [n, w, r, trials, seed] = [5, 2, 2, 3000, 11]
    const delays = quorumDelayModelForPreset('DISK', { W: 1, A: 1, R: 1, S: 1 })
    const { freshAfter_ms } = await simulateQuorumStaleness({ n, w, r, ...delays }, trials, seed, ignoreProgress)
    const { W, A, R, S } = delays.legs
    const [drawW, drawA, drawR, drawS] = [W, A, R, S].map(createUnroundedDelaySampler) as [
      ReturnType<typeof createUnroundedDelaySampler>,
      ReturnType<typeof createUnroundedDelaySampler>,
      ReturnType<typeof createUnroundedDelaySampler>,
      ReturnType<typeof createUnroundedDelaySampler>,
    ]
    for (const t_ms of [0, 0.5, 3, 20]) {
      const random = new RandomStream(seed, 'latency')
      let fresh = 0
      for (let trial = 0; trial < trials; trial++) {
        const writes = Array.from({ length: n }, () => {
          const written = drawW(random)
          return { written, acked: written + drawA(random) }
        })
        const put = writes.map(({ acked }) => acked).sort((a, b) => a - b)[w - 1] as number
        const reads = writes.map(({ written }) => {
          const asked = put + t_ms + drawR(random)
          return { hasIt: written <= asked, answered: asked + drawS(random) }
        })
        const first = reads.sort((a, b) => a.answered - b.answered).slice(0, r)
        if (first.some(({ hasIt }) => hasIt)) fresh++
      }
      expect(freshAfter_ms.fractionAtMost(t_ms)).toBeCloseTo(fresh / trials, 12)
    }
  })

  test('rises with t from the share that is fresh at t = 0 to nearly 1, in at most 300 points', async () => {
    const result = await runExperiment('quorum/pbs', { fit: 'DISK', trials: 20_000 })
    const points = pointsNamed(result, QUORUM_SERIES_NAMES.freshness)
    expect(points.length).toBeLessThanOrEqual(300)
    expect(points[0]).toEqual([0, result.summary.freshAt0])
    expect(
      points.every(
        ([x, y], i) => i === 0 || (x > (points[i - 1]?.[0] as number) && y >= (points[i - 1]?.[1] as number)),
      ),
    ).toBe(true)
    expect(points[points.length - 1]?.[1]).toBeGreaterThan(0.999)
  })

  test('with W + R > N, every get is fresh immediately', async () => {
    const result = await runExperiment('quorum/pbs', { fit: 'YMMR', w: 2, r: 2, trials: 5000 })
    expect(result.summary).toMatchObject({ freshAt0: 1, t99_ms: 0, t999_ms: 0 })
    expect(pointsNamed(result, QUORUM_SERIES_NAMES.freshness).every(([, share]) => share === 1)).toBe(true)
    expect(pointsNamed(result, QUORUM_SERIES_NAMES.withinVersions).every(([, share]) => share === 1)).toBe(true)
  })
})

test('k-staleness (Bailis et al. 2012, section 3.1): simulation and formula for N = 3, W = R = 1 within 2, 3, 5 and 10 versions', async () => {
  const result = await runExperiment('quorum/pbs', { trials: 10 })
  const drawn = new Map(pointsNamed(result, QUORUM_SERIES_NAMES.withinVersions))
  for (const [k, share] of [
    [2, 0.5556],
    [3, 0.7037],
    [5, 0.8683],
    [10, 0.9827],
  ] as const) {
    expectNear(drawn.get(k), share, margin(50_000))
    expect(new Map(pointsNamed(result, QUORUM_SERIES_NAMES.withinVersionsFormula)).get(k)).toBeCloseTo(share, 4)
  }
})

test('the reference points of the write rate sweep equal the exact probabilities', async () => {
  const sweep = (await loadExperiment('quorum/pbs'))?.sweeps?.find(({ parameter }) => parameter === 'rateW')
  const points = sweep?.reference[0]?.points ?? []
  expect(points).toHaveLength(3)
  for (const [rateW, fresh] of points) {
    const { summary } = await runExperiment('quorum/pbs', { ...sweep?.fixed, rateW, trials: 1 })
    expectNear(summary.exactFreshAt0, fresh, 0.00005)
  }
})

describe('PBS: a long run', () => {
  test('reports progress that never decreases, and stops as soon as it is canceled', async () => {
    const shares: number[] = []
    const control = { progress: (share: number) => shares.push(share), cancelled: () => shares.length === 5 }
    await expect(runExperiment('quorum/pbs', { trials: 10_000_000 }, control)).rejects.toThrow(ExperimentCanceledError)
    expect(shares).toHaveLength(5)
    expect(shares.every((share, i) => share > 0 && share < 1 && share >= (shares[i - 1] ?? 0))).toBe(true)
  })

  test('quorum sizes above N, and too many trials for N, are rejected', async () => {
    expectErrors(await experimentErrors('quorum/pbs', { n: 2, w: 3, r: 4 }), [
      ['w', 2, 3],
      ['r', 2, 4],
    ])
    expectErrors(await experimentErrors('quorum/pbs', { n: 50, trials: 10_000_000 }), [
      ['trials', 4000000, 50, 10000000],
    ])
    expect(await experimentErrors('quorum/pbs', { n: 20, trials: 10_000_000 })).toEqual([])
  })
})
