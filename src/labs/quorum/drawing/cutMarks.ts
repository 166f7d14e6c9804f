import { type Point, pair } from '../../../scene/geometry.ts'
import type { Side } from '../picture/sides.ts'
import type { StageLayout } from './layout.ts'

/** A line through the stage that no message crosses. */
export interface CutMark {
  readonly path: string
  /** The names of the sides that meet here. */
  readonly left: string
  readonly right: string
  /** Between the two names. */
  readonly labelAt: Point
}

/** Height and width of a tooth of the torn line, before zoom. */
const TOOTH = { height: 11, width: 4 } as const
/** From the boxes below to the names of the sides. */
const CLEAR = 16

/** The lines between the sides of a cut that stand beside each other. */
export function cutMarks(sides: readonly Side[], { cuts, height, boxes, row, places, zoom }: StageLayout): CutMark[] {
  const middle = places.get(row[0] ?? '')?.y ?? height / 2
  const tops = [...boxes.values()].flatMap(({ at, height: box }) => (at.y > middle ? [at.y - box / 2] : []))
  const y = Math.min(height - 2 * zoom, ...tops) - CLEAR * zoom
  return cuts.map((x, i) => ({
    path: tornLine(x, height, zoom),
    left: nameOf(sides[i]),
    right: nameOf(sides[i + 1]),
    labelAt: { x, y },
  }))
}

const nameOf = (side: Side | undefined): string => (side === undefined ? '' : `Side ${side.letter}`)

function tornLine(x: number, height: number, zoom: number): string {
  const teeth = Math.max(2, Math.round(height / (TOOTH.height * zoom)))
  const points = Array.from({ length: teeth + 1 }, (_, i) => ({
    x: x + (i % 2 === 0 ? -1 : 1) * TOOTH.width * zoom,
    y: (i / teeth) * height,
  }))
  return `M${points.map(pair).join('L')}`
}
