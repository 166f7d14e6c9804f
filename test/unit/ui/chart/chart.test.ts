import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  type ChartAxis,
  type ChartCurve,
  type ChartModel,
  type ChartPoint,
  describeChart,
  formatChartCitations,
  formatTickLabel,
  isVerticalLine,
} from '../../../../src/ui/chart/chartModel.ts'
import { spreadPositionsApart } from '../../../../src/ui/chart/labels.ts'
import { layOutChart } from '../../../../src/ui/chart/layOutChart.ts'
import type { ChartLayoutOptions } from '../../../../src/ui/chart/layoutTypes.ts'
import { LIGHT_THEME_COLORS } from '../../../../src/ui/chart/palette.ts'
import {
  findIndexOfNearestX,
  formatChartValuesAtX,
  getChartValuesByX,
  pointIndexAfterKeyPress,
} from '../../../../src/ui/chart/readings.ts'
import { createAxisScale } from '../../../../src/ui/chart/scales.ts'
import { formatChartNumber } from '../../../../src/ui/formatChartNumber.ts'

const LINEAR: ChartAxis = { label: 'share', scale: 'linear' }
const LOG2: ChartAxis = { label: 'nodes', scale: 'log2' }
const CHART_SPACE: ChartLayoutOptions = {
  width: 640,
  height: 380,
  fontSize: 13,
  small: false,
  measure: (text) => text.length * 7,
}

const curve = (name: string, points: readonly ChartPoint[], more: Partial<ChartCurve> = {}): ChartCurve => ({
  name,
  points,
  shape: 'line',
  tone: 'now',
  mark: 0,
  ...more,
})
const chartModel = (curves: readonly ChartCurve[], x = LINEAR, y = LINEAR): ChartModel => ({
  title: 'Paths',
  x,
  y,
  curves,
})
const texts = (axis: ChartAxis, values: readonly number[], count: number, ends = {}) =>
  createAxisScale(axis, values, [0, 600], count, ends).ticks.map(({ text }) => text)

describe('an axis', () => {
  test('with base 2 has evenly spaced powers of 2, as many as fit', () => {
    expect(texts(LOG2, [8, 16_384], 12)).toEqual([
      '8',
      '16',
      '32',
      '64',
      '128',
      '256',
      '512',
      '1,024',
      '2,048',
      '4,096',
      '8,192',
      '16,384',
    ])
    expect(texts(LOG2, [8, 16_384], 4)).toEqual(['8', '64', '512', '4,096'])
  })

  test('with base 10 adds ticks at 2 and 5 if its range is short', () => {
    const axis: ChartAxis = { label: 't', scale: 'log10' }
    expect(texts(axis, [0.1, 4], 10)).toEqual(['0.1', '0.2', '0.5', '1', '2'])
    expect(texts(axis, [0.1, 4], 3)).toEqual(['0.1', '1'])
    expect(texts(axis, [1e-6, 1], 7)).toEqual(['1e-6', '1e-5', '0.0001', '0.001', '0.01', '0.1', '1'])
  })

  test('starts at zero and ends at a round number, unless its range is given', () => {
    const rounded = createAxisScale(LINEAR, [0.2, 0.93], [0, 100], 5, { zero: true, round: true })
    expect([rounded.at(0), rounded.at(1)]).toEqual([0, 100])
    const stated = createAxisScale({ ...LINEAR, from: 0.5, to: 0.9 }, [0.6], [0, 100], 5, { zero: true, round: true })
    expect([stated.at(0.5), stated.at(0.9)]).toEqual([0, 100])
  })

  test('with a logarithmic scale ignores a lower bound of zero', () => {
    const scale = createAxisScale({ ...LOG2, from: 0 }, [2, 8], [0, 100], 5, {})
    expect([scale.at(2), scale.at(8)]).toEqual([0, 100])
  })

  test('has a valid scale even with one value or none', () => {
    for (const axis of [LINEAR, LOG2]) {
      for (const values of [[], [4]]) {
        const scale = createAxisScale(axis, values, [0, 100], 5, { zero: true, round: true })
        expect(Number.isFinite(scale.at(4)), `${axis.scale} of ${values.length}`).toBe(true)
      }
    }
  })
})

describe('numbers', () => {
  test('are rounded to four significant digits, but large counts keep every digit', () => {
    expect([16_384, 131_072, 0.25163, 4.8064, 1.88e-6, 0, Number.NaN].map(formatChartNumber)).toEqual([
      '16,384',
      '131,072',
      '0.2516',
      '4.806',
      '1.88e-6',
      '0',
      '–',
    ])
  })

  test('are abbreviated on an axis', () => {
    expect([1024, 131_072, 1e6].map(formatTickLabel)).toEqual(['1,024', '131.1K', '1M'])
  })
})

