import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { lengthOfArrowHead, shapeArrow } from '../../src/scene/graphics/arrowShape.ts'
import { CARD_DENSITIES, heightOfCard, layOutCard } from '../../src/scene/graphics/cardLayout.ts'
import { estimateTextWidth } from '../../src/scene/graphics/fitText.ts'
import { distance, interpolatePoints, overlapArea, type Point } from '../../src/scene/graphics/geometry.ts'
import { pointOnTravelPath, travelPathToSvg } from '../../src/scene/graphics/travelPath.ts'

const RUNS = { seed: 1, numRuns: 1000 }
const between = (min: number, max: number) => fc.integer({ min, max })

describe('an arrow', () => {
  const point = fc.record({ x: between(0, 900), y: between(0, 500) })
  const path = fc.oneof(
    fc.record({ corners: fc.array(point, { minLength: 2, maxLength: 6 }) }),
    fc.record({ from: point, control: point, to: point }),
    fc.record({ from: point, control: point, control2: point, to: point }),
  )
  const listPoints = (d = ''): Point[] =>
    Array.from(d.matchAll(/(-?[\d.]+) (-?[\d.]+)/g), ([, x, y]) => ({ x: Number(x), y: Number(y) }))
  const measureHead = (d?: string) => {
    const [left, tip, right] = listPoints(d)
    return { tip, length: distance(interpolatePoints(left, right, 0.5), tip) }
  }

  test('has its tip at the end of its path, and its line leads from the start into the head', async () => {
    const head = fc.constantFrom('solid', 'open')
    await fc.assert(
      fc.property(path, between(1, 6), head, between(0, 100), (path, width, head, percent) => {
        const shape = shapeArrow(path, width, head, percent / 100)
        const [line, { tip, length }] = [listPoints(shape.line), measureHead(shape.head)]
        expect(distance(tip, pointOnTravelPath(path, percent / 100))).toBeLessThan(0.1)
        expect(distance(line[0], pointOnTravelPath(path, 0))).toBeLessThan(0.1)
        expect(distance(line.at(-1), tip)).toBeLessThan(lengthOfArrowHead(width))
        expect(length).toBeLessThan(lengthOfArrowHead(width) + 0.2)
      }),
      RUNS,
    )
  })

  test('has the same tip and start if its path is given as an SVG path', async () => {
    await fc.assert(
      fc.property(path, between(1, 6), (path, width) => {
        const shape = shapeArrow(travelPathToSvg(path), width, 'solid')
        const [line, { tip, length }] = [listPoints(shape.line), measureHead(shape.head)]
        expect(distance(tip, pointOnTravelPath(path, 1))).toBeLessThan(0.1)
        expect(line[0]).toEqual(pointOnTravelPath(path, 0))
        expect(distance(line.at(-1), tip)).toBeLessThan(lengthOfArrowHead(width))
        expect(length).toBeLessThan(lengthOfArrowHead(width) + 0.2)
      }),
      RUNS,
    )
  })

  test('has a whole head on an SVG path whose last segments are shorter than the head', () => {
    expect(shapeArrow('M0 0L94,0L97,1e-14L100,0', 2, 'solid')).toEqual({
      line: 'M0 0Q45.3 0 90.6 0',
      head: 'M89.6 -5.2L100 0L89.6 5.2z',
    })
  })

  test('keeps its whole line and its whole head if its path passes the tip earlier', () => {
    const corners = [
      [-240, 0],
      [60, 0],
      [60, 60],
      [0, 60],
      [0, 0],
    ].map(([x, y]) => ({ x, y }))
    const { line, head } = shapeArrow({ corners }, 2, 'solid')
    expect(listPoints(line).at(-1)).toEqual({ x: 0, y: 9.4 })
    expect(measureHead(head).length).toBeCloseTo(lengthOfArrowHead(2), 1)
  })
})

describe('a card', () => {
  const versions = fc.array(fc.string({ maxLength: 30 }), { minLength: 1, maxLength: 3 })
  const box = fc.record({ x: between(-50, 50), y: between(-50, 50), width: between(1, 400), height: between(16, 200) })
  const content = fc.record({
    title: versions,
    note: fc.option(versions, { nil: undefined }),
    hasSwatch: fc.boolean(),
    bodies: fc.array(fc.record({ width: between(1, 300), height: between(1, 150) }), { maxLength: 3 }),
  })

  test('keeps its swatch, title, note and body inside its box and apart', async () => {
    await fc.assert(
      fc.property(box, content, (box, content) => {
        const { density, swatch, title, note, body, bodyBox } = layOutCard(box, content)
        const titleWidth = estimateTextWidth(title.text, density.titleSize)
        const parts = [
          swatch,
          { x: title.x, y: title.y - density.titleSize / 2, width: titleWidth, height: density.titleSize },
          note,
          body && bodyBox,
        ].filter(Boolean)
        for (const [i, part] of parts.entries()) {
          expect(overlapArea(part, box)).toBeCloseTo(part.width * part.height)
          for (const other of parts.slice(0, i)) expect(overlapArea(part, other)).toBeCloseTo(0)
        }
        expect(estimateTextWidth(note.text, density.textSize)).toBeLessThanOrEqual(note.width)
        expect(body?.width ?? 0).toBeLessThanOrEqual(bodyBox.width)
        expect(body?.height ?? 0).toBeLessThanOrEqual(bodyBox.height)
      }),
      RUNS,
    )
  })

  test.each(CARD_DENSITIES)('is $name at the height that this density needs for its fullest body', (density) => {
    const bodies = [{ height: 40 }, { height: 10 }]
    const box = { x: 0, y: 0, width: 200, height: heightOfCard(density, 40) }
    expect(layOutCard(box, { title: 'Worker w1', bodies })).toMatchObject({ density, body: bodies[0] })
  })

  test('shortens its title before it drops its note', () => {
    const content = { title: ['Worker w1', 'w1'], note: ['2 free slots', '2 free'] }
    const { title, note } = layOutCard({ x: 0, y: 0, width: 90, height: 60 }, content)
    expect([title.text, note.text]).toEqual(['w1', '2 free'])
  })
})
