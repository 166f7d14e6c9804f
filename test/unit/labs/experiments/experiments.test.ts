import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { ParameterSweep } from '../../../../src/experiments/experiment.ts'
import {
  exceedsOtherParameterError,
  invalidParameterValueError,
  valueAboveLimitError,
} from '../../../../src/experiments/parameterErrors.ts'
import { defaultParameterValues, validateParameters } from '../../../../src/experiments/parameterValues.ts'
import { buildExperimentCharts, formatExperimentRunTitle } from '../../../../src/labs/experiments/model/charts.ts'
import type {
  ExperimentJobStatus,
  ExperimentRunEntry,
} from '../../../../src/labs/experiments/model/experimentRunsStore.ts'
import { findPublishedValues, formatRelativeDeviation } from '../../../../src/labs/experiments/model/publishedValues.ts'
import {
  formatDifferingRunParameters,
  formatExperimentDuration,
  formatExperimentProgress,
  formatParameterError,
  formatParameterName,
  formatParameterWithValue,
  formatProgressForScreenReader,
} from '../../../../src/labs/experiments/model/text.ts'
import { formatExperimentUrlState, parseExperimentUrlState } from '../../../../src/labs/experiments/model/urlState.ts'
import { COIN_VALUES, coinExperiment, coinResult } from '../../../support/coin.ts'

const other = { ...coinExperiment, name: 'chord/other' }
const all = [coinExperiment, other]

const entry = (number: number, more: Partial<ExperimentRunEntry> = {}): ExperimentRunEntry => ({
  number,
  experiment: coinExperiment.name,
  values: COIN_VALUES,
  sweep: undefined,
  results: [coinResult(COIN_VALUES)],
  ...more,
})

describe('the URL state of an experiment', () => {
  test('contains the experiment’s name and every value', () => {
    expect(formatExperimentUrlState(coinExperiment, COIN_VALUES)).toBe('coin/tosses=10&side=heads&fairCoin=true&seed=1')
  })

  test('survives a round trip for any values', async () => {
    const values = fc.record({
      tosses: fc.integer({ min: 1, max: 1000 }),
      side: fc.constantFrom('heads', "it's tails"),
      fairCoin: fc.boolean(),
      seed: fc.integer({ min: 0, max: 100 }),
    })
    await fc.assert(
      fc.property(values, (given) => {
        expect(parseExperimentUrlState(formatExperimentUrlState(other, given), all)).toEqual({
          experiment: other,
          values: given,
        })
      }),
    )
  })

  async function expectRunnableValues(numRuns: number) {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        for (const rest of [text, `coin/${text}`, `coin/tosses=${text}`, `coin/${text}=1`]) {
          const { experiment, values } = parseExperimentUrlState(rest, all)
          expect(parseExperimentUrlState(formatExperimentUrlState(experiment, values), all).error).toBeUndefined()
        }
      }),
      { numRuns },
    )
  }

  test('any text parses to values that can be run', { tags: ['slow'] }, () => expectRunnableValues(100))

  test('a few arbitrary texts parse to values that can be run', { tags: ['slow'] }, () => expectRunnableValues(5))

  test('an empty state gives the first experiment with its default values, without an error', () => {
    expect(parseExperimentUrlState('', all)).toEqual({
      experiment: coinExperiment,
      values: defaultParameterValues(coinExperiment),
    })
  })

  test('an invalid value is reported and replaced by its default, and the other values are kept', () => {
    const asked = parseExperimentUrlState('coin/tosses=5000&seed=7&color=red', all)
    expect(asked.values).toEqual({ ...COIN_VALUES, seed: 7 })
    expect(asked.error?.lines).toHaveLength(2)
    expect(asked.error?.lines).toMatchInlineSnapshot(`
      [
        "Color: is not a parameter of the experiment chord/coin. Use one of these parameters: tosses, side, fairCoin, seed.",
        "Tosses: must be a whole number from 1 to 1,000.",
      ]
    `)
  })

  test('an unknown experiment is reported with the list of available experiments', () => {
    const { experiment, error } = parseExperimentUrlState('dice/sides=6', all)
    expect(experiment).toBe(coinExperiment)
    expect(error).toEqual({
      title: expect.stringContaining('dice'),
      lines: [expect.stringContaining('coin, other')],
    })
    expect(error).toMatchInlineSnapshot(`
      {
        "lines": [
          "The available experiments are coin, other.",
        ],
        "title": "There is no experiment named dice",
      }
    `)
  })
})

