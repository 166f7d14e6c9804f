/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { CHORD_SERIES_NAMES } from '../../../src/experiments/chord/seriesNames.ts'
import {
  type ExperimentCallbacks,
  ExperimentCanceledError,
  type ParameterValues,
} from '../../../src/experiments/experiment.ts'
import { validateCliParameters } from '../../../src/experiments/parameterValues.ts'
import { experimentNames, loadExperiment } from '../../../src/experiments/registry.ts'
import {
  keysMovedByConsistentHashing,
  keysMovedByModuloHashing,
  nodeByModuloHashing,
} from '../../../src/protocols/chord/keyAssignment.ts'
import { experimentErrors } from '../../support/experiments.ts'
import { forceCancellationChecks } from '../../support/forceCancellationChecks.ts'
import { LECTURE_NODES } from '../../support/scenarios.ts'

const QUIET: ExperimentCallbacks = { progress: () => {}, cancelled: () => false }

async function run(name: string, given: ParameterValues, control = QUIET) {
  const experiment = await loadExperiment(name)
  if (experiment === undefined) throw new Error(`There is no experiment ${name}`)
  const checked = validateCliParameters(experiment, given)
  if ('errors' in checked) throw new Error(JSON.stringify(checked.errors))
  return experiment.run(checked.values, control)
}

/** Returns the relative difference between a measured value and a published value. */
const relativeError = (figure: number | undefined, published: number) =>
  Math.abs((figure as number) - published) / published

describe('D1 and D2 (CS162 slides 8 and 9): which keys move', () => {
  const keys = Array.from({ length: 64 }, (_, key) => key)

  test('key mod M + 1 puts the keys on nodes 1 .. M', () => {
    expect([0, 1, 7, 8, 14].map((key) => nodeByModuloHashing(key, 8))).toEqual([1, 2, 8, 1, 7])
  })

  test('when M becomes M + 1 or M - 1, most of the 64 keys move', () => {
    // A key stays only if its remainder is unchanged: keys 0 to 7 of every 72, and keys 0 to 6 of every 56.
    expect([keysMovedByModuloHashing(keys, 8, 9).length, keysMovedByModuloHashing(keys, 8, 7).length]).toEqual([56, 50])
  })

  test('with consistent hashing, only the keys of the joining or leaving node move', () => {
    const with50 = [...LECTURE_NODES, 50].sort((a, b) => a - b)
    expect(keysMovedByConsistentHashing(keys, LECTURE_NODES, with50)).toEqual([45, 46, 47, 48, 49, 50])
    const without15 = LECTURE_NODES.filter((id) => id !== 15)
    expect(keysMovedByConsistentHashing(keys, LECTURE_NODES, without15)).toEqual([9, 10, 11, 12, 13, 14, 15])
  })

  test("chord/keys-moved: nearly all keys move with modulo hashing, and about one node's share with consistent hashing", async () => {
    const { summary } = await run('chord/keys-moved', { nodes: 20, keys: 2000 })
    expect(summary.modulo).toBeCloseTo(20 / 21, 1)
    expect(relativeError(summary.consistent, 1 / 21)).toBeLessThan(0.35)
  })
})

describe('chord/path-length (Stoica et al. 2003, section V-C)', () => {
  // The mean is taken over rings and keys. The last hop to the owner is not counted.
  test.each([
    [8, 1.43, 20_000],
    [64, 2.8, 8000],
    [256, 3.84, 6000],
    [1024, 4.91, 6000],
  ])('%i nodes: %f hops on average', { tags: ['slow'] }, async (nodes, published, lookups) => {
    const { summary, series } = await run('chord/path-length', { nodes, lookups, seed: 7 })
    expect(relativeError(summary.mean, published)).toBeLessThan(0.03)
    expect(summary.theory).toBe(Math.log2(nodes) / 2)
    const total = (series[0]?.points ?? []).reduce((sum, [, share]) => sum + share, 0)
    expect(total).toBeCloseTo(1, 9)
  })
})

