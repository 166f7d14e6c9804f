import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  createStepAxis,
  MAX_VISIBLE_STEPS,
  sliceSortedListByKeyRange,
  visibleStepRangeForCursor,
} from '../../../src/scene/timeline/stepAxis.ts'

const trace = fc.integer({ min: 0, max: 200_000 })
const walk = fc.tuple(trace, fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 1, maxLength: 30 }))

describe('the window of steps', () => {
  test('always shows the cursor, lies within the trace and is never too long', async () => {
    await fc.assert(
      fc.property(walk, ([length, fractions]) => {
        let window = visibleStepRangeForCursor(undefined, 0, length)
        for (const fraction of fractions) {
          const cursor = Math.round(fraction * length)
          window = visibleStepRangeForCursor(window, cursor, length)
          expect(window.first).toBeGreaterThanOrEqual(0)
          expect(window.first).toBeLessThanOrEqual(cursor)
          expect(window.last).toBeGreaterThanOrEqual(cursor)
          expect(window.last).toBeLessThanOrEqual(length)
          expect(window.last - window.first).toBe(Math.min(length, MAX_VISIBLE_STEPS))
        }
      }),
    )
  })

  test('is reused if the cursor has not moved', async () => {
    await fc.assert(
      fc.property(walk, ([length, fractions]) => {
        let window = visibleStepRangeForCursor(undefined, 0, length)
        for (const fraction of fractions) {
          const cursor = Math.round(fraction * length)
          window = visibleStepRangeForCursor(window, cursor, length)
          expect(visibleStepRangeForCursor(window, cursor, length)).toBe(window)
        }
      }),
    )
  })

  test('shifts only rarely while stepping through a long trace', () => {
    let window = visibleStepRangeForCursor(undefined, 0, 2000)
    let shifts = 0
    for (let cursor = 1; cursor <= 2000; cursor++) {
      const next = visibleStepRangeForCursor(window, cursor, 2000)
      if (next !== window) shifts++
      window = next
    }
    expect(shifts).toBeLessThan(2000 / (MAX_VISIBLE_STEPS / 2))
  })

  test('does not shift again when stepping back and forth at its edge', () => {
    const window = visibleStepRangeForCursor(visibleStepRangeForCursor(undefined, 0, 2000), MAX_VISIBLE_STEPS - 1, 2000)
    for (const cursor of [-1, 1, 0]) {
      expect(visibleStepRangeForCursor(window, MAX_VISIBLE_STEPS - 1 + cursor, 2000)).toBe(window)
    }
  })
})

describe('the axis', () => {
  test('converts a step to a position and back', () => {
    const axis = createStepAxis({ first: 40, last: 140 }, 1064)
    for (let step = 40; step <= 140; step++) expect(axis.stepAt(axis.x(step))).toBe(step)
  })

  test('stays within its window', () => {
    const axis = createStepAxis({ first: 40, last: 140 }, 1064)
    expect(axis.stepAt(-50)).toBe(40)
    expect(axis.stepAt(5000)).toBe(140)
  })

  test('exists even for a recording without steps', () => {
    expect(createStepAxis({ first: 0, last: 0 }, 100).x(0)).toBe(0)
  })
})

test('between() returns the same items as a filter', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 50 })), fc.nat(50), fc.nat(50), (keys, first, last) => {
      const items = keys.toSorted((a, b) => a - b)
      expect(sliceSortedListByKeyRange(items, first, last, (key) => key)).toEqual(
        items.filter((key) => key >= first && key <= last),
      )
    }),
  )
})
