import { expect, test } from 'vitest'
import { placeChartLabels } from '../../../../src/ui/chart/labels.ts'

test('the label of a line that ends early does not cover the other lines', () => {
  const placed = [100, 200, 500].map((x, i) => ({
    curve: {
      name: `line ${i}`,
      shape: 'line',
      points: [
        [0, 0],
        [x, i],
      ],
    },
    points: [{ x, y: 100 * i }],
  }))
  const space = { width: 600, height: 400, fontSize: 12, measure: (text) => 6 * text.length }
  const labels = placeChartLabels(
    placed.map(({ curve }) => curve),
    space,
    0,
  ).place(placed, { left: 0, right: 500, top: 0, bottom: 400 })
  expect(labels.map(({ markerX }) => markerX > 500)).toEqual([true, true, true])
})
