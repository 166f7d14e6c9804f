import { expect, test } from 'vitest'
import {
  clamp,
  createCrossMarkSvgPath,
  isRectClearOfObstacles,
  overlapArea,
  padRect,
  rectCenter,
  rectCenteredAt,
  rectContains,
} from '../../../src/scene/graphics/geometry.ts'

const square = rectCenteredAt({ x: 5, y: 5 }, 10)

test('padding a rectangle keeps its center', () => {
  expect(padRect(square, 1)).toEqual({ x: -1, y: -1, width: 12, height: 12 })
  expect(rectCenter(padRect(square, 1))).toEqual({ x: 5, y: 5 })
})

test('neighboring rectangles share no point and no area', () => {
  expect([0, 10].map((x) => rectContains(square, { x, y: 0 }))).toEqual([true, false])
  expect([9, 10].map((x) => isRectClearOfObstacles(square, [{ ...square, x }]))).toEqual([false, true])
  expect([9, 10].map((x) => overlapArea(square, { ...square, x }))).toEqual([10, 0])
})

test('clamp prefers the minimum if the range is empty', () => {
  expect([clamp(-1, 0, 2), clamp(1, 0, 2), clamp(3, 0, 2), clamp(1, 5, 2)]).toEqual([0, 1, 2, 5])
})

test('a cross is centered on its point', () => {
  expect(createCrossMarkSvgPath({ x: 5, y: 5 }, 2)).toBe('M3 3l4 4m0 -4l-4 4')
})
