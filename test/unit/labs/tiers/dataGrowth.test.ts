import { expect, test } from 'vitest'
import { buildDataGrowthChart } from '../../../../src/labs/tiers/pages/data-growth/chart.ts'
import { formatDataGrowthHeadline } from '../../../../src/labs/tiers/pages/data-growth/headline.ts'
import { firstYearWithTooFewMachines, projectDataGrowth } from '../../../../src/page-models/tiers/data-growth/growth.ts'
import { growthRatesInSelectedChart } from '../../../../src/page-models/tiers/data-growth/growthRates.ts'
import {
  DATA_GROWTH_SLIDER_VALUES,
  dataGrowthUrlCodec,
} from '../../../../src/page-models/tiers/data-growth/urlState.ts'
import { describeChart } from '../../../../src/ui/chart/chartModel.ts'

test('S1, White, Hadoop: The Definitive Guide: reading a terabyte takes over 2.5 hours on one disk, and under 2 minutes on 100 disks', () => {
  expect(projectDataGrowth({ ...dataGrowthUrlCodec.defaults, data_tb: 1 }, 2010)).toMatchObject({
    alone_s: 10_000,
    together_s: 100,
    toHold: 1,
  })
})

test('S1, slide 37: from 2010 to 2015, every data curve rises above Moore’s law on a linear axis', () => {
  const { x, y, curves } = buildDataGrowthChart(dataGrowthUrlCodec.read('show=science'))
  expect([x.from, x.to, y.scale]).toEqual([2010, 2015, 'linear'])
  expect(curves.map(({ points }) => points.at(-1)[1].toFixed(1))).toEqual(['32.0', '18.9', '9.8', '5.7'])
})

test('S1: a rate is assumed unless it is published, and a changed rate loses its source', () => {
  const assumed = (url) =>
    growthRatesInSelectedChart(dataGrowthUrlCodec.read(url)).flatMap(({ id, source }) => (source ? [] : [id]))
  expect(assumed('show=science')).toEqual(['sequencers', 'accelerators'])
  expect(assumed('show=pass')).toEqual([])
  expect(assumed('show=pass&rate_percent=30')).toEqual(['speed'])
})

test('S1, White: extrapolating twenty years back gives the disk of 1990, with 1,370 MB and 4.4 MB/s', () => {
  const { disk_bytes, rate_bytes_s } = projectDataGrowth(dataGrowthUrlCodec.defaults, 1990)
  expect(disk_bytes / 1370e6).toBeCloseTo(1, 1)
  expect(rate_bytes_s / 4.4e6).toBeCloseTo(1, 1)
})

test('S1: the first year in which a scan takes more than a day follows from the data size, transfer rate and number of machines', () => {
  // One disk reads 8.64 TB per day, and the data grows through 1, 2, 4, 8 and 16 TB.
  const doubling = { ...dataGrowthUrlCodec.defaults, data_tb: 1, data_percent: 100, rate_percent: 0 }
  expect([1, 2, 100].map((machines) => firstYearWithTooFewMachines(doubling, 'toRead', machines))).toEqual([
    2014, 2015, 2020,
  ])
  expect(firstYearWithTooFewMachines({ ...doubling, rate_mb_s: 10 }, 'toRead', 1)).toBe(2010)
  expect(firstYearWithTooFewMachines({ ...doubling, data_percent: 0 }, 'toRead', 1)).toBeUndefined()
  expect(formatDataGrowthHeadline({ ...doubling, data_percent: 0 })).toMatchInlineSnapshot(
    `"In 2020, one machine needs 2.8 hours to scan 1 TB of data. Even in 2030, a scan takes at most a day."`,
  )
})

test('S1: a faster disk postpones that year from 2020 to 2022, and 200 machines read the data in 4.2 minutes', () => {
  const faster = {
    ...dataGrowthUrlCodec.defaults,
    rate_mb_s:
      DATA_GROWTH_SLIDER_VALUES.rate_mb_s[
        DATA_GROWTH_SLIDER_VALUES.rate_mb_s.indexOf(dataGrowthUrlCodec.defaults.rate_mb_s) + 1
      ],
  }
  expect(
    [dataGrowthUrlCodec.defaults, faster].map((settings) => firstYearWithTooFewMachines(settings, 'toRead', 1)),
  ).toEqual([2020, 2022])
  expect(formatDataGrowthHeadline(dataGrowthUrlCodec.defaults)).toMatchInlineSnapshot(
    `"In 2020, one machine needs 1.2 days to scan 48 TB of data. From *2020* on, a scan takes more than a day."`,
  )
  const { together_s } = projectDataGrowth({ ...faster, machines: 200 }, faster.year)
  expect(together_s / 60).toBeCloseTo(4.2, 1)
})

test('the chart formats years without separators, and sizes with their units', () => {
  const picture = buildDataGrowthChart({ ...dataGrowthUrlCodec.defaults, show: 'size' })
  expect(picture.curves.slice(0, 3).map(({ points }) => points[0])).toEqual([
    [2010, 500e9],
    [2010, 1e12],
    [2010, 100e12],
  ])
  expect(describeChart(picture)).toMatchInlineSnapshot(
    `"Data size: Data size and disk capacity (log scale) versus Year (projected, not measured). data: from 500 GB at 2010 to 4.7 PB at 2030. 1 machine: from 1 TB at 2010 to 720 TB at 2030. 100 machines: from 100 TB at 2010 to 72 PB at 2030. 2020: vertical line at 2020."`,
  )
})

test('the URL keeps the values, and reports values that no slider offers', () => {
  const settings = { ...dataGrowthUrlCodec.defaults, data_tb: 0.02, machines: 10_000 }
  expect(dataGrowthUrlCodec.parse(dataGrowthUrlCodec.format(settings))).toEqual({ state: settings, errors: [] })
  const refused = dataGrowthUrlCodec.parse('machines=0')
  expect(refused).toEqual({ state: dataGrowthUrlCodec.defaults, errors: [expect.stringContaining('machines')] })
  expect(refused.errors[0]).toMatchInlineSnapshot(`"“0” is not a valid value for “machines”."`)
})
