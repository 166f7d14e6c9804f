import { describe, expect, test } from 'vitest'
import { layOutGanttBars } from '../../../src/scene/timeline/gantt.ts'
import type { GanttTaskBar } from '../../../src/scene/timeline/spaceTimeLayout.ts'
import { createStepAxis } from '../../../src/scene/timeline/stepAxis.ts'

const bar = (id: string, address: string, from: number, to: number): GanttTaskBar => ({
  id,
  address,
  from,
  to,
  label: id,
  tone: 'plain',
})
const axis = createStepAxis({ first: 0, last: 100 }, 1000, false)
const band = { top: 10, bottom: 100 }

describe('bars on the lanes of the timeline', () => {
  test('a bar is on its node’s lane, from its first step to its last', () => {
    const [first, second] = layOutGanttBars(
      [bar('m0', 'w1', 10, 20), bar('m1', 'w2', 30, 60)],
      ['w1', 'w2'],
      axis,
      band,
      100,
    )
    expect([first?.x1, first?.x2]).toEqual([axis.x(10), axis.x(20)])
    expect([second?.x1, second?.x2]).toEqual([axis.x(30), axis.x(60)])
    expect(second?.y).toBeGreaterThan((first?.y ?? 0) + (first?.height ?? 0))
  })

  test('an unfinished bar ends where the recording ends', () => {
    const [mark] = layOutGanttBars([bar('m0', 'w1', 10, Number.POSITIVE_INFINITY)], ['w1'], axis, band, 40)
    expect(mark?.x2).toBe(axis.x(40))
  })

  test('overlapping bars share the lane’s height without covering each other', () => {
    const marks = layOutGanttBars(
      [bar('m0', 'w1', 10, 50), bar('m1', 'w1', 20, 40), bar('m2', 'w1', 50, 60)],
      ['w1', 'w2'],
      axis,
      band,
      100,
    )
    const [m0, m1, m2] = marks
    expect(m1?.y).toBeGreaterThanOrEqual((m0?.y ?? 0) + (m0?.height ?? 0))
    // The last bar overlaps no other bar, so it gets the full height of the lane.
    expect(m2?.y).toBe(m0?.y)
    expect(m2?.height).toBeGreaterThan(2 * (m0?.height ?? 0))
  })

  test('bars outside the window or on collapsed lanes are omitted', () => {
    const window = createStepAxis({ first: 50, last: 100 }, 1000, false)
    const bars = [bar('before', 'w1', 10, 40), bar('into', 'w1', 40, 70), bar('folded', 'w9', 60, 70)]
    const marks = layOutGanttBars(bars, ['w1'], window, band, 100)
    expect(marks.map(({ id }) => id)).toEqual(['into'])
    expect(marks[0]?.x1).toBe(0)
  })
})