describe('the layout', () => {
  const bars = curve(
    'measured',
    [
      [0, 0.1],
      [1, 0.6],
      [2, 0.3],
    ],
    { shape: 'bars' },
  )
  const theory = curve(
    'half of log2 N',
    [
      [1.5, 0],
      [1.5, 1],
    ],
    { tone: 'reference', source: 'a paper' },
  )

  test('a vertical reference line does not stretch the y axis', () => {
    expect(isVerticalLine(theory)).toBe(true)
    const { y, area } = layOutChart(chartModel([bars, theory]), CHART_SPACE)
    expect(y.at(0.6)).toBeCloseTo(area.top)
    expect(y.ticks.at(-1)?.value).toBe(0.6)
  })

  test('the label of a vertical reference line has its own row below the y axis title', () => {
    const { labels, titleY, area } = layOutChart(chartModel([bars, theory]), CHART_SPACE)
    const name = labels.find(({ curve }) => curve.name === theory.name)
    expect(name?.y).toBeLessThan(area.top)
    expect(titleY).toBeLessThan((name?.y ?? 0) - CHART_SPACE.fontSize / 2)
    expect(titleY).toBeGreaterThanOrEqual(CHART_SPACE.fontSize)
  })

  test('bars at integer values are grouped side by side and centered on the value', () => {
    const other = curve(
      'other',
      [
        [0, 0.2],
        [1, 0.8],
      ],
      { shape: 'bars' },
    )
    const { x, curves } = layOutChart(chartModel([bars, other]), CHART_SPACE)
    const [first, second] = curves as [(typeof curves)[0], (typeof curves)[0]]
    expect(first.bar.offset + first.bar.width).toBeCloseTo(second.bar.offset)
    expect(first.bar.offset).toBeCloseTo(-(second.bar.offset + second.bar.width))
    expect(first.bar.width * 2).toBeLessThan(x.at(1) - x.at(0))
    expect(x.ticks.map(({ value }) => value)).toEqual([0, 1, 2])
  })

  test('a bar at the end of a fixed axis range does not cover the labels of the other axis', () => {
    const x: ChartAxis = { label: 'hops', scale: 'linear', from: 0, to: 2 }
    const { area, curves } = layOutChart(chartModel([bars], x), CHART_SPACE)
    const [{ points, bar }] = curves as [(typeof curves)[0]]
    const lefts = points.map((point) => point.x + bar.offset)
    expect(Math.min(...lefts)).toBeGreaterThanOrEqual(area.left)
    expect(Math.max(...lefts) + bar.width).toBeLessThanOrEqual(area.right)
  })

  test('an empty bar chart still has integer ticks', () => {
    const x: ChartAxis = { label: 'forwardings', scale: 'linear', from: 0 }
    const { x: axis } = layOutChart(chartModel([curve('path length', [], { shape: 'bars' })], x), CHART_SPACE)
    expect(axis.ticks.map(({ text }) => text)).toEqual(['0', '1'])
  })

  test('points that a logarithmic axis cannot show are omitted', () => {
    const { curves } = layOutChart(
      chartModel(
        [
          curve('a', [
            [0, 1],
            [2, 1],
            [4, Number.NaN],
            [8, 3],
          ]),
        ],
        LOG2,
      ),
      CHART_SPACE,
    )
    expect(curves[0]?.points.map(({ point }) => point)).toEqual([
      [2, 1],
      [8, 3],
    ])
  })

  test('labels are placed at the ends of their lines, or above a narrow chart', () => {
    const lines = chartModel([
      curve('measured', [
        [1, 1],
        [2, 2],
      ]),
      curve('published', [
        [1, 1],
        [2, 2],
      ]),
    ])
    const wide = layOutChart(lines, CHART_SPACE)
    expect(wide.labels.every(({ x }) => x > wide.area.right)).toBe(true)
    const [upper, lower] = wide.labels.map(({ y }) => y) as [number, number]
    expect(lower - upper).toBeGreaterThanOrEqual(CHART_SPACE.fontSize * 1.4)
    const narrow = layOutChart(lines, { ...CHART_SPACE, width: 240 })
    expect(narrow.labels.every(({ y }) => y < narrow.area.top)).toBe(true)
    expect(narrow.area.right - narrow.area.left).toBeGreaterThan(180)
  })

  test('a line with very many points keeps its peaks when it is downsampled', { tags: ['slow'] }, () => {
    const points = Array.from({ length: 100_000 }, (_, i): ChartPoint => [i, i === 54_321 ? 9 : i % 2])
    const { curves } = layOutChart(chartModel([curve('timeouts', points)]), CHART_SPACE)
    expect(curves[0]?.points.length).toBeLessThan(2 * CHART_SPACE.width)
    expect(curves[0]?.points.some(({ point }) => point[1] === 9)).toBe(true)
  })

  test('for any curves, all points and labels are inside the chart and all ticks have a finite position', async () => {
    const axis = fc.record({
      label: fc.constant('x'),
      scale: fc.constantFrom('linear' as const, 'log2' as const, 'log10' as const),
    })
    const number = fc.double({ min: -1e6, max: 1e6, noNaN: false })
    const anyCurve = fc.record({
      points: fc.array(fc.tuple(number, number), { maxLength: 20 }),
      shape: fc.constantFrom('line' as const, 'bars' as const),
      tone: fc.constantFrom('now' as const, 'reference' as const),
      pale: fc.boolean(),
    })
    await fc.assert(
      fc.property(fc.array(anyCurve, { maxLength: 6 }), axis, axis, fc.boolean(), (curves, x, y, small) => {
        const named = curves.map((one, mark): ChartCurve => ({ ...one, name: `curve ${mark}`, mark }))
        const { labels, curves: placed, ...axes } = layOutChart(chartModel(named, x, y), { ...CHART_SPACE, small })
        const positions = placed.flatMap(({ points }) => points)
        for (const { x: left, y: top } of [...positions, ...labels]) {
          expect(left).toBeGreaterThanOrEqual(-1)
          expect(left).toBeLessThanOrEqual(CHART_SPACE.width + 1)
          expect(top).toBeGreaterThanOrEqual(-1)
          expect(top).toBeLessThanOrEqual(CHART_SPACE.height + 1)
        }
        for (const { value } of axes.x.ticks) expect(Number.isFinite(axes.x.at(value))).toBe(true)
      }),
    )
  })

  test('labels that are pushed apart keep their order and a minimum distance', async () => {
    const positions = fc.array(fc.double({ min: 0, max: 300, noNaN: true }), { maxLength: 12 })
    await fc.assert(
      fc.property(positions, (unsorted) => {
        const sorted = [...unsorted].sort((a, b) => a - b)
        const result = spreadPositionsApart(sorted, 18, 300)
        expect(result).toHaveLength(sorted.length)
        for (let i = 1; i < result.length; i++) {
          expect((result[i] as number) - (result[i - 1] as number)).toBeGreaterThanOrEqual(18 - 1e-9)
        }
        expect(result.at(-1) ?? 0).toBeLessThanOrEqual(300)
      }),
    )
  })
})