describe('the charts of a result', () => {
  test('show the series and references that the chart names', () => {
    const [chart] = buildExperimentCharts(coinExperiment, entry(1), [])
    expect(chart?.curves.map(({ name, shape, tone }) => [name, shape, tone])).toEqual([
      ['heads', 'bars', 'now'],
      ['half', 'line', 'reference'],
    ])
  })

  test('show earlier runs as pale lines, labeled with their numbers', () => {
    const [chart] = buildExperimentCharts(coinExperiment, entry(3), [entry(1), entry(2)])
    const pale = chart?.curves.filter((curve) => curve.pale)
    expect(pale?.map(({ name, shape }) => [name, shape])).toEqual([
      [formatExperimentRunTitle(entry(1)), 'line'],
      [formatExperimentRunTitle(entry(2)), 'line'],
    ])
  })

  test('of a sweep have the full axis from the start, and label published curves separately', () => {
    const [chart] = buildExperimentCharts(coinExperiment, entry(1, { sweep: 0, results: [] }), [])
    expect(chart?.x).toMatchObject({ from: 2, to: 8 })
    expect(chart?.curves.map(({ name, points }) => [name, points.length])).toEqual([
      ['heads', 0],
      ['heads, Bernoulli 1713', 3],
    ])
  })
})

describe('a published value', () => {
  const at = (values: object) => findPublishedValues(coinExperiment, { ...COIN_VALUES, ...values }, 'mean')

  test('is shown beside a metric if a reference curve has a point at that parameter value', () => {
    expect(at({ tosses: 4 })).toEqual([
      { value: 2.5, name: 'heads', source: 'Bernoulli 1713, part IV', differingParameters: [] },
    ])
    expect([at({ tosses: 5 }), findPublishedValues(coinExperiment, COIN_VALUES, 'variance')]).toEqual([[], []])
  })

  test('lists the parameters in which the run differs, ignoring the seed', () => {
    expect(at({ tosses: 4, fairCoin: false, seed: 8 })[0]?.differingParameters).toEqual(['fairCoin'])
  })

  test('belongs only to its own metric if a sweep has several', () => {
    const [sweep] = coinExperiment.sweeps as readonly [ParameterSweep]
    const figures = [
      { ...sweep.figures[0], referenceIndex: 0 },
      { figure: 'longest', name: 'longest row' },
    ]
    const two = { ...coinExperiment, sweeps: [{ ...sweep, figures }] }
    expect(findPublishedValues(two, { ...COIN_VALUES, tosses: 4 }, 'longest')).toEqual([])
    expect(findPublishedValues(two, { ...COIN_VALUES, tosses: 4 }, 'mean')).toHaveLength(1)
  })

  test('is shown once, even if a sweep also draws it', () => {
    const source = 'Bernoulli 1713, part IV'
    const published = [{ figure: 'mean', value: 2.5, source, when: {} }]
    expect(findPublishedValues({ ...coinExperiment, published }, { ...COIN_VALUES, tosses: 4 }, 'mean')).toHaveLength(1)
  })

  test('is compared with the measurement as a signed percentage', () => {
    const texts = [formatRelativeDeviation(5.035, 5.09), formatRelativeDeviation(2, 1.6)]
    expect(texts.map((text) => Number.parseFloat(text.replace('−', '-')))).toEqual([-1.1, 25])
    expect(texts).toMatchInlineSnapshot(`
      [
        "−1.1%",
        "+25.0%",
      ]
    `)
    expect([formatRelativeDeviation(1, 0), formatRelativeDeviation(Number.NaN, 1)]).toEqual([undefined, undefined])
  })
})

