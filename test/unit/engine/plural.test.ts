import { expect, test } from 'vitest'
import { formatCount, formatCountWithSeparators } from '../../../src/engine/text/plural.ts'

test('only a count of 1 takes the singular', () => {
  expect([0, 1, 2].map((count) => formatCount(count, 'ack'))).toEqual(['0 acks', '1 ack', '2 acks'])
  expect([1, 2].map((count) => formatCount(count, 'hash', 'hashes'))).toEqual(['1 hash', '2 hashes'])
})

test('only a grouped count has thousands separators', () => {
  expect(formatCount(12_000, 'state')).toBe('12000 states')
  expect(formatCountWithSeparators(12_000, 'state')).toBe('12,000 states')
  expect(formatCountWithSeparators(1, 'reply', 'replies')).toBe('1 reply')
})
