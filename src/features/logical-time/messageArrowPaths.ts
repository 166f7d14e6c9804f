import {
  createCrossMarkSvgPath,
  curveToSvgPath,
  distance,
  formatSvgPoint,
  type Point,
  pointBeforeEndOfLine,
} from '../../scene/graphics/geometry.ts'

/** The distance from the end of an arrow to the center of its target dot, in pixels. */
const ARROW_GAP = 5.5

interface MessageArrow {
  readonly from: Point
  /** The point at which the message arrives or is lost. */
  readonly to: Point
  /** The height of the arc above the lane. Zero unless a node sends the message to itself. */
  readonly bump: number
  readonly lost: boolean
}

export interface MessageArrowPaths {
  readonly line: string
  readonly head: string
}

/** Returns the SVG paths of a message's line and its end: an arrowhead, or a cross if the message is lost. */
export function messageArrowPaths({ from, to, bump, lost }: MessageArrow, scale: number): MessageArrowPaths {
  const control = bump > 0 ? { x: (from.x + to.x) / 2, y: from.y - 2 * bump } : undefined
  const end = lost ? to : pointBeforeEndOfLine(from, to, (ARROW_GAP + 3) * scale)
  return {
    line: control ? curveToSvgPath({ from, control, to }) : `M${formatSvgPoint(from)}L${formatSvgPoint(end)}`,
    head: lost ? createCrossMarkSvgPath(to, 4 * scale) : headPath(control ?? from, to, scale),
  }
}

/** Returns the SVG path of an arrowhead that points away from `origin`, and whose tip touches the dot at `to`. */
function headPath(origin: Point, to: Point, scale: number): string {
  const length = distance(origin, to)
  if (length <= 2 * ARROW_GAP * scale) return ''
  const tip = pointBeforeEndOfLine(origin, to, (ARROW_GAP - 1) * scale)
  const ux = (to.x - origin.x) / length
  const uy = (to.y - origin.y) / length
  const wing = (side: number) =>
    formatSvgPoint({ x: tip.x - (ux * 7.5 + side * uy * 3.7) * scale, y: tip.y - (uy * 7.5 - side * ux * 3.7) * scale })
  return `M${formatSvgPoint(tip)}L${wing(1)}L${wing(-1)}Z`
}
