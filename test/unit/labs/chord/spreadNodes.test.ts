import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { ringNodeRadius } from '../../../../src/labs/dht/ring/ringNodes.ts'
import { getRingMarkSizes } from '../../../../src/labs/dht/ring/ringSizes.ts'
import { spreadCloseRingNodes } from '../../../../src/labs/dht/ring/spreadCloseRingNodes.ts'
import { clockwiseAngle, ringIdAtPoint, ringPointAtId } from '../../../../src/scene/graphics/ringGeometry.ts'

const layoutOf = (ids, size) => ({
  centre: { x: 0, y: 0 },
  radius: 240,
  size,
  sizes: getRingMarkSizes({ zoom: 1 }),
  spread: spreadCloseRingNodes(ids, size),
})

test('a ring without close nodes is drawn to scale', () => {
  expect(spreadCloseRingNodes([1, 8, 14, 21, 32, 38, 42, 48, 51, 56], 64)).toBeUndefined()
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
  expect(spreadCloseRingNodes([8, 32, 55, 56], 64).compressedId).toBeUndefined()
  expect(spreadCloseRingNodes([...Array(15).keys(), 300], 1024).compressedId).toBeGreaterThan(300)
})