describe('small instances of the measurements of Stoica et al. 2003', () => {
  test('chord/path-length: 2.8 hops with 64 nodes', async () => {
    const { summary } = await run('chord/path-length', { nodes: 64, lookups: 1000, seed: 7 })
    expect(relativeError(summary.mean, 2.8)).toBeLessThan(0.08)
  })

  test('chord/failures: long successor lists keep every lookup correct, at the cost of timeouts', async () => {
    const { summary } = await run('chord/failures', { nodes: 100, failed: 0.3, lookups: 200, rings: 2 })
    expect([summary.correct, summary.answered]).toEqual([1, 1])
    expect(summary.meanTimeouts).toBeGreaterThan(0.5)
  })

  test('chord/load-balance: virtual nodes even out the load', async () => {
    const one = await run('chord/load-balance', { nodes: 200, keys: 10_000 })
    const many = await run('chord/load-balance', { nodes: 200, keys: 10_000, virtualNodes: 20 })
    expect(one.summary.p99).toBeGreaterThan(3)
    expect(many.summary.p99).toBeLessThan(2)
  })
})

describe('chord/path-length on large rings (Stoica et al. 2003, section V-C)', () => {
  test.each([2 ** 12, 2 ** 14])(
    '%i nodes: the mean path is within 3% of half of log2 N',
    { tags: ['slow'] },
    async (nodes) => {
      const { summary } = await run('chord/path-length', { nodes, lookups: 10_000, seed: 7 })
      expect(relativeError(summary.mean, Math.log2(nodes) / 2)).toBeLessThan(0.03)
    },
  )
})

describe('chord/failures (Stoica et al. 2003, table II): 1,000 nodes, r = 20, no stabilization', () => {
  test.each([
    [0, 3.84, 0],
    [0.1, 4.03, 0.6],
    [0.2, 4.22, 1.17],
    [0.3, 4.44, 2.02],
    [0.4, 4.69, 3.23],
    [0.5, 5.09, 5.1],
  ])(
    'p = %f: mean path %f, mean timeouts %f, and every lookup is correct',
    { tags: ['slow'] },
    async (failed, path, timeouts) => {
      const { summary } = await run('chord/failures', { failed, lookups: 10_000 })
      expect(relativeError(summary.meanPath, path)).toBeLessThan(0.08)
      if (timeouts === 0) expect(summary.meanTimeouts).toBe(0)
      // For one ring in three of the paper's size, the timeouts differ from the mean by a fifth. See failures.ts.
      else expect(relativeError(summary.meanTimeouts, timeouts)).toBeLessThan(failed === 0.1 ? 0.25 : 0.08)
      // By the paper's own analysis, each hop is preceded by p / (1 - p) timeouts.
      const predicted = ((summary.meanPath as number) * failed) / (1 - failed)
      expect(summary.meanTimeouts).toBeGreaterThanOrEqual(predicted)
      expect(summary.meanTimeouts).toBeLessThanOrEqual(1.25 * predicted)
      expect([summary.correct, summary.answered]).toEqual([1, 1])
    },
  )

  test('C5 (slide 30): half of 1,024 nodes fail, r = 10 = log2 N: nearly all lookups succeed', {
    tags: ['slow'],
  }, async () => {
    const { summary } = await run('chord/failures', {
      nodes: 1024,
      successors: 10,
      failed: 0.5,
      lookups: 3000,
    })
    expect(summary.correct).toBeGreaterThan(0.98)
    const few = await run('chord/failures', { nodes: 1024, successors: 2, failed: 0.5, lookups: 1000 })
    expect(few.summary.correct).toBeLessThan(0.9)
  })
})

describe('chord/load-balance (Stoica et al. 2003, figures 8 and 9)', () => {
  test('the 99th percentile is about 4.6 times the mean, and about 1.6 times with 20 virtual nodes', {
    tags: ['slow'],
  }, async () => {
    const one = await run('chord/load-balance', { nodes: 2000, keys: 100_000 })
    expect(one.summary.mean).toBe(50)
    expect(relativeError(one.summary.p99, 4.6)).toBeLessThan(0.12)
    const many = await run('chord/load-balance', { nodes: 2000, keys: 100_000, virtualNodes: 20 })
    expect(relativeError(many.summary.p99, 1.6)).toBeLessThan(0.12)
    expect([one.summary.p1, many.summary.empty]).toEqual([0, 0])
  })
})

test('chord/load-balance at full size, 10,000 nodes and 500,000 keys: 99th percentile 4.6 times the mean', {
  tags: ['slow'],
}, async () => {
  const { summary } = await run('chord/load-balance', {})
  expect([summary.mean, summary.p1]).toEqual([50, 0])
  expect(relativeError(summary.p99, 4.6)).toBeLessThan(0.05)
  expect(relativeError(summary.empty, 1 / 51)).toBeLessThan(0.2)
})

