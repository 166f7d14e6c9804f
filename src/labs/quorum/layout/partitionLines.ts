import { range } from 'd3-array'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import type { LabeledPartitionSide } from '../model/partitionSides.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/** The line that marks a network partition on the stage. */
export type PartitionLineShape = ReturnType<typeof layOutPartitionLines>[number]

/** The size of one tooth of the zigzag line, before zoom. */
const TOOTH = { height: 11, width: 4 } as const
/** The gap between the labels of the two sides and the lower row of client boxes. */
const LABEL_GAP = 16

/** Returns one line between each pair of neighboring sides of the partition. */
export function layOutPartitionLines(
  sides: readonly LabeledPartitionSide[],
  { partitionXs, height, boxes, row, positions, zoom }: QuorumStageLayout,
) {
  const middle = positions.get(row[0] ?? '')?.y ?? height / 2
  const tops = [...boxes.values()].flatMap(({ at, height: box }) => (at.y > middle ? [at.y - box / 2] : []))
  const y = Math.min(height - 2 * zoom, ...tops) - LABEL_GAP * zoom
  return partitionXs.map((x, i) => ({
    path: zigzagPath(x, height, zoom),
    /** The label of the side to the left of the line. `right` is the label of the other side. */
    left: nameOf(sides[i]),
    right: nameOf(sides[i + 1]),
    /** The point between the two labels. */
    labelAt: { x, y },
  }))
}

const nameOf = (side: LabeledPartitionSide | undefined): string => (side === undefined ? '' : `Side ${side.letter}`)

function zigzagPath(x: number, height: number, zoom: number): string {
  const teeth = Math.max(2, Math.round(height / (TOOTH.height * zoom)))
  const points = range(teeth + 1).map((i) => ({
    x: x + (i % 2 === 0 ? -1 : 1) * TOOTH.width * zoom,
    y: (i / teeth) * height,
  }))
  return `M${points.map(formatSvgPoint).join('L')}`
}
