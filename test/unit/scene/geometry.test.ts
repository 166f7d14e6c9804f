import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  type BezierCurve,
  curveSection,
  curveToSvgPath,
  distance,
  pointOnCurve,
} from '../../../src/scene/graphics/geometry.ts'

const coordinate = fc.integer({ min: -500, max: 500 })
const point = fc.record({ x: coordinate, y: coordinate })
const curve: fc.Arbitrary<BezierCurve> = fc.oneof(
  fc.record({ from: point, control: point, to: point }),
  fc.record({ from: point, control: point, control2: point, to: point }),
)
const share = fc.double({ min: 0, max: 1, noNaN: true })

describe('quadratic and cubic curves', () => {
  test('a curve starts and ends at its endpoints', async () => {
    await fc.assert(
      fc.property(curve, (item) => {
        expect(distance(pointOnCurve(item, 0), item.from)).toBeLessThan(1e-6)
        expect(distance(pointOnCurve(item, 1), item.to)).toBeLessThan(1e-6)
      }),
    )
  })

  test('a section of a curve follows the original curve', async () => {
    await fc.assert(
      fc.property(curve, share, share, share, (one, a, b, t) => {
        const [start, end] = [Math.min(a, b), Math.max(a, b)]
        const part = curveSection(one, start, end)
        expect(distance(pointOnCurve(part, t), pointOnCurve(one, start + (end - start) * t))).toBeLessThan(1e-6)
      }),
    )
  })

  test('a curve is formatted as the matching SVG path command', () => {
    const from = { x: 0, y: 0 }
    const to = { x: 10, y: 10 }
    const control = { x: 5, y: 0 }
    expect(curveToSvgPath({ from, control, to })).toBe('M0 0Q5 0 10 10')
    expect(curveToSvgPath({ from, control, control2: { x: 5, y: 10 }, to })).toBe('M0 0C5 0 5 10 10 10')
  })
})
