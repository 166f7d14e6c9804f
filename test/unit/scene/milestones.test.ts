import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  type MilestoneLabelConstraints,
  milestonesInStepRange,
  placeMilestones,
  withLabelAtStep,
} from '../../../src/scene/timeline/milestoneLayout.ts'
import { createStepAxis } from '../../../src/scene/timeline/stepAxis.ts'

const labelSpace = (width: number): MilestoneLabelConstraints => ({
  left: -8,
  right: width + 30,
  gap: 8,
  dotGap: 13,
  width: (text) => text.length * 7,
})

/** Milestones at increasing steps, with labels of random length. */
const randomMilestones = fc
  .uniqueArray(fc.record({ step: fc.integer({ min: 0, max: 100 }), length: fc.integer({ min: 1, max: 30 }) }), {
    selector: ({ step }) => step,
    maxLength: 60,
  })
  .map((all) => all.toSorted((a, b) => a.step - b.step))
  .map((all) => all.map(({ step, length }) => ({ step, label: 'm'.repeat(length) })))
const widths = fc.integer({ min: 60, max: 1400 })

function labelsOf(milestones: readonly { step: number; label: string }[], width: number) {
  return placeMilestones(milestones, createStepAxis({ first: 0, last: 100 }, width), labelSpace(width)).flatMap(
    ({ labelX, labelWidth, x }) => (labelX === undefined ? [] : [{ left: labelX, right: labelX + labelWidth, x }]),
  )
}

describe('the labels of milestones', () => {
  test('never overlap', async () => {
    await fc.assert(
      fc.property(randomMilestones, widths, (milestones, width) => {
        const labels = labelsOf(milestones, width)
        labels.slice(1).forEach((label, i) => {
          expect(label.left).toBeGreaterThanOrEqual((labels[i]?.right ?? 0) + 8 - 1e-9)
        })
      }),
    )
  })

  test('stay within the available space', async () => {
    await fc.assert(
      fc.property(randomMilestones, widths, (milestones, width) => {
        for (const { left, right } of labelsOf(milestones, width)) {
          expect(left).toBeGreaterThanOrEqual(-8 - 1e-9)
          expect(right).toBeLessThanOrEqual(width + 30 + 1e-9)
        }
      }),
    )
  })

  test('are placed under their dots', async () => {
    await fc.assert(
      fc.property(randomMilestones, widths, (milestones, width) => {
        for (const { left, right, x } of labelsOf(milestones, width)) {
          expect(left).toBeLessThanOrEqual(x)
          expect(right).toBeGreaterThanOrEqual(x)
        }
      }),
    )
  })

  test('are centered if there is enough space', () => {
    const [label] = labelsOf([{ step: 50, label: 'halfway' }], 1000)
    expect(label).toEqual({ left: 500 - 49 / 2, right: 500 + 49 / 2, x: 500 })
  })

  test('move apart if two are too close to be centered', () => {
    const labels = labelsOf(
      [
        { step: 50, label: '44 adopts 50' },
        { step: 54, label: 'ring repaired' },
      ],
      1000,
    )
    expect(labels).toHaveLength(2)
    expect(labels[0]?.left).toBeLessThan(500 - 42)
    expect(labels[1]?.right).toBeGreaterThan(540 + 45)
  })

  test('keep the last label if not all of them fit', () => {
    const crowd = Array.from({ length: 20 }, (_, i) => ({ step: 80 + i, label: `milestone ${i}` }))
    const placed = placeMilestones(crowd, createStepAxis({ first: 0, last: 100 }, 500), labelSpace(500))
    expect(placed.at(-1)).toMatchObject({ step: 99, text: 'milestone 19' })
    expect(placed.at(-1)?.labelX).toBeDefined()
  })
})

describe('the dots of milestones', () => {
  test('keep a minimum distance unless both have labels', async () => {
    await fc.assert(
      fc.property(randomMilestones, widths, (milestones, width) => {
        const dots = placeMilestones(milestones, createStepAxis({ first: 0, last: 100 }, width), labelSpace(width))
        dots.slice(1).forEach((dot, i) => {
          const before = dots[i]
          if (before === undefined || (before.labelX !== undefined && dot.labelX !== undefined)) return
          expect(dot.x - before.x).toBeGreaterThanOrEqual(13)
        })
      }),
    )
  })
})

test('a window includes the milestones at both of its ends', () => {
  const all = [0, 3, 7, 7, 9].map((step, i) => ({ step, label: `${step}-${i}` }))
  expect(milestonesInStepRange(all, { first: 3, last: 7 }).map(({ label }) => label)).toEqual(['3-1', '7-2', '7-3'])
  expect(milestonesInStepRange(all, { first: 4, last: 6 })).toEqual([])
})

test('a repeated milestone is numbered, even while the recording grows', () => {
  const all = ['get sent', 'get returns 1', 'get sent'].map((label, step) => ({ step, label }))
  const labels = () => milestonesInStepRange(all, { first: 0, last: 9 }).map(({ label }) => label)
  expect(labels()).toEqual(['get sent', 'get returns 1', 'get sent (2)'])
  all.push({ step: 3, label: 'get sent' })
  expect(labels().at(-1)).toBe('get sent (3)')
})

test('the current milestone always has its label, and no label overlaps another', async () => {
  await fc.assert(
    fc.property(randomMilestones, fc.integer({ min: 300, max: 1400 }), (milestones, width) => {
      const space = labelSpace(width)
      const placed = placeMilestones(milestones, createStepAxis({ first: 0, last: 100 }, width), space)
      for (const { step } of placed) {
        const labeled = withLabelAtStep(placed, step, space).filter(({ labelX }) => labelX !== undefined)
        expect(labeled.map((milestone) => milestone.step)).toContain(step)
        const byPosition = labeled.toSorted((a, b) => a.labelX - b.labelX)
        const overlapping = byPosition.filter((a, i) => a.labelX + a.labelWidth > byPosition[i + 1]?.labelX)
        expect(overlapping).toEqual([])
      }
    }),
  )
})
