import { sumOverItems } from '../../protocols/collections.ts'
import type { BezierCurve, PixelRect } from '../../scene/graphics/geometry.ts'
import { distance, pointOnCurve, rectCenteredAt } from '../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../scene/graphics/labelPlacer.ts'
import type { RingCircle } from '../../scene/graphics/ringGeometry.ts'
import { ringPointAtAngle } from '../../scene/graphics/ringGeometry.ts'
import type { FigureColorName, FigurePoint, FigureShape } from '../figure.ts'
import { drawFigureText } from '../figure.ts'
import { movePointToward, roundFigureCoordinate } from '../figureArrow.ts'

/** Returns the point that lies `offset` outside the ring, rounded like all coordinates of a problem's figure. */
export function pointAroundRing(circle: RingCircle, angle: number, offset = 0): FigurePoint {
  const { x, y } = ringPointAtAngle(circle, angle, offset)
  return { x: roundFigureCoordinate(x), y: roundFigureCoordinate(y) }
}

export interface RingFigureLabel {
  readonly text: string
  readonly tone: FigureColorName
  /** The possible centers of the label, best first. */
  readonly positions: readonly FigurePoint[]
}

const LABEL_HEIGHT = 20
/** The smallest distance between a label and the ring's circle. It leaves space for the tick marks and the nodes. */
const CLEARANCE = 22

/** Estimates the width of a label. Spaces and the letters i, r and t are narrow. */
export function estimateRingLabelWidth(text: string | number): number {
  return sumOverItems(Array.from(String(text)), (character) =>
    ' i'.includes(character) ? 5 : 'rt'.includes(character) ? 6 : 10,
  )
}

/** Returns the positions beside the ring that a label tries: moved along the ring, farther out, or inside the ring. */
export function listPositionsBesideRing(
  circle: RingCircle,
  angle: number,
  text: string,
  isInside = false,
): FigurePoint[] {
  return (isInside ? [-1] : [1, -1]).flatMap((side) =>
    [0, 8, 22].flatMap((farther) =>
      [0, 0.01, -0.01, 0.02, -0.02].map((turns) => {
        const moved = angle + 2 * Math.PI * turns
        const extent =
          Math.abs(Math.sin(moved)) * estimateRingLabelWidth(text) + Math.abs(Math.cos(moved)) * LABEL_HEIGHT
        return pointAroundRing(circle, moved, side * (CLEARANCE + extent / 2 + farther))
      }),
    ),
  )
}

/** Returns positions on an arrow. The label of a short arrow would hide it, so that label moves toward the center. */
export function listPositionsOnArrow({ centre }: RingCircle, curve: BezierCurve): FigurePoint[] {
  const shift = distance(curve.from, curve.to) < 130 ? 36 : 0
  return [0.5, 0.35, 0.65, 0.22, 0.78].map((t) => movePointToward(pointOnCurve(curve, t), centre, shift))
}

/** Draws each label at its first free position. A label that fits nowhere is omitted. */
export function drawRingLabels(
  { centre }: RingCircle,
  labels: readonly RingFigureLabel[],
  obstacles: readonly PixelRect[],
): FigureShape[] {
  const placer = new LabelPlacer(obstacles)
  return labels.flatMap(({ text, tone, positions }): FigureShape[] => {
    const candidates = positions.map((at) => ({
      ...rectCenteredAt(at, estimateRingLabelWidth(text), LABEL_HEIGHT),
      at,
    }))
    const placed = placer.place(candidates, ({ x, width }) => x >= 0 && x + width <= 2 * centre.x)
    if (placed === undefined) return []
    const { at, ...box } = placed
    return [{ kind: 'box', ...box, fill: 'paper' }, drawFigureText(at.x, at.y, text, { tone })]
  })
}
