import { expect, test } from 'vitest'
import { formatCount, formatCountWithSeparators, formatWithSeparators } from '../../../src/engine/text/plural.ts'

test('only a count of 1 takes the singular', () => {
  expect([0, 1, 2].map((count) => formatCount(count, 'ack'))).toEqual(['0 acks', '1 ack', '2 acks'])
  expect([1, 2].map((count) => formatCount(count, 'hash', 'hashes'))).toEqual(['1 hash', '2 hashes'])
})

test('only a grouped count has thousands separators', () => {
  expect(formatCount(12_000, 'state')).toBe('12000 states')
  expect(formatCountWithSeparators(12_000, 'state')).toBe('12,000 states')
  expect(formatCountWithSeparators(1, 'reply', 'replies')).toBe('1 reply')
})

test('a number has the same separators as in the English locale', () => {
  const numbers = [0, 999, 1000, -123, -123_456, 1_234_567, Number.MAX_SAFE_INTEGER, 1234.5678, 1e21, 10n ** 20n]
  expect(numbers.map(formatWithSeparators)).toEqual(numbers.map((number) => number.toLocaleString('en')))
})
