import { expect, test } from 'vitest'
import { buildAccessTimeChart } from '../../../../src/labs/mapreduce/pages/sequential-access/chart.ts'
import { describeAccessTimes } from '../../../../src/labs/mapreduce/pages/sequential-access/comparisonText.ts'
import {
  scanVsSeekBreakEvenPercent,
  sequentialScanSeconds,
  totalRandomAccessSeconds,
} from '../../../../src/page-models/mapreduce/scan/accessTimes.ts'
import { databaseWorkloadUrlCodec } from '../../../../src/page-models/mapreduce/scan/urlState.ts'
import { numbersIn } from '../../../support/numbersIn.ts'

test('R7, Doug Cutting’s terabyte (stuartsierra.com, 17 April 2008): updating 1% by random access takes 35 days, and a scan takes 5.6 hours', () => {
  expect(totalRandomAccessSeconds(databaseWorkloadUrlCodec.defaults) / 86_400).toBeCloseTo(34.7, 1)
  expect(sequentialScanSeconds(databaseWorkloadUrlCodec.defaults) / 3600).toBeCloseTo(5.56, 2)
  const text = describeAccessTimes(databaseWorkloadUrlCodec.defaults).join(' ')
  expect(numbersIn(text)).toEqual(expect.arrayContaining([1, 35, 5.6, 150, 0.0067]))
  expect(text).toMatchInlineSnapshot(
    `"Updating 1% of the records by random access takes 35 days. A sequential scan of all records takes 5.6 hours: 150 times as fast. The scan is faster if more than 0.0067% of the records change."`,
  )
})

test('0.0001% of the records take 5 minutes, and all records take 35 days on a solid-state disk', () => {
  expect(totalRandomAccessSeconds({ ...databaseWorkloadUrlCodec.defaults, percent: 0.0001 }) / 60).toBeCloseTo(5, 1)
  expect(
    totalRandomAccessSeconds({ ...databaseWorkloadUrlCodec.defaults, percent: 100, seek_ms: 0.1 }) / 86_400,
  ).toBeCloseTo(35, 0)
})

test('at the break-even point, both methods take the same time for any number of records', () => {
  for (const update of [
    databaseWorkloadUrlCodec.defaults,
    { ...databaseWorkloadUrlCodec.defaults, records: 500, bytes: 1e6 },
    { ...databaseWorkloadUrlCodec.defaults, seek_ms: 0.1 },
  ]) {
    const at = { ...update, percent: scanVsSeekBreakEvenPercent(update) }
    expect(totalRandomAccessSeconds(at) / sequentialScanSeconds(at)).toBeCloseTo(1, 9)
  }
  expect(scanVsSeekBreakEvenPercent({ ...databaseWorkloadUrlCodec.defaults, records: 7 })).toBe(
    scanVsSeekBreakEvenPercent(databaseWorkloadUrlCodec.defaults),
  )
})

test('the URL keeps every value, and invalid values fall back to the example', () => {
  const update = { records: 5e6, bytes: 2000, percent: 0.3, seek_ms: 4, rate_mb_s: 250 }
  expect(databaseWorkloadUrlCodec.read(databaseWorkloadUrlCodec.format(update))).toEqual(update)
  expect(databaseWorkloadUrlCodec.read('percent=-1&bytes=none&seek_ms=4')).toEqual({
    ...databaseWorkloadUrlCodec.defaults,
    seek_ms: 4,
  })
})

test('the chosen percentage is a point on the curves, so that the keyboard can step from it', () => {
  const [oneByOne] = buildAccessTimeChart({ ...databaseWorkloadUrlCodec.defaults, percent: 1.234 }).curves
  expect(oneByOne?.points.map(([x]) => x)).toContain(1.234)
})
