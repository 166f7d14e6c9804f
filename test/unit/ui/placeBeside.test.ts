import { describe, expect, it } from 'vitest'
import { rectsOverlap } from '../../../src/scene/graphics/geometry.ts'
import { isBeside, placeBeside } from '../../../src/ui/stage/selection/placeBeside.ts'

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

  it('move away from a node that is surrounded by text', () => {
    const text = { x: 420, y: 220, width: 160, height: 160, weight: 10 }
    const { box } = placeBeside(NODE, BUTTONS, BOUNDS, [text])
    expect(rectsOverlap(box, text)).toBe(false)
    expect(isBeside(box, NODE)).toBe(false)
  })
})
