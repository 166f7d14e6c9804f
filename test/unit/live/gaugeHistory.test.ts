import { expect, test } from 'vitest'
import { hadGaugesSettled } from '../../../src/labs/live/LiveGauges.tsx'

test.each([
  { positions: [0.9], isSettled: true },
  { positions: [0.5, 0.9], isSettled: true },
  { positions: [0.5, 0.88, 0.9], isSettled: false },
])('with changes at $positions, the earlier value is shown: $isSettled', ({ positions, isSettled }) => {
  const marks = positions.map((position) => ({ position }))
  expect(hadGaugesSettled({ sample_s: 10, window_s: 120 }, marks)).toBe(isSettled)
})
