import { distance, formatSvgPoint, type Point } from './geometry.ts'
import { type MessageTravelPath, pointOnTravelPath, travelPathToSvg } from './travelPath.ts'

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
 * Shapes an arrow whose tip is at `end`, in 0..1, of a path. The line stops inside the head, so that a thick line does
 * not blunt the tip.
 */
export function shapeArrow(path: MessageTravelPath, lineWidth: number, head: ArrowHeadKind, end = 1): ArrowShape {
  if (head === 'none') return { line: travelPathToSvg(path, 0, end), head: undefined }
  const tip = pointOnTravelPath(path, end)
  const length = lengthOfArrowHead(lineWidth)
  const base = pointOnTravelPath(path, findPositionBeforeTip(path, end, length))
  const [dx, dy] = [(tip.y - base.y) / 2, (base.x - tip.x) / 2]
  const [left, right] = [1, -1].map((side): Point => ({ x: base.x + side * dx, y: base.y + side * dy }))
  const outline = `M${[left, tip, right].map((point) => formatSvgPoint(point as Point)).join('L')}`
  return {
    line: travelPathToSvg(path, 0, findPositionBeforeTip(path, end, head === 'open' ? lineWidth : length - 1)),
    head: head === 'open' ? outline : `${outline}z`,
  }
}

/** Searches backward from the tip, because an earlier part of a loop can also be near the tip. */
function findPositionBeforeTip(path: MessageTravelPath, end: number, length: number): number {
  const tip = pointOnTravelPath(path, end)
  const isFar = (t: number) => distance(pointOnTravelPath(path, t), tip) > length
  let [far, near] = [end, end]
  for (let step = FIRST_SEARCH_STEP; far > 0 && !isFar(far); step *= 2) [far, near] = [Math.max(0, end - step), far]
  for (let i = 0; i < BISECTION_STEPS; i++) {
    const middle = (far + near) / 2
    if (isFar(middle)) far = middle
    else near = middle
  }
  return near
}
