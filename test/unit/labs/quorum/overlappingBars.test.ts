import { expect, test } from 'vitest'
import { assignRowsToOverlappingBars } from '../../../../src/labs/quorum/history/overlappingBars.ts'

test('overlapping bars share the height, and a bar that overlaps no other gets all of it', () => {
  const bars = [
    { from: 10, to: 50 },
    { from: 20, to: 40 },
    { from: 50, to: 60 },
  ]
  expect(assignRowsToOverlappingBars(bars)).toEqual([
    { row: 0, count: 2 },
    { row: 1, count: 2 },
    { row: 0, count: 1 },
  ])
})