describe('reading values from a chart', () => {
  const shown = chartModel([
    curve('measured', [
      [8, 1.4],
      [64, 2.9],
    ]),
    curve(
      'published',
      [
        [64, 2.8],
        [256, 3.84],
      ],
      { tone: 'reference' },
    ),
    curve(
      'upright',
      [
        [9, 0],
        [9, 1],
      ],
      { tone: 'reference' },
    ),
  ])

  test('there is a reading for every x value of every line, in ascending order', () => {
    const readings = getChartValuesByX(shown)
    expect(readings.map(({ x }) => x)).toEqual([8, 64, 256])
    expect(formatChartValuesAtX(shown, readings[1] as (typeof readings)[0])).toBe(
      'share 64: measured 2.9, published 2.8 (share)',
    )
  })

  test('the pointer selects the reading that is nearest on screen', () => {
    const readings = getChartValuesByX(shown)
    const at = (x: number) => Math.log2(x) * 100
    expect([0, 449, 451, 5000].map((position) => findIndexOfNearestX(readings, position, at))).toEqual([0, 0, 1, 2])
    expect(findIndexOfNearestX([], 10, at)).toBe(-1)
  })

  test('the keys move between readings and stop at the ends', () => {
    const to = (key: string, from: number) => pointIndexAfterKeyPress(key, from, 40)
    expect([to('ArrowRight', 3), to('ArrowLeft', 0), to('PageUp', 3), to('End', 3), to('Home', 3)]).toEqual([
      4, 0, 7, 39, 0,
    ])
    expect([to('a', 3), to('constructor', 3)]).toEqual([undefined, undefined])
  })

  test('the text description gives the start and end of each curve', () => {
    expect(describeChart(shown)).toMatchInlineSnapshot(
      `"Paths: share versus share. measured: from 1.4 at 8 to 2.9 at 64. published: from 2.8 at 64 to 3.84 at 256. upright: vertical line at 9."`,
    )
  })

  test('the sources of dashed lines are listed per curve if they differ', () => {
    const of = (...sources: string[]) =>
      formatChartCitations(chartModel(sources.map((source, i) => curve(`c${i}`, [], { source }))))
    expect(of('table II', 'table II')).toHaveLength(1)
    expect(of('table II', 'table II')).toMatchInlineSnapshot(`
      [
        "Source of dashed lines: table II.",
      ]
    `)
    expect(of('table II', 'theory')).toEqual(['c0: table II.', 'c1: theory.'])
  })
})

describe('the colors of an exported chart', () => {
  const css = readFileSync('src/app/styles/tokens.css', 'utf8')
  const light = css.slice(css.indexOf('[data-theme="light"]'), css.indexOf('[data-theme="dark"]'))

  test.each(Object.entries(LIGHT_THEME_COLORS))('--%s is %s in the light theme', (name, value) => {
    expect(new RegExp(`--${name}: (#[0-9a-f]+);`).exec(light)?.[1]).toBe(value)
  })
})
