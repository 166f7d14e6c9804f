import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { layOutRingNodeLabel, selectNodesToLabelOnRing } from '../../../src/labs/dht/ring/ringLabels.ts'
import { successorPointerPoints } from '../../../src/labs/dht/ring/ringPointers.ts'
import { getRingMarkSizes } from '../../../src/labs/dht/ring/ringSizes.ts'
import { layOutRingTicks } from '../../../src/labs/dht/ring/ringTicks.ts'
import {
  adjustCameraToResizedRing,
  findNearestRingNode,
  keepRingVisible,
  maxRingZoom,
  nodeIndicesOnArcs,
  visibleRingArcs,
  zoomRingLayout,
} from '../../../src/labs/dht/ring/ringViewport.ts'
import { DEFAULT_CAMERA, isPointInBounds, viewportBounds } from '../../../src/scene/graphics/camera.ts'
import { distance, rectsOverlap } from '../../../src/scene/graphics/geometry.ts'
import type { RingLayout } from '../../../src/scene/graphics/ringGeometry.ts'
import { ringIdAtPoint, ringPointAtId } from '../../../src/scene/graphics/ringGeometry.ts'

const size = 2 ** 20
const layout = { centre: { x: 400, y: 300 }, radius: 240, size, sizes: getRingMarkSizes({ zoom: 1 }) }
const stage = { width: 800, height: 600 }

const ids = fc
  .uniqueArray(fc.integer({ min: 0, max: size - 1 }), { minLength: 1, maxLength: 300 })
  .map((list) => list.sort((a, b) => a - b))
/** A camera that is centered on a random identifier. */
const camera = fc
  .record({ k: fc.double({ min: 1, max: 300, noNaN: true }), id: fc.integer({ min: 0, max: size - 1 }) })
  .map(({ k, id }) => {
    const at = ringPointAtId(layout, id)
    return { k, x: 400 - at.x * k, y: 300 - at.y * k }
  })

describe('a zoomed ring', () => {
  test('the default camera leaves the layout unchanged', () => {
    expect(zoomRingLayout(layout, DEFAULT_CAMERA)).toBe(layout)
  })

  test('zooming spreads the positions apart, but shapes keep their size', async () => {
    await fc.assert(
      fc.property(camera, fc.integer({ min: 0, max: size - 1 }), (seen, id) => {
        const zoomed = zoomRingLayout(layout, seen)
        const [home, at] = [ringPointAtId(layout, id), ringPointAtId(zoomed, id)]
        expect(at.x).toBeCloseTo(home.x * seen.k + seen.x, 4)
        expect(at.y).toBeCloseTo(home.y * seen.k + seen.y, 4)
        expect(zoomed.sizes).toBe(layout.sizes)
        expect(zoomed.unzoomedRadius).toBe(layout.radius)
      }),
    )
  })

  test('resizing the stage keeps the same point in the center', async () => {
    const before = { layout, middle: { x: 400, y: 300 } }
    const after = {
      layout: { ...layout, centre: { x: 260, y: 410 }, radius: 130 },
      middle: { x: 200, y: 350 },
    }
    await fc.assert(
      fc.property(camera, (seen) => {
        const moved = adjustCameraToResizedRing(seen, before, after)
        expect(moved.k).toBe(seen.k)
        // Returns a point's offset from the center of the ring, in units of the radius.
        const middleOf = ({ centre, radius }: RingLayout, { x, y }: { x: number; y: number }) => [
          (x - centre.x) / radius,
          (y - centre.y) / radius,
        ]
        const [x, y] = middleOf(zoomRingLayout(layout, seen), before.middle)
        const [x2, y2] = middleOf(zoomRingLayout(after.layout, moved), after.middle)
        expect(x2).toBeCloseTo(x as number, 6)
        expect(y2).toBeCloseTo(y as number, 6)
      }),
    )
  })

  test('the maximum zoom leaves space for the label of each of 4,096 nodes', () => {
    const gap = (2 * Math.PI * layout.radius * maxRingZoom(layout, 4096)) / 4096
    expect(gap).toBeGreaterThan(90)
    expect(maxRingZoom(layout, 40)).toBe(8)
  })

  test('the visible arcs contain exactly the identifiers that are on screen', { tags: ['slow'] }, async () => {
    const box = viewportBounds(stage, 40)
    await fc.assert(
      fc.property(camera, fc.array(fc.integer({ min: 0, max: size - 1 }), { minLength: 50 }), (seen, some) => {
        const zoomed = zoomRingLayout(layout, seen)
        const pieces = visibleRingArcs(zoomed, box)
        for (const id of some) {
          const isIn = pieces.some(({ from, to }) => (id >= from && id <= to) || id + size <= to)
          expect(isIn).toBe(isPointInBounds(box, ringPointAtId(zoomed, id)))
        }
      }),
    )
  })

  test('the nodes to draw are those on the visible arcs, plus one more at each end', async () => {
    const piece = fc
      .record({ from: fc.nat({ max: size - 1 }), length: fc.nat({ max: size }) })
      .map(({ from, length }) => ({ from, to: from + length }))
    await fc.assert(
      fc.property(ids, piece, (sorted, { from, to }) => {
        const found = nodeIndicesOnArcs([{ from, to }], sorted, size)
        const isOn = (id: number) => (id >= from && id < to) || id + size < to
        const on = sorted.flatMap((id, i) => (isOn(id) ? [i] : []))
        expect(found).toEqual(expect.arrayContaining(on))
        expect(found.length).toBeLessThanOrEqual(on.length + 2)
        expect([...found].sort((a, b) => a - b)).toEqual(found)
      }),
    )
  })

  test('nothing is drawn if the ring is off screen', () => {
    const inside = zoomRingLayout(layout, { k: 40, x: -400 * 39, y: -300 * 39 })
    expect(visibleRingArcs(inside, viewportBounds(stage))).toEqual([])
    expect(nodeIndicesOnArcs([], [1, 2, 3], size)).toEqual([])
  })
})

