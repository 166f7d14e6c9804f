import { type BezierCurve, distance, formatSvgPoint, interpolatePoints, type Point } from './geometry.ts'
import { type MessageTravelPath, pointOnTravelPath, travelPathToSvg } from './travelPath.ts'

/** A string is an SVG path of absolute `M`, `L`, `Q` and `C` commands. */
export type ArrowPath = MessageTravelPath | string

export type ArrowHeadKind = 'solid' | 'open' | 'none'

/** The `d` attributes of an arrow's two SVG paths. */
export interface ArrowShape {
  line: string
  head: string | undefined
}

const FIRST_SEARCH_STEP = 1 / 64
const BISECTION_STEPS = 9

/** A thicker line needs a larger head. */
export const lengthOfArrowHead = (lineWidth: number): number => 6 + 2.2 * lineWidth

/**
 * Shapes an arrow whose tip is at `end`, in 0..1, of a path. An SVG path is always drawn whole. The line stops inside
 * the head, so that a thick line does not blunt the tip.
 */
export function shapeArrow(path: ArrowPath, lineWidth: number, head: ArrowHeadKind, end = 1): ArrowShape {
  if (head === 'none' || path === '')
    return { line: typeof path === 'string' ? path : travelPathToSvg(path, 0, end), head: undefined }
  const length = lengthOfArrowHead(lineWidth)
  const tip = shortenPath(path, end, 0).point
  const base = shortenPath(path, end, length).point
  const [dx, dy] = [(tip.y - base.y) / 2, (base.x - tip.x) / 2]
  const [left, right] = [1, -1].map((side): Point => ({ x: base.x + side * dx, y: base.y + side * dy }))
  const outline = `M${[left, tip, right].map((point) => formatSvgPoint(point as Point)).join('L')}`
  return {
    line: shortenPath(path, end, head === 'open' ? lineWidth : length - 1).line,
    head: head === 'open' ? outline : `${outline}z`,
  }
}

/** Returns the SVG path up to the point that is `length` pixels from the tip, and that point. */
function shortenPath(path: ArrowPath, end: number, length: number): { line: string; point: Point } {
  if (typeof path !== 'string') return shortenToward(pointOnTravelPath(path, end), path, end, length)
  const commands = path.split(/(?=[MLQC])/)
  const endOf = (i: number) => parsePoints(commands[i]).at(-1) as Point
  let last = commands.length - 1
  const tip = endOf(last)
  while (last > 1 && distance(endOf(last - 1), tip) < length) last--
  const curve = createCurve(endOf(Math.max(0, last - 1)), parsePoints(commands[last]))
  const { line, point } = shortenToward(tip, curve, 1, length)
  return { line: (commands.slice(0, last).join('') || path) + line.slice(line.search(/[QC]/)), point }
}

const parsePoints = (command = ''): Point[] =>
  Array.from(command.matchAll(/([\d.e-]+)[ ,]([\d.e-]+)/g), ([, x, y]) => ({ x: Number(x), y: Number(y) }))

function createCurve(from: Point, points: Point[]): BezierCurve {
  const to = points.at(-1) ?? from
  const [control = interpolatePoints(from, to, 0.5), control2] = points.slice(0, -1)
  return { from, control, ...(control2 && { control2 }), to }
}

/** Searches backward from `end`, because an earlier part of a loop can also be near the tip. */
function shortenToward(tip: Point, path: MessageTravelPath, end: number, length: number) {
  const isFar = (t: number) => distance(pointOnTravelPath(path, t), tip) > length
  let [far, near] = [end, end]
  for (let step = FIRST_SEARCH_STEP; length > 0 && far > 0 && !isFar(far); step *= 2)
    [far, near] = [Math.max(0, end - step), far]
  for (let i = 0; i < BISECTION_STEPS && far < near; i++) {
    const middle = (far + near) / 2
    if (isFar(middle)) far = middle
    else near = middle
  }
  return { line: travelPathToSvg(path, 0, near), point: pointOnTravelPath(path, near) }
}
