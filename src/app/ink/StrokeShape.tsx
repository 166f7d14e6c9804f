import { getStroke } from 'perfect-freehand'
import type { InkPoint } from '../../loading/stored/readInk.ts'
import type { Size } from '../../scene/graphics/figureSpace.ts'
import { formatSvgPoint } from '../../scene/graphics/geometry.ts'

const MIN_PEN_WIDTH_px = 3
const PEN_WIDTHS_PER_WINDOW = 260

/** The outline of one stroke. Its width follows the window's size and the pressure of a stylus. */
export function StrokeShape({ points, windowSize }: { points: InkPoint[]; windowSize: Size }) {
  const size = Math.max(MIN_PEN_WIDTH_px, windowSize.width / PEN_WIDTHS_PER_WINDOW)
  const outline = getStroke(points, { size, streamline: 0.3, simulatePressure: false, last: true })
  return <path d={`M${outline.map(([x, y]) => formatSvgPoint({ x, y })).join('L')}Z`} />
}
