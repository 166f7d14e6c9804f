import { max } from 'd3-array'
import { compareNumbers, maxOverItems } from '../../../engine/text/collections.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, type Point, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import type { NodeCardContentsOverRun } from '../model/cardSamples.ts'
import { countFieldLines, measureCardText, measureFieldRowWidth, NODE_CARD_SIZES } from './cardLines.ts'

/**
 * The place at which a node's messages begin and end. In a grid, it is a circle, which is stretched to a capsule if the
 * name is long. For a node with a card, it is a line without a radius, on the edge that faces the other cards.
 */
export interface CustomNodeBox extends Point {
  readonly node: string
  readonly width: number
  readonly radius: number
  readonly card?: PixelRect
  /** The direction from the card to the network, as a unit vector. */
  readonly facing?: Point
  /** The area below a node without a card, which shows a few fields. */
  readonly caption?: PixelRect
}

export interface CustomProtocolFigureLayout {
  readonly nodes: readonly CustomNodeBox[]
  /** The area of the nodes and the messages. */
  readonly network: PixelRect
  /** The area for the line of text that reports a violated invariant or a network partition. */
  readonly note: PixelRect
  /** The factor by which the lines of the cards are spread out, if there is spare space. */
  readonly spacing: number
  /** The area for the labels of the outlined sets of nodes. */
  readonly setLabel?: PixelRect
  /** The card of the selected node, if the nodes have no cards of their own. */
  readonly selectedCard?: PixelRect
}

const { line, header, padding, bottom } = NODE_CARD_SIZES
export const NODE_CARD_GAP = 8
export const NODE_CAPTION_LINE_HEIGHT = 17
export const NODE_NAME_FONT_SIZE = 15
/** A card of this width fits a node's name and a status such as "crashed at 100 ms". */
const PREFERRED_CARD_WIDTH = 210
/** The width that a card's header needs for the padding, the node's circle, the status's icon and the gaps. */
const HEADER_EXTRAS = 100

const getCardHeightForLines = (count: number): number => header + count * line + bottom

export function measureCustomNodeShape(
  node: string,
  radius: number,
  maxWidth: number,
): Omit<CustomNodeBox, keyof Point> {
  const width = clamp(estimateTextWidth(node, NODE_NAME_FONT_SIZE) + 12, 2 * radius, Math.max(2 * radius, maxWidth))
  return { node, radius, width }
}

export const getNodeBoxRect = (box: CustomNodeBox): PixelRect => rectCenteredAt(box, box.width, 2 * box.radius)

/** Returns the height at which a card shows all of its node's state in every step. */
export function measureCardHeight({ contents, hasTimers }: NodeCardContentsOverRun, width: number): number {
  const lines = maxOverItems(contents, ({ fields }) => countFieldLines(fields, width - 2 * padding))
  return getCardHeightForLines(lines + Number(hasTimers && !contents[0]?.fields[0]?.isWorded))
}

export function measureCardWidth(samples: readonly NodeCardContentsOverRun[]): number {
  const widths = samples.flatMap(({ node, contents }) =>
    contents.flatMap(({ role = '', status, fields }) => [
      measureCardText(node + role + (status?.[0] ?? ''), 'ui') + HEADER_EXTRAS,
      // The extra pixel keeps a rounding error from wrapping the widest row.
      ...fields.map((field) => measureFieldRowWidth(field) + 2 * padding + 1),
    ]),
  )
  return Math.max(PREFERRED_CARD_WIDTH, max(widths) ?? 0)
}

/** Shrinks the tallest cards until the column fits. */
export function fitCardHeights(heights: readonly number[], available: number): number[] {
  let remaining = available - NODE_CARD_GAP * (heights.length - 1)
  const sorted = heights.toSorted(compareNumbers)
  for (const [index, height] of sorted.entries()) {
    const share = remaining / (sorted.length - index)
    if (height > share) return heights.map((wanted) => Math.min(wanted, share))
    remaining -= height
  }
  return [...heights]
}