describe('the node at a point', () => {
  test('is the nearest node on the ring', async () => {
    await fc.assert(
      fc.property(ids, camera, fc.nat({ max: size - 1 }), (sorted, seen, id) => {
        const zoomed = zoomRingLayout(layout, seen)
        const at = ringPointAtId(zoomed, id, 3)
        const away = (other: number) => {
          const position = ringPointAtId(zoomed, other)
          return Math.hypot(position.x - at.x, position.y - at.y)
        }
        const nearest = Math.min(...sorted.map(away))
        const found = findNearestRingNode(zoomed, sorted, at, 14)
        if (found === undefined) expect(nearest).toBeGreaterThan(14 - 1e-6)
        else expect(away(found)).toBeCloseTo(nearest, 6)
      }),
    )
  })

  test('is found across identifier 0, and is undefined away from the ring', () => {
    const last = size - 200
    expect(findNearestRingNode(layout, [5000, last], ringPointAtId(layout, 10), 14)).toBe(last)
    expect(findNearestRingNode(layout, [0], layout.centre, 14)).toBeUndefined()
    expect(findNearestRingNode(layout, [], ringPointAtId(layout, 10), 14)).toBeUndefined()
  })

  test('converting an identifier to a point and back gives the same identifier', async () => {
    await fc.assert(
      fc.property(fc.nat({ max: size - 1 }), (id) => {
        const found = ringIdAtPoint(layout, ringPointAtId(layout, id))
        const away = Math.abs(found - id)
        expect(Math.min(away, size - away)).toBeLessThan(1e-3)
      }),
    )
  })
})

describe('node labels', () => {
  test('are thinned out so that none overlap, and the first is always shown', async () => {
    let pairs = 0
    await fc.assert(
      fc.property(ids, fc.double({ min: 1, max: 60, noNaN: true }), (sorted, k) => {
        const zoomed = zoomRingLayout(layout, { k, x: 0, y: 0 })
        const showsLabel = selectNodesToLabelOnRing(zoomed, sorted)
        expect(showsLabel(0)).toBe(true)
        const labels = sorted.flatMap((id, i) => (showsLabel(i) ? [layOutRingNodeLabel(zoomed, id, 8)] : []))
        for (const [i, label] of labels.entries()) {
          const next = labels[(i + 1) % labels.length] as (typeof labels)[number]
          if (next === label) continue
          pairs++
          expect(rectsOverlap(label, next)).toBe(false)
        }
      }),
    )
    expect(pairs).toBeGreaterThan(100)
  })

  test('do not change while the ring is panned', () => {
    const sorted = Array.from({ length: 500 }, (_, i) => (i * 7919 * 7919) % size).sort((a, b) => a - b)
    const shown = [0, -900].map((x) => {
      const showsLabel = selectNodesToLabelOnRing(zoomRingLayout(layout, { k: 12, x, y: x / 2 }), sorted)
      return sorted.map((_, i) => showsLabel(i))
    })
    expect(shown[0]).toEqual(shown[1])
    expect(shown[0]).toContain(true)
    expect(shown[0]).toContain(false)
  })
})

