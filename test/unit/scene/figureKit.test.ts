import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, test } from 'vitest'
import { createFigureSpace, fitFigureIntoBox, toFigurePoint } from '../../../src/scene/graphics/figureSpace.ts'
import { LabelPlacer } from '../../../src/scene/graphics/labelPlacer.ts'
import { paintLine, paintShape } from '../../../src/scene/graphics/tones.ts'
import { memoizeLast } from '../../../src/scene/memoizeLast.ts'
import { FigureHtmlBox, FigureSpaceContext } from '../../../src/ui/marks/FigureHtmlBox.tsx'
import { FigureText } from '../../../src/ui/marks/FigureText.tsx'

describe('the space of a figure', () => {
  const design = {
    size: { width: 900, height: 500 },
    maxZoom: 1.4,
    compactSize: { width: 400, height: 250 },
    margins: { left: 20, top: 10, bottom: 0 },
  }
  const spaceOf = (width, height, maxTextScale = 1) =>
    fitFigureIntoBox({ box: { width, height }, textScale: 1, maxTextScale }, design)

  test.each([
    [390, 400, 1, 1],
    [1080, 900, 1, 1.2],
    [3000, 2000, 1, 1.4],
    [1080, 900, 2, 2],
    [1080, 375, 2, 1.5],
  ])('a box of %i by %i with a text scale of up to %d has the zoom %d', (width, height, maxTextScale, zoom) => {
    expect(spaceOf(width, height, maxTextScale).zoom).toBe(zoom)
  })

  test('the corner inside the margins is the end of the space', () => {
    const space = spaceOf(1080, 900, 2)
    expect(toFigurePoint(space, { x: 1060, y: 900 })).toEqual({ x: space.width, y: space.height })
  })

  test('a design can have its own limit for large text, which has no effect otherwise', () => {
    const zoomAt = (maxTextScale) =>
      fitFigureIntoBox(
        { box: { width: 900, height: 500 }, textScale: 1, maxTextScale },
        { ...design, largeTextZoom: 1.8 },
      ).zoom
    expect([1, 1.1, 3].map(zoomAt)).toEqual([1, 1.8, 1.8])
  })

  test('a low box keeps the minimum height', () => {
    const area = { box: { width: 700, height: 90 }, textScale: 1, maxTextScale: 1 }
    expect(fitFigureIntoBox(area, { ...design, minSize: { height: 100 } })).toMatchObject({ width: 660, height: 100 })
  })

  test('without margins, the space is the whole box', () => {
    expect(createFigureSpace({ width: 600, height: 300 }, 1.5)).toMatchObject({ width: 400, height: 200 })
  })

  test('an HTML box is placed in figure units', () => {
    const box = createElement(FigureHtmlBox, { rect: { x: 5, y: 7 } })
    const html = renderToStaticMarkup(createElement(FigureSpaceContext, { value: spaceOf(1080, 900, 2) }, box))
    expect(html).toContain('left:15px;top:12px;zoom:2')
  })
})

test('a label avoids the obstacles, the edges and the earlier labels', () => {
  const at = (x) => ({ x, y: 0, width: 10, height: 10 })
  const placer = new LabelPlacer([at(0)], { x: 0, y: 0, width: 60, height: 10 })
  const candidates = [5, 55, 20, 25, 40].map(at)
  expect(placer.place(candidates, ({ x }) => x > 50)).toBeUndefined()
  expect([1, 2, 3].map(() => placer.place(candidates)?.x)).toEqual([20, 40, undefined])
})

test.each([
  [{ text: 'replica' }, ['replica']],
  [{ text: 'replica of block 1', width: 64 }, ['replica…']],
  [{ text: ['replica of block 1', 'b1'], width: 60 }, ['b1']],
  [{ text: ['replica of block 1'], width: 60 }, []],
  [{ text: 'replica of block 1', width: 70, maxLines: 2 }, ['replica of', 'block 1']],
])('the text %j fits as %j', (props, lines) => {
  const svg = renderToStaticMarkup(createElement(FigureText, { x: 0, y: 0, ...props }))
  expect(Array.from(svg.matchAll(/>([^<]+)</g), ([, line]) => line)).toEqual(lines)
})

test('a shape and a line of one tone have the same stroke', () => {
  expect(paintLine('changed', 2)).toEqual({ ...paintShape('changed', 2), fill: 'none' })
})

test('a memoized function keeps the results of two alternating runs, and no more', () => {
  const wrap = memoizeLast((value) => ({ value }))
  const first = wrap(1)
  expect([wrap(2).value, wrap(1) === first]).toEqual([2, true])
  expect([wrap(2).value, wrap(3).value, wrap(1) === first]).toEqual([2, 3, false])
})