describe('chord/churn (Stoica et al. 2003, table III): 1,000 nodes, r = 20', () => {
  test.each([
    [0.1, 3.83, 0.11],
    [0.4, 4.06, 0.46],
  ])(
    '%f joins and leaves per second: mean path %f, mean timeouts %f',
    { tags: ['slow'] },
    async (rate, path, timeouts) => {
      const { summary } = await run('chord/churn', { rate, lookups: 2500 })
      expect(Math.abs((summary.meanPath as number) - path)).toBeLessThan(0.3)
      expect(Math.abs((summary.meanTimeouts as number) - timeouts)).toBeLessThan(0.1)
      expect(summary.failedPer10000).toBeLessThanOrEqual(16)
    },
  )
})

test('chord/failures: the 0.60 timeouts of table II at p = 0.1 are within the range of single rings', {
  tags: ['slow'],
}, async () => {
  const { summary, series } = await run('chord/failures', { failed: 0.1 })
  expect(summary.lowestRing).toBeLessThan(0.45)
  expect(summary.highestRing).toBeGreaterThan(0.6)
  // 60 rings with 10,000 lookups each had a standard deviation of 0.054.
  expect(Math.abs((summary.ringDeviation as number) - 0.054)).toBeLessThan(0.02)
  expect(series.find(({ name }) => name === CHORD_SERIES_NAMES.singleRings)?.points).toHaveLength(60)
})

describe('edge cases with nothing to measure', () => {
  test('chord/churn: at least two nodes of a small ring always remain', async () => {
    for (const seed of [1, 2, 3]) {
      const { summary } = await run('chord/churn', { nodes: 10, rate: 0.4, lookups: 200, seed })
      expect(summary.nodes).toBeGreaterThanOrEqual(2)
      for (const figure of Object.values(summary)) expect(Number.isFinite(figure)).toBe(true)
    }
  })

  test('chord/failures: if no lookup is answered, a note says so and all results are finite', async () => {
    const { summary, series, note } = await run('chord/failures', {
      nodes: 100,
      successors: 1,
      failed: 0.95,
      lookups: 1,
      seed: 1,
    })
    expect(summary).toMatchObject({ meanPath: 0, p1Path: 0, p99Path: 0, correct: 0, answered: 0 })
    for (const figure of Object.values(summary)) expect(Number.isFinite(figure)).toBe(true)
    expect([series[0]?.points, typeof note]).toEqual([[], 'string'])
    expect(note).toMatchInlineSnapshot(
      `"No lookup was answered, so the path length could not be measured and is shown as 0."`,
    )
    const answered = await run('chord/failures', { nodes: 100, failed: 0.1, lookups: 20 })
    expect(answered.note).toBeUndefined()
  })
})