describe('the dial', () => {
  const ticks = (path: string) => path.split('M').length - 1

  test('has one tick per identifier, up to 64 ticks', () => {
    expect(ticks(layOutRingTicks({ ...layout, size: 32 }).path)).toBe(32)
    expect(ticks(layOutRingTicks({ ...layout, size: 64 }).path)).toBe(64)
    expect(ticks(layOutRingTicks(layout).path)).toBe(64)
  })

  test('has finer ticks when zoomed in, and draws only the visible ticks', () => {
    const zoomed = zoomRingLayout(layout, { k: 64, x: 400 - 400 * 64, y: 300 - 60 * 64 })
    const pieces = visibleRingArcs(zoomed, viewportBounds(stage))
    const { path, labeledIds } = layOutRingTicks(zoomed, pieces)
    expect(ticks(path)).toBeGreaterThan(10)
    expect(ticks(path)).toBeLessThan(64)
    expect(labeledIds).toContain(0)
    for (const id of labeledIds) expect(id % (size / 4096)).toBe(0)
  })

  test('never has more ticks than identifiers', () => {
    const small = zoomRingLayout({ ...layout, size: 128 }, { k: 8, x: 0, y: 0 })
    expect(ticks(layOutRingTicks(small).path)).toBe(128)
  })
})

test('a successor arrow of any length points at its target, even where the figure flattens it', {
  tags: ['slow'],
}, () => {
  const bounds = viewportBounds({ width: 900, height: 552 })
  const layout = { centre: { x: 450, y: 276 }, radius: 242, size: 64, bounds }
  const misses = []
  for (let from = 0; from < 64; from++) {
    for (let span = 3; span < 62; span++) {
      const target = ringPointAtId(layout, (from + span) % 64)
      const [a, b] = successorPointerPoints(layout, from, (from + span) % 64, 21, 21).slice(-2)
      const offset = Math.abs((b.x - a.x) * (target.y - b.y) - (b.y - a.y) * (target.x - b.x)) / distance(a, b)
      if (offset > 21) misses.push(`${from} + ${span}`)
    }
  }
  expect(misses).toEqual([])
})

describe('the pointer of a node that is its own successor', () => {
  const low: RingLayout = {
    centre: { x: 400, y: 200 },
    radius: 140,
    size: 64,
    bounds: viewportBounds({ width: 800, height: 384 }),
  }
  const pointsOf = (id: number) => successorPointerPoints(low, id, id, 18, 18)

  test('is a small loop outside the ring, not a circle around the ring', () => {
    const at = ringPointAtId(low, 16)
    for (const point of pointsOf(16)) {
      expect(distance(point, low.centre)).toBeGreaterThan(low.radius)
      expect(distance(point, at)).toBeLessThan(80)
    }
    expect(pointsOf(16)[0].y).toBeLessThan(pointsOf(16).at(-1).y)
  })

  test('stays inside the figure when space is tight', () => {
    const middle = pointsOf(32)[20]
    expect(middle.y).toBeLessThanOrEqual(384)
    expect(middle.y).toBeGreaterThan(200 + 140 + 18)
  })
})

test('part of the ring stays visible at every pan and zoom', async () => {
  await fc.assert(
    fc.property(
      fc.double({ min: 1, max: 200, noNaN: true }),
      fc.double({ min: 0, max: 1, noNaN: true }),
      fc.double({ min: 0, max: 1, noNaN: true }),
      (k, right, down) => {
        const camera = { k, x: -right * (k - 1) * stage.width, y: -down * (k - 1) * stage.height }
        const kept = keepRingVisible(camera, layout)
        expect(kept.k).toBe(k)
        expect(visibleRingArcs(zoomRingLayout(layout, kept), viewportBounds(stage))).not.toEqual([])
        const again = keepRingVisible(kept, layout)
        expect(distance({ x: again.x, y: again.y }, { x: kept.x, y: kept.y })).toBeLessThan(1e-6)
      },
    ),
  )
  // Without the correction, zooming in on the center of the ring would show nothing.
  const middle = { k: 20, x: -19 * layout.centre.x, y: -19 * layout.centre.y }
  expect(visibleRingArcs(zoomRingLayout(layout, middle), viewportBounds(stage))).toEqual([])
  expect(keepRingVisible(DEFAULT_CAMERA, layout)).toBe(DEFAULT_CAMERA)
})
