import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { clipCurve, isPointInBounds, viewportBounds } from '../../../src/scene/graphics/camera.ts'
import { pointOnCurve } from '../../../src/scene/graphics/geometry.ts'

const box = viewportBounds({ width: 400, height: 300 })
const coordinate = fc.integer({ min: -2000, max: 2000 })
const point = fc.record({ x: coordinate, y: coordinate })
const curve = fc.record({ from: point, control: point, to: point })
const samples = Array.from({ length: 400 }, (_, i) => i / 399)

describe('clipping a curve to the screen', () => {
  test('a curve that is entirely inside is unchanged', () => {
    const inside = { from: { x: 10, y: 10 }, control: { x: 200, y: 200 }, to: { x: 300, y: 20 } }
    expect(clipCurve(inside, box)).toBe(inside)
  })

  test('a curve that is entirely outside is removed', () => {
    const above = { from: { x: 0, y: -10 }, control: { x: 200, y: -300 }, to: { x: 300, y: -20 } }
    expect(clipCurve(above, box)).toBeUndefined()
  })

  test('a straight line across the screen is clipped at both edges', () => {
    const across = { from: { x: -600, y: 150 }, control: { x: 200, y: 150 }, to: { x: 1000, y: 150 } }
    const part = clipCurve(across, box)
    expect(part?.from.x).toBeCloseTo(0)
    expect(part?.to.x).toBeCloseTo(400)
  })

  test('the clipped curve contains every visible point, and its ends are on screen', { tags: ['slow'] }, async () => {
    await fc.assert(
      fc.property(curve, (whole) => {
        const part = clipCurve(whole, box)
        // A curve that only touches the edge need not be drawn.
        const inner = viewportBounds({ width: 400, height: 300 }, -1e-3)
        const inside = samples.map((t) => pointOnCurve(whole, t)).filter((at) => isPointInBounds(inner, at))
        if (part === undefined) {
          expect(inside).toEqual([])
          return
        }
        const near = viewportBounds({ width: 400, height: 300 }, 1e-6)
        expect(isPointInBounds(near, part.from) && isPointInBounds(near, part.to)).toBe(true)
        const onPart = samples.map((t) => pointOnCurve(part, t))
        // The tolerance is the largest distance between two consecutive samples of the clipped curve.
        const gap = Math.max(
          ...onPart.slice(1).map((at, i) => {
            const before = onPart[i] as { x: number; y: number }
            return Math.hypot(at.x - before.x, at.y - before.y)
          }),
        )
        for (const at of inside) {
          const away = Math.min(...onPart.map((item) => Math.hypot(item.x - at.x, item.y - at.y)))
          expect(away).toBeLessThanOrEqual(gap + 1e-6)
        }
      }),
    )
  })
})
