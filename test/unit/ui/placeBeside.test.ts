import { describe, expect, it } from 'vitest'
import { rectsOverlap } from '../../../src/scene/graphics/geometry.ts'
import { findLeaderLine, isBeside, placeBeside } from '../../../src/ui/stage/selection/placeBeside.ts'

const BOUNDS = { x: 0, y: 0, width: 1000, height: 600 }
const BUTTONS = { width: 200, height: 40 }
const NODE = { x: 480, y: 280, width: 40, height: 40 }

describe('the buttons of a selected node', () => {
  it('are in the node’s row, on the side that covers no label', () => {
    const label = { x: 530, y: 290, width: 80, height: 20, weight: 10 }
    const { box } = placeBeside(NODE, BUTTONS, BOUNDS, [label])
    expect(box).toMatchObject({ x: 268, y: 280 })
    expect(isBeside(box, NODE)).toBe(true)
  })

  it('stay inside the figure and off a node in its corner', () => {
    const corner = { ...NODE, x: 960, y: 560 }
    const { box } = placeBeside(corner, BUTTONS, BOUNDS, [])
    expect(box.x + box.width).toBeLessThanOrEqual(BOUNDS.width)
    expect(box.y + box.height).toBeLessThanOrEqual(BOUNDS.height)
    expect(rectsOverlap(box, corner)).toBe(false)
  })

  it('have a line to the nearest edge of the node', () => {
    expect(findLeaderLine({ ...BUTTONS, x: 268, y: 280 }, NODE)).toEqual({
      from: { x: 468, y: 300 },
      to: { x: 480, y: 300 },
    })
    expect(findLeaderLine({ ...BUTTONS, x: 600, y: 100 }, NODE)).toEqual({
      from: { x: 600, y: 140 },
      to: { x: 520, y: 280 },
    })
  })

  it('avoid a place from which their line would cross a neighbor’s name', () => {
    const names = [430, 530].map((x) => ({ x, y: 290, width: 40, height: 20, weight: 10 }))
    const lines = [255, 335].map((y) => ({ x: 0, y, width: 1000, height: 10, weight: 2 }))
    const { from, to } = findLeaderLine(placeBeside(NODE, BUTTONS, BOUNDS, [...names, ...lines]).box, NODE)
    expect([from.x, to.x]).toEqual([500, 500])
  })

  it('move away from a node that is surrounded by text', () => {
    const text = { x: 420, y: 220, width: 160, height: 160, weight: 10 }
    const { box } = placeBeside(NODE, BUTTONS, BOUNDS, [text])
    expect(rectsOverlap(box, text)).toBe(false)
    expect(isBeside(box, NODE)).toBe(false)
  })
})
