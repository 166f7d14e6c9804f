import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { ringNodeRadius } from '../../../../src/labs/dht/ring/ringNodes.ts'
import { getRingMarkSizes } from '../../../../src/labs/dht/ring/ringSizes.ts'
import { spreadCloseRingNodes } from '../../../../src/labs/dht/ring/spreadCloseRingNodes.ts'
import { clockwiseAngle, ringIdAtPoint, ringPointAtId } from '../../../../src/scene/graphics/ringGeometry.ts'
import { layOutTruePositionTicks } from '../../../../src/scene/graphics/truePositionTicks.ts'

const layoutOf = (ids, size, radius = 240) =>
  spreadCloseRingNodes({ centre: { x: 0, y: 0 }, radius, size, sizes: getRingMarkSizes({ zoom: 1 }) }, ids)

test('a ring without close nodes is drawn to scale', () => {
  expect(layoutOf([1, 8, 14, 21, 32, 38, 42, 48, 51, 56], 64).spread).toBeUndefined()
})

test.each([[[8, 32, 55, 56]], [[0, 1, 30, 63]]])('the adjacent nodes of %j keep their full size', (ids) => {
  expect(ids.map((_, i) => ringNodeRadius(layoutOf(ids, 64), ids, i))).toEqual([18, 18, 18, 18])
})

test('a stretched ring keeps the order of identifiers, and a point leads back to its identifier', async () => {
  const nodes = fc.uniqueArray(fc.nat(127), { minLength: 2, maxLength: 16 })
  const property = fc.property(nodes, fc.nat(127), (ids, id) => {
    const layout = layoutOf(ids, 128)
    expect(clockwiseAngle(layout, id, (id + 1) % 128)).toBeGreaterThan(0)
    expect(clockwiseAngle(layout, id, id)).toBeCloseTo(2 * Math.PI)
    expect(Math.round(ringIdAtPoint(layout, ringPointAtId(layout, id))) % 128).toBe(id)
  })
  await fc.assert(property, { seed: 1 })
})

test.each([
  [[6, 10, 12], 64, 1 / 6],
  [[4, 8, 15, 20, 32, 35, 44, 58], 1024, 0.1],
])('the nodes %j in one corner of %i identifiers spread around the ring', (ids, size, share) => {
  const layout = layoutOf(ids, size)
  for (const [i, id] of ids.slice(1).entries())
    expect(clockwiseAngle(layout, ids[i], id)).toBeGreaterThan(0.99 * share * 2 * Math.PI)
  expect(ringPointAtId(layout, 0).x).toBeCloseTo(0)
  expect(layout.spread.compressedId).toBeGreaterThan(ids.at(-1))
})

test('only a strong distortion is labeled', () => {
  expect(layoutOf([8, 32, 55, 56], 64).spread.compressedId).toBeUndefined()
  expect(layoutOf([...Array(15).keys(), 300], 1024).spread.compressedId).toBeGreaterThan(300)
})

test.each([120, 240])('close nodes have the same gap on a ring of radius %i, and other nodes stay', (radius) => {
  const layout = layoutOf([0, 1, 40, 42, 96], 128, radius)
  expect(clockwiseAngle(layout, 40, 42) * radius).toBeCloseTo(64)
  expect(layout.spread.positionOf(96)).toBeCloseTo(96)
})

test('a moved node has a tick at its true position, which no other node hides', () => {
  const ids = [31, 32, 33, 96]
  const ticks = layOutTruePositionTicks(
    layoutOf(ids, 128),
    ids.map((id) => ({ id, radius: 18 })),
  )
  expect(ticks.map(({ id }) => id)).toEqual([31, 33])
  for (const { id, ends } of ticks)
    for (const { x, y } of ends) {
      expect(Math.atan2(x, -y)).toBeCloseTo((2 * Math.PI * id) / 128)
      expect(Math.hypot(x - 240, y)).toBeGreaterThan(20)
    }
})
