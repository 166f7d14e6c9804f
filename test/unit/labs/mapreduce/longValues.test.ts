import { expect, test } from 'vitest'
import { wrapReducerRows } from '../../../../src/labs/mapreduce/layout/text/wrappedKeyGroups.ts'
import { pairValueForDisplay } from '../../../../src/protocols/mapreduce/data/byteStrings.ts'

const rowOf = (values, sum?: number) => ({ word: 'u2', values, fresh: [], sum })
const LONG_ROW = rowOf(['["order","ink"]', '["user","Bob"]'], 123456)
const linesOf = (maxLines) => wrapReducerRows([LONG_ROW], 20, maxLines)?.[0].lines.map(({ text }) => text)

test('a reducer wraps long values, and omits the result before it omits a value', () => {
  expect(linesOf(3)).toEqual(['→ [["order","ink"],', '["user","Bob"]]', '→ 123456'])
  expect(linesOf(2)).toEqual(['→ [["order","ink"],', '["user","Bob"]]'])
  expect(linesOf(1)).toBeUndefined()
})

test('a reducer does not wrap rows that fit, or a value that is wider than the box', () => {
  expect(wrapReducerRows([rowOf([1, 3], 4)], 20, 5)).toBeUndefined()
  expect(wrapReducerRows([rowOf(['x'.repeat(30)])], 20, 5)).toBeUndefined()
})

test.each([
  ['[0.43333333333333335,[1]]', '[0.433,[1]]'],
  ['[-2.6999999999999997,1.2345e-9]', '[-2.7,1.2345e-9]'],
  ['["v1.23456",1.23456]', '["v1.23456",1.235]'],
  ['\t[1.23456]', '[1.23456]'],
])('the figure rounds the numbers of a list, but not those in a string: %j', (value, shown) => {
  expect(pairValueForDisplay(value)).toBe(shown)
})