describe('formatting', () => {
  test('of parameter names', () => {
    const names = ['nodes', 'virtualNodes', 'stabilizeMin_s', 'clone_mb_s', 'rateW', 'p99Path', 'exactFreshAt0']
    expect(names.map(formatParameterName)).toMatchInlineSnapshot(`
      [
        "nodes",
        "virtual nodes",
        "stabilize min, s",
        "clone, mb/s",
        "rate W",
        "p99 path",
        "exact fresh at 0",
      ]
    `)
  })

  test('of a result names the values that distinguish it', () => {
    const more = entry(2, { values: { ...COIN_VALUES, tosses: 500 } })
    const standard = formatDifferingRunParameters(coinExperiment, entry(1), [entry(1)])
    expect(standard).toMatchInlineSnapshot(`"default values"`)
    expect(formatDifferingRunParameters(coinExperiment, entry(1), [entry(1), more])).toBe(
      formatParameterWithValue('tosses', COIN_VALUES),
    )
    expect(formatDifferingRunParameters(coinExperiment, { ...more, sweep: 0 }, [entry(1), more])).toBe(standard)
  })

  test('of each kind of validation error', () => {
    const errors = [
      ...validateParameters(coinExperiment, { tosses: 0, side: 'edge', fairCoin: 2 }).errors,
      valueAboveLimitError('trials', '500 with 3 replicas', 900),
      exceedsOtherParameterError('stabilizeMin_s', 45, 'stabilizeMax_s', 60),
      invalidParameterValueError('leaves', 'an even number', 3),
    ]
    expect(errors.map(({ requirement }) => requirement.kind)).toEqual([
      'domain',
      'domain',
      'domain',
      'maximum',
      'maximumParameter',
      'other',
    ])
    expect(errors.map(formatParameterError)).toMatchInlineSnapshot(`
      [
        "Must be a whole number from 1 to 1,000.",
        "Must be one of heads, it's tails.",
        "Must be true or false.",
        "Must be at most 500 with 3 replicas.",
        "Must be at most 45, the value of “stabilize max, s”.",
        "Must be an even number.",
      ]
    `)
  })

  test('of durations', () => {
    expect([400, 12_345, 125_000].map(formatExperimentDuration)).toMatchInlineSnapshot(`
      [
        "0.4 s",
        "12 s",
        "2 min 5 s",
      ]
    `)
  })

  test('of progress shows every update, but announces only each quarter', () => {
    const work = (
      share: number,
      state: ExperimentJobStatus['state'] = 'running',
      why?: string,
    ): ExperimentJobStatus => ({
      entry: entry(1),
      title: 'Tosses',
      state,
      isAutomatic: false,
      share,
      startedAt_ms: 1000,
      why,
    })
    expect(formatExperimentProgress(work(0.349), 3100)).toMatchInlineSnapshot(`"34%, 2.1 s"`)
    const announced = [0.1, 0.24, 0.26, 0.49, 0.74, 0.99].map((share) => formatProgressForScreenReader(work(share)))
    expect(announced.map((text) => announced.indexOf(text))).toEqual([0, 0, 2, 2, 4, 5])
    expect([...new Set(announced)]).toMatchInlineSnapshot(`
      [
        "Tosses: running.",
        "Tosses: 25% done.",
        "Tosses: 50% done.",
        "Tosses: 75% done.",
      ]
    `)
    expect(formatProgressForScreenReader(work(0.5, 'cancelled'))).toMatchInlineSnapshot(`"Tosses: canceled."`)
    expect(formatProgressForScreenReader(work(0.5, 'failed', 'no coin'))).toMatchInlineSnapshot(
      `"Tosses failed: no coin."`,
    )
  })
})
