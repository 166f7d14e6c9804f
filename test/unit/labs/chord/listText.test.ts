import { expect, test } from 'vitest'
import { formatIdList } from '../../../../src/labs/chord/layout/formatIdList.ts'

test('a list is truncated to the available width, but always keeps its first entry', () => {
  expect(formatIdList([], 12)).toBe('nil')
  expect(formatIdList([15, 20, 32], 12)).toBe('15, 20, 32')
  expect(formatIdList([15, 20, 32, 35, 44], 12)).toBe('15, 20, 32 …')
  expect(formatIdList([108, 109, 124], 12)).toBe('108, 109 …')
  expect(formatIdList([1_030_158, 22_151], 6)).toBe('1030158 …')
})
