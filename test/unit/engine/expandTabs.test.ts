import { expect, test } from 'vitest'
import { expandTabs } from '../../../src/engine/text/expandTabs.ts'

test('tabs reach the next tab stop of their line, and spaces stay', () => {
  expect(expandTabs('\tx = 1\t# one\nyy\t\t#   two')).toBe('    x = 1   # one\nyy      #   two')
})
