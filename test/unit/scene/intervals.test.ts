import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  layOutOperationIntervals,
  type OperationBarPosition,
  type OperationTimeInterval,
} from '../../../src/labs/quorum/history/intervalLayout.ts'

const SIZE = { available: 300, rowHeight: 40 } as const
const interval = (id: number, lane: string, from: number, to: number, labelWidth = 20): OperationTimeInterval => ({
  id,
  lane,
  from,
  to,
  labelWidth,
})

/** Intervals whose endpoints are all at different steps, as is true of operations. */
const intervals = fc.uniqueArray(fc.integer({ min: 1, max: 400 }), { minLength: 2, maxLength: 24 }).chain((steps) =>
  fc.tuple(
    ...Array.from({ length: steps.length >> 1 }, (_, i) =>
      fc
        .tuple(fc.constantFrom('a', 'b', 'c'), fc.integer({ min: 0, max: 120 }), fc.boolean())
        .map(([lane, labelWidth, open]) => {
          const [from, to] = [steps[2 * i] as number, steps[2 * i + 1] as number]
          return interval(i, lane, Math.min(from, to), open ? Infinity : Math.max(from, to), labelWidth)
        }),
    ),
  ),
)

describe('the layout of intervals', () => {
  test('endpoints are in step order, and labels are neither clipped nor overlapping', async () => {
    await fc.assert(
      fc.property(intervals, (all) => {
        const { marks, width } = layOutOperationIntervals(all, ['a', 'b', 'c'], SIZE)
        const ends = all.flatMap(({ id, from, to }) => {
          const mark = marks.get(id)
          if (mark === undefined) throw new Error(`${id} is not drawn`)
          return [
            { step: from, x: mark.x1 },
            { step: to, x: mark.x2 },
          ]
        })
        ends.sort((a, b) => a.step - b.step)
        ends.slice(1).forEach(({ step, x }, i) => {
          const before = ends[i] as { step: number; x: number }
          if (step > before.step) expect(x).toBeGreaterThan(before.x)
          else expect(x).toBe(before.x)
        })
        for (const y of new Set([...marks.values()].map((mark) => mark.y))) {
          const row = all.filter(({ id }) => marks.get(id)?.y === y)
          const extents = row.map(({ id, labelWidth }) => {
            const { labelX, x2 } = marks.get(id) as OperationBarPosition
            expect(labelX).toBeGreaterThanOrEqual(0)
            expect(Math.max(x2, labelX + labelWidth)).toBeLessThanOrEqual(width + 1e-9)
            return { from: labelX, to: Math.max(x2, labelX + labelWidth) }
          })
          extents.sort((a, b) => a.from - b.from)
          extents.slice(1).forEach(({ from }, i) => {
            expect(from).toBeGreaterThanOrEqual((extents[i]?.to ?? 0) - 1e-9)
          })
        }
      }),
    )
  })

  test('overlapping intervals in one lane get separate rows', () => {
    const { marks, lanes, height } = layOutOperationIntervals(
      [interval(1, 'a', 1, 5), interval(2, 'a', 3, 8), interval(3, 'a', 9, 10), interval(4, 'b', 2, 4)],
      ['a', 'b'],
      SIZE,
    )
    expect([1, 2, 3, 4].map((id) => marks.get(id)?.y)).toEqual([0, 40, 0, 80])
    expect(lanes).toEqual([
      { name: 'a', y: 0, rows: 2 },
      { name: 'b', y: 80, rows: 1 },
    ])
    expect(height).toBe(120)
  })

  test('the layout fills the available width, and grows if a label needs more', () => {
    expect(layOutOperationIntervals([interval(1, 'a', 1, 5)], ['a'], SIZE).marks.get(1)).toMatchObject({
      x1: 10,
      x2: 290,
    })
    const words = layOutOperationIntervals([interval(1, 'a', 1, 5, 400)], ['a'], SIZE)
    expect(words.width).toBeGreaterThan(400)
  })

  test('labels that do not fit side by side are placed in separate rows, within the available width', () => {
    const { width, marks } = layOutOperationIntervals(
      [interval(1, 'a', 1, 5, 200), interval(2, 'a', 6, 9, 200)],
      ['a'],
      SIZE,
    )
    expect(width).toBe(SIZE.available)
    expect(marks.get(1)).toMatchObject({ x1: 10, labelX: 10, y: 0 })
    expect(marks.get(2)).toMatchObject({ x2: 290, labelX: 100, y: 40 })
  })

  test('a step between two endpoints is placed between them, and a step outside all intervals is at the edge', () => {
    const { x, marks, width } = layOutOperationIntervals(
      [interval(1, 'a', 10, 20), interval(2, 'a', 30, 40)],
      ['a'],
      SIZE,
    )
    const end = marks.get(1)?.x2 ?? 0
    const next = marks.get(2)?.x1 ?? 0
    expect(x(20)).toBe(end)
    expect(x(25)).toBeCloseTo((end + next) / 2)
    expect([x(0), x(41)]).toEqual([0, width])
  })

  test('an unfinished interval ends after all other intervals', () => {
    const { x, marks } = layOutOperationIntervals(
      [interval(1, 'a', 1, Infinity), interval(2, 'b', 2, 3)],
      ['a', 'b'],
      SIZE,
    )
    expect(marks.get(1)?.x2).toBeGreaterThan(marks.get(2)?.x2 ?? 0)
    expect(x(3)).toBe(marks.get(2)?.x2)
    expect(x(9)).toBeGreaterThan(x(3))
    expect(x(9)).toBeLessThan(marks.get(1)?.x2 ?? 0)
  })
})
