import { expect, test } from 'vitest'
import { layOutJobFigure } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'

test('a reducer with one key has a line for it, although six other reducers need space too', () => {
  const job = { maps: 4, reducers: 7, keys: [4, 0, 2, 5, 1, 1, 0], hasNodes: false }
  const { reduceRows, titleHeight, pairFontSize } = layOutJobFigure({ width: 1366, height: 552 }, 1, job, 'shuffle')
  expect(reduceRows[4].height - titleHeight).toBeGreaterThan(1.5 * pairFontSize)
})
