import { formatSvgPoint, type Point } from '../../../scene/geometry.ts'
import type { Side } from '../picture/sides.ts'
import type { StageLayout } from './layout.ts'

/** The line that marks a network partition on the stage. */
export interface CutMark {
  readonly path: string
  /** The label of the side to the left of the line. `right` is the label of the other side. */
  readonly left: string
  readonly right: string
  /** The point between the two labels. */
  readonly labelAt: Point
}

/** The size of one tooth of the zigzag line, before zoom. */
const TOOTH = { height: 11, width: 4 } as const
/** The gap between the labels and the client boxes below them. */
const CLEAR = 16

/** Returns one line between each pair of neighboring sides of the partition. */
export function cutMarks(
  sides: readonly Side[],
  { partitionXs, height, boxes, row, positions, zoom }: StageLayout,
): CutMark[] {
  const middle = positions.get(row[0] ?? '')?.y ?? height / 2
  const tops = [...boxes.values()].flatMap(({ at, height: box }) => (at.y > middle ? [at.y - box / 2] : []))
  const y = Math.min(height - 2 * zoom, ...tops) - CLEAR * zoom
  return partitionXs.map((x, i) => ({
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
  return `M${points.map(formatSvgPoint).join('L')}`
}
