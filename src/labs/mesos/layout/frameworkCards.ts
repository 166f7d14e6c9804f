import { min } from 'd3-array'
import { CARD_DENSITIES, type CardDensity, heightOfCard, layOutCard } from '../../../scene/graphics/cardLayout.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { FrameworkTaskLine } from '../model/taskLines.ts'
import { chooseDensityForBody } from './cardDensity.ts'
import { fitResourceCells, heightOfResourceCells, type ResourceCellScale } from './resourceCells.ts'

/** A line of a framework's card, with its place. */
export interface FrameworkTaskBox extends FrameworkTaskLine {
  readonly box: PixelRect
  /** Present if the task is drawn as a block with the cells that it will fill. */
  readonly scale: ResourceCellScale | undefined
}

const LINE_PITCH = { min: 18, max: 32 } as const
/** `text` is the height of a block without its cells, and `gap` is the space below a block. */
export const TASK_BLOCK = { padding: 7, text: 30, gap: 4, maxPitch: 80 } as const
const CELL_PITCH = { min: 9, max: 16 } as const
/** The width of “H1: needs 2 CPUs, 4 GB” in its block. */
const PREFERRED_BODY_WIDTH = 170
/** The layout reserves a line for each task of a framework, up to this many lines. */
const MAX_RESERVED_LINES = 3
/** A longer list is harder to read than a count for each job. */
const MAX_LINES = 5

const heightOfReservedLines = (taskCount: number) => Math.min(taskCount, MAX_RESERVED_LINES) * LINE_PITCH.min

/** Returns the height of the lowest card that gives each task a line with its size. */
export const heightOfLowestFrameworkCard = (taskCount: number): number =>
  Math.ceil(heightOfCard(CARD_DENSITIES[2], heightOfReservedLines(taskCount)))

/** Returns the density that the cards of all frameworks share. */
export const chooseFrameworkDensity = (boxes: readonly PixelRect[], taskCount: number): CardDensity =>
  chooseDensityForBody(
    { width: boxes[0]?.width ?? 0, height: min(boxes, ({ height }) => height) ?? 0 },
    { width: PREFERRED_BODY_WIDTH, height: heightOfReservedLines(Math.max(1, taskCount)) },
  )

/** Places a framework's tasks in its card: as blocks with cells if they fit, and otherwise as lines of text. */
export function layOutFrameworkTasks(
  card: PixelRect,
  density: CardDensity,
  listLines: (maxLines: number) => readonly FrameworkTaskLine[],
): FrameworkTaskBox[] {
  const { bodyBox } = layOutCard(card, { title: '', density })
  const lines = listLines(Math.min(MAX_LINES, Math.floor(bodyBox.height / LINE_PITCH.min)))
  const demands = lines.flatMap(({ demand }) => demand ?? [])
  const blocks = [CELL_PITCH.max, 13, CELL_PITCH.min].map((maxPitch) => {
    const scale = fitResourceCells(demands, bodyBox.width - 2 * TASK_BLOCK.padding, CELL_PITCH.min, maxPitch)
    return { scale, height: lines.length * (TASK_BLOCK.text + heightOfResourceCells(scale)) }
  })
  const { body } = layOutCard(card, { title: '', density, bodies: demands.length > 0 ? blocks : [] })
  const pitch = Math.min(body ? TASK_BLOCK.maxPitch : LINE_PITCH.max, bodyBox.height / lines.length)
  const top = bodyBox.y + Math.min(density.padding / 2, bodyBox.height - pitch * lines.length)
  return lines.map((line, i) => ({
    ...line,
    box: { ...bodyBox, y: top + i * pitch, height: pitch },
    scale: line.demand && body?.scale,
  }))
}
