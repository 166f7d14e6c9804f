import { sumOverItems } from '../../protocols/collections.ts'
import type { FigureColorName, FigureShape } from '../figure.ts'
import { drawFigureText } from '../figure.ts'
import {
  type CenteredFigureRectangle,
  doFigureRectanglesOverlap,
  pointAroundRing,
  RING_FIGURE_RADIUS,
  RING_FIGURE_SIZE,
} from './ringGeometry.ts'

export interface RingFigureLabel {
  readonly text: string
  readonly tone: FigureColorName
  /** The place on the ring that the label names, as a share of a clockwise turn from the top. */
  readonly turns: number
  /** If true, the label is omitted when its usual position is occupied. */
  readonly isOptional?: boolean
}

const LABEL_HEIGHT = 20
/** The smallest distance between a label and the ring's circle. It leaves space for the tick marks and the nodes. */
const CLEARANCE = 22

/** The positions that a label tries, best first: moved along the ring, farther out, or inside the ring. */
const POSITIONS = [1, -1].flatMap((side) =>
  [0, 8, 22].flatMap((farther) => [0, 0.01, -0.01, 0.02, -0.02].map((along) => ({ side, farther, along }))),
)

/** Estimates the width of a label. Spaces and the letters i, r and t are narrow. */
function labelWidth(text: string): number {
  return sumOverItems(Array.from(text), (character) =>
    ' i'.includes(character) ? 5 : 'rt'.includes(character) ? 6 : 10,
  )
}

/** Draws each label beside the ring, at the first position that is free. */
export function drawRingLabels(
  labels: readonly RingFigureLabel[],
  obstacles: readonly CenteredFigureRectangle[],
): FigureShape[] {
  const occupied = [...obstacles]
  const isFree = (area: CenteredFigureRectangle) =>
    Math.abs(area.x - RING_FIGURE_SIZE / 2) <= (RING_FIGURE_SIZE - area.width) / 2 &&
    !occupied.some((other) => doFigureRectanglesOverlap(area, other))
  return labels.flatMap(({ text, tone, turns, isOptional }): FigureShape[] => {
    const width = labelWidth(text)
    const areas = POSITIONS.slice(0, isOptional ? 1 : undefined).map(({ side, farther, along }) => {
      const angle = 2 * Math.PI * (turns + along)
      const halfExtent = (Math.abs(Math.sin(angle)) * width + Math.abs(Math.cos(angle)) * LABEL_HEIGHT) / 2
      const radius = RING_FIGURE_RADIUS + side * (CLEARANCE + halfExtent + farther)
      return { ...pointAroundRing(turns + along, radius), width, height: LABEL_HEIGHT }
    })
    const area = areas.find(isFree)
    if (area === undefined) return []
    occupied.push(area)
    return [drawFigureText(area.x, area.y, text, { tone })]
  })
}
