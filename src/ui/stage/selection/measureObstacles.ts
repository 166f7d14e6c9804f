import { least, range } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import {
  distance,
  type PixelRect,
  type Point,
  rectCenter,
  rectCenteredAt,
  rectContains,
} from '../../../scene/graphics/geometry.ts'
import { getElementRectInViewport } from '../../dom/cssZoom.ts'
import { findMainShape } from '../overlays/measureFigure.ts'
import type { WeightedObstacle } from './placeBeside.ts'

const WEIGHTS = { text: 10, line: 6, node: 3, sibling: 3, card: 3, shape: 0.15 }
/** A larger node, in square pixels, is a frame that is mostly empty. Its texts and shapes count separately. */
const MAX_SOLID_NODE_AREA = 8000
/** A line counts as a row of squares of this size, in pixels. */
const LINE_SAMPLE_SIZE = 10
/** Limits the time for a dense figure, in which no position is free of lines anyway. */
const MAX_LINE_SAMPLES = 3000

function measure(element: Element): PixelRect {
  const { x, y, width, height } = getElementRectInViewport(element)
  return { x, y, width, height }
}

/**
 * Returns the rectangle of a node in viewport pixels. A figure may draw a node several times, so the shape at the
 * clicked point wins. A node without a shape, as on a canvas, is a small square at that point.
 */
export function measureSelectedNode(figure: Element, node: Address, clicked: Point | undefined): PixelRect {
  const shapes = [...figure.querySelectorAll(`[data-node="${CSS.escape(String(node))}"]`)]
  const rects = shapes.map((shape) => measure(findMainShape(shape))).filter(({ width }) => width > 0)
  const nearest = clicked
    ? least(rects, (rect) => (rectContains(rect, clicked) ? 0 : distance(rectCenter(rect), clicked)))
    : rects[0]
  return nearest ?? rectCenteredAt(clicked ?? rectCenter(measure(figure)), 2 * LINE_SAMPLE_SIZE)
}

/**
 * Returns the nodes that lie neither around nor inside the selected node, in viewport pixels. Buttons on such a node
 * would seem to belong to it, even where it is empty.
 */
export function measureSiblings(figure: Element, selected: PixelRect): WeightedObstacle[] {
  return [...figure.querySelectorAll('[data-node]')]
    .map((node) => ({ ...measure(findMainShape(node)), weight: WEIGHTS.sibling }))
    .filter((rect) => !rectContains(rect, rectCenter(selected)) && !rectContains(selected, rectCenter(rect)))
}

/** Returns the texts, nodes, lines and cards of a stage in viewport pixels, except for those inside `ignored`. */
export function measureObstacles(stage: Element, ignored: Element): WeightedObstacle[] {
  const find = <Found extends Element>(selector: string) =>
    [...stage.querySelectorAll<Found>(selector)].filter((one) => !ignored.contains(one) && !one.closest('defs'))
  const weigh = (elements: readonly Element[], weight: number) => elements.map((one) => ({ ...measure(one), weight }))
  const htmlTexts = find(':not(svg, svg *)').filter(({ childNodes }) =>
    [...childNodes].some((child) => child instanceof Text && child.data.trim() !== ''),
  )
  const lines = find<SVGGeometryElement>('path, line, polyline, circle').filter(isVisibleLine)
  const maxSamples = MAX_LINE_SAMPLES / lines.length
  return [
    ...weigh([...find('text, button, input'), ...htmlTexts], WEIGHTS.text),
    ...weigh(find('[data-node]').map(findMainShape), WEIGHTS.node).filter(
      ({ width, height }) => width * height <= MAX_SOLID_NODE_AREA,
    ),
    ...weigh(find('table, [data-card], [data-grip]'), WEIGHTS.card),
    ...weigh(find('rect'), WEIGHTS.shape),
    ...lines.flatMap((line) => sampleLine(line, maxSamples)),
  ].filter(({ width, height }) => width > 0 && height > 0)
}

function isVisibleLine(shape: Element): boolean {
  const { stroke, opacity } = getComputedStyle(shape)
  return shape.getBoundingClientRect().right > 0 && !['none', 'rgba(0, 0, 0, 0)'].includes(stroke) && opacity !== '0'
}

/** The rectangle around a long line is mostly empty, so the line is measured piece by piece. */
function sampleLine(line: SVGGeometryElement, maxSamples: number): WeightedObstacle[] {
  const [matrix, length] = [line.getScreenCTM(), line.getTotalLength()]
  if (matrix === null || length === 0) return []
  const count = Math.ceil(Math.min(maxSamples, (length * Math.hypot(matrix.a, matrix.b)) / LINE_SAMPLE_SIZE))
  return range(count).map((i) => ({
    ...rectCenteredAt(line.getPointAtLength(((i + 0.5) * length) / count).matrixTransform(matrix), LINE_SAMPLE_SIZE),
    weight: WEIGHTS.line,
  }))
}