describe('every experiment', () => {
  /** Only the Chord experiments are quick tests. */
  const tagsOf = (name: string) => (name.startsWith('chord/') ? [] : ['slow'])
  /**
   * Use small sizes, because neither names nor seeding depend on the size. Each lab's own tests check the full-size
   * results.
   */
  const job = { maps: 60, reducers: 10, workers: 12 }
  const smaller: Readonly<Record<string, ParameterValues>> = {
    'mesos/allocator-scale': { agents: 200, frameworks: 20 },
    'mesos/delay-scheduling': { jobs: 30 },
    'mesos/grain': { jobs: 1, agents: 8 },
    'raft/election': { trials: 20 },
    'raft/availability': { requests: 20 },
    'tiers/requests': { k: 4, requests: 100 },
    'mapreduce/stragglers': job,
    'mapreduce/failures': job,
    'mapreduce/scale-out': job,
  }

  async function expectChartsToMatchResult(name: string) {
    const experiment = await loadExperiment(name)
    if (experiment === undefined) throw new Error('missing')
    const sizes: Readonly<Record<string, number>> = { nodes: 1000, lookups: 50, keys: 500, failed: 0.1 }
    const given = Object.fromEntries(
      experiment.parameters.flatMap((parameter) =>
        parameter.kind === 'number' && sizes[parameter.name] !== undefined
          ? [[parameter.name, Math.min(parameter.max, sizes[parameter.name] as number)]]
          : [],
      ),
    )
    const { series, reference, summary } = await run(name, { ...given, ...smaller[name] })
    const drawn = experiment.charts.flatMap(({ shows }) => shows)
    expect([...series, ...reference].map((line) => line.name).sort()).toEqual(drawn.toSorted())
    for (const sweep of experiment.sweeps ?? []) {
      expect(Object.keys(summary)).toEqual(expect.arrayContaining(sweep.figures.map(({ figure }) => figure)))
      for (const value of sweep.values) {
        expect(validateCliParameters(experiment, { ...sweep.fixed, [sweep.parameter]: value })).toHaveProperty('values')
      }
      for (const { points } of sweep.reference) {
        expect(sweep.values).toEqual(expect.arrayContaining(points.map(([x]) => x)))
      }
    }
  }

  for (const name of experimentNames)
    test(
      `${name}: the result contains every series and value that its charts and sweeps refer to`,
      { tags: tagsOf(name) },
      () => expectChartsToMatchResult(name),
    )

  test.each([
    ['chord/load-balance', { nodes: 20_000, keys: 500_000 }],
    ['chord/path-length', { nodes: 100_000, lookups: 1 }],
    ['chord/failures', { nodes: 100_000, lookups: 1 }],
    ['chord/churn', { nodes: 50_000, lookups: 1 }],
    ['chord/keys-moved', { nodes: 100_000 }],
  ])('%s yields while it builds a ring, and stops there when canceled', async (name, given) => {
    forceCancellationChecks()
    let pauses = 0
    const control = {
      progress: (share: number) => {
        pauses++
        expect(share).toBeLessThan(0.5)
      },
      cancelled: () => pauses >= 2,
    }
    await expect(run(name, given, control)).rejects.toThrow(ExperimentCanceledError)
    expect(pauses).toBe(2)
  })

  // The first experiment measures real time, and the others use no randomness.
  const seedless = ['mesos/allocator-scale', 'mapreduce/combiner', 'threads/orders']
  for (const name of experimentNames.filter((name) => !seedless.includes(name)))
    test(`${name}: the same seed gives the same result, and a different seed gives a different result`, {
      tags: tagsOf(name),
    }, async () => {
      const small = { nodes: 30, lookups: 60, keys: 300, successors: 3, ...smaller[name] }
      const known = new Set((await loadExperiment(name))?.parameters.map((parameter) => parameter.name))
      const given = Object.fromEntries(Object.entries(small).filter(([key]) => known.has(key)))
      const [first, again, other] = await Promise.all([
        run(name, { ...given, seed: 3 }),
        run(name, { ...given, seed: 3 }),
        run(name, { ...given, seed: 4 }),
      ])
      expect(again).toEqual(first)
      expect([other.series, other.summary]).not.toEqual([first.series, first.summary])
      expect(first).toMatchObject({ name, parameters: { ...given, seed: 3 } })
      for (const figure of Object.values(first.summary)) expect(Number.isFinite(figure)).toBe(true)
    })

  test('a canceled experiment stops', async () => {
    forceCancellationChecks()
    const control = { progress: () => {}, cancelled: () => true }
    await expect(run('chord/path-length', { nodes: 1024, lookups: 1_000_000 }, control)).rejects.toThrow(
      ExperimentCanceledError,
    )
  })

  test.each([
    ['chord/load-balance', { nodes: 100_000, virtualNodes: 11 }, 'virtualNodes', { nodes: 100_000, virtualNodes: 10 }],
    ['chord/path-length', { nodes: 65, bits: 6 }, 'nodes', { nodes: 64, bits: 6 }],
    ['chord/churn', { stabilizeMin_s: 46 }, 'stabilizeMin_s', { stabilizeMin_s: 45 }],
  ])('%s: incompatible values are rejected instead of being clamped', async (name, given, path, fitting) => {
    const [errors, none] = [await experimentErrors(name, given), await experimentErrors(name, fitting)]
    expect([errors.map((line) => line.split(':')[0]), none]).toEqual([[path], []])
    expect(errors).toMatchSnapshot()
  })

  test('all invalid values are reported at once', async () => {
    const experiment = await loadExperiment('chord/failures')
    if (experiment === undefined) throw new Error('missing')
    const checked = validateCliParameters(experiment, { nodes: 'many', failed: '0.5', lookups: 1.5, color: 'red' })
    expect(checked.errors.map(({ path }) => path)).toEqual(['color', 'nodes', 'lookups'])
    expect(checked.errors.map(({ text }) => text)).toMatchInlineSnapshot(`
      [
        "is not a parameter of the experiment chord/failures. Use one of these parameters: nodes, successors, failed, lookups, rings, seed",
        "expected an integer 2..100000, got "many"",
        "expected an integer 1..1000000, got 1.5",
      ]
    `)
    expect(validateCliParameters(experiment, { failed: '0.5' })).toMatchObject({ values: { failed: 0.5, nodes: 1000 } })
  })
})
