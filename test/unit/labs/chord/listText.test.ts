import { expect, test } from 'vitest'
import { listText } from '../../../../src/labs/chord/listText.ts'

test('a list is truncated to the available width, but always keeps its first entry', () => {
  expect(listText([], 12)).toBe('nil')
  expect(listText([15, 20, 32], 12)).toBe('15, 20, 32')
  expect(listText([15, 20, 32, 35, 44], 12)).toBe('15, 20, 32 …')
  expect(listText([108, 109, 124], 12)).toBe('108, 109 …')
  expect(listText([1_030_158, 22_151], 6)).toBe('1030158 …')
})
