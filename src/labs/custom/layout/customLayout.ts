import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { NodeCardSamples } from '../model/cardSamples.ts'
import { countFieldLines, measureFieldRow, NODE_CARD_SIZES } from './cardLines.ts'

/** The position of a node. Its shape is a circle, which is stretched to a capsule if the name is long. */
export interface CustomNodeBox extends Point {
  readonly node: string
  readonly width: number
  readonly radius: number
  /** The card with the node's state, if the figure has space for a card per node. */
  readonly card?: PixelRect
  /** The area below a node without a card, which shows a few fields. */
  readonly caption?: PixelRect
}

export interface CustomFigureLayout {
  readonly nodes: readonly CustomNodeBox[]
  /** The area of the nodes and the messages. */
  readonly network: PixelRect
  /** The line that reports a violated invariant or a network partition. */
  readonly note: PixelRect
  /** The card of the selected node, if the nodes have no cards of their own. */
  readonly selectedCard?: PixelRect
}

const { line, header, padding, bottom } = NODE_CARD_SIZES
const RADIUS = 20
const CARD_GAP = 8
const NOTE_HEIGHT = 22
const MIN_CARD_WIDTH = 170
const MAX_CARD_WIDTH = 340
const MIN_NETWORK_WIDTH = 250
const MAX_NETWORK_WIDTH = 480
const MAX_NODES_WITH_CARDS = 8
const MAX_NODES_IN_RING = 8
export const NODE_CAPTION_LINE_HEIGHT = 17
export const NODE_NAME_FONT_SIZE = 15

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
const heightOfLines = (count: number): number => header + count * line + bottom

function createNodeShape(node: string, radius: number, maxWidth: number) {
  const width = clamp(estimateTextWidth(node, NODE_NAME_FONT_SIZE) + 12, 2 * radius, Math.max(2 * radius, maxWidth))
  return { node, radius, width }
}

/** Returns the height at which a card shows all of its node's state in every step. */
function measureCardHeight({ fieldLists, hasTimers }: NodeCardSamples, width: number): number {
  const lines = Math.max(...fieldLists.map((fields) => countFieldLines(fields, width - 2 * padding)))
  return heightOfLines(lines + Number(hasTimers))
}

function measureCardWidth(samples: readonly NodeCardSamples[]): number {
  const rows = samples.flatMap(({ fieldLists }) => fieldLists.flat())
  // The extra pixel keeps a rounding error from wrapping the widest row.
  return rows.reduce((widest, field) => Math.max(widest, measureFieldRow(field) + 2 * padding + 1), 210)
}

/** Shrinks the tallest cards until the column fits. */
function fitCardHeights(heights: readonly number[], available: number): number[] {
  let remaining = available - CARD_GAP * (heights.length - 1)
  const sorted = heights.toSorted((a, b) => a - b)
  for (const [index, height] of sorted.entries()) {
    const share = remaining / (sorted.length - index)
    if (height > share) return heights.map((wanted) => Math.min(wanted, share))
    remaining -= height
  }
  return [...heights]
}

/**
 * Returns how many nodes go into the left column. If the cards then fit, the columns separate nodes with different
 * fields, such as proposers and acceptors, so that most messages cross the figure.
 */
function countLeftNodes(samples: readonly NodeCardSamples[], heights: readonly number[], available: number): number {
  const overflow = (column: readonly number[]) => Math.max(0, sum(column) + CARD_GAP * (column.length - 1) - available)
  const fieldNames = samples.map(({ fieldLists }) => fieldLists[0]?.map(({ name }) => name).join())
  const cost = (count: number) =>
    overflow(heights.slice(0, count)) +
    overflow(heights.slice(count)) +
    Math.abs(samples.length - 2 * count) +
    (fieldNames[count - 1] === fieldNames[count] ? 2.5 : 0)
  const counts = samples.map((_, index) => index + 1).filter((count) => count <= 4 && samples.length - count <= 4)
  return counts.reduce((best, count) => (cost(count) < cost(best) ? count : best))
}

/** Puts the cards in two columns, with the network between them. */
function layOutColumns(samples: readonly NodeCardSamples[], width: number, height: number): CustomFigureLayout {
  const cardWidth = Math.min(measureCardWidth(samples), MAX_CARD_WIDTH, (width - MIN_NETWORK_WIDTH) / 2)
  const networkWidth = Math.min(MAX_NETWORK_WIDTH, width - 2 * cardWidth)
  const network = { x: (width - networkWidth) / 2, y: 0, width: networkWidth, height: height - NOTE_HEIGHT }
  const heights = samples.map((sample) => measureCardHeight(sample, cardWidth))
  const leftCount = countLeftNodes(samples, heights, height)
  const layOutColumn = (start: number, end: number, isLeft: boolean): CustomNodeBox[] => {
    const fitted = fitCardHeights(heights.slice(start, end), height)
    const gap = Math.min(110, (height - sum(fitted)) / Math.max(1, fitted.length - 1))
    const top = (height - sum(fitted) - gap * (fitted.length - 1)) / 2
    return samples.slice(start, end).map(({ node }, index) => {
      const card = {
        x: isLeft ? network.x - cardWidth : network.x + networkWidth,
        y: top + sum(fitted.slice(0, index)) + gap * index,
        width: cardWidth,
        height: fitted[index] ?? 0,
      }
      const shape = createNodeShape(node, RADIUS, networkWidth / 4)
      // The first and last node of a long column move inward, so that a message between them passes the other nodes.
      const isCorner = fitted.length > 2 && (index === 0 || index === fitted.length - 1)
      const inset = 14 + shape.width / 2 + (isCorner ? networkWidth * 0.11 : 0)
      const y = Math.min(rectCenter(card).y, network.height - RADIUS - 4)
      return { ...shape, card, x: isLeft ? network.x + inset : network.x + networkWidth - inset, y }
    })
  }
  return {
    nodes: [...layOutColumn(0, leftCount, true), ...layOutColumn(leftCount, samples.length, false)],
    network,
    note: { ...network, y: network.height, height: NOTE_HEIGHT },
  }
}

/** Puts up to two cards above the network and up to two below it, for a narrow stage. */
function layOutRows(samples: readonly NodeCardSamples[], width: number, height: number): CustomFigureLayout {
  const topCount = Math.ceil(samples.length / 2)
  const rows = [samples.slice(0, topCount), samples.slice(topCount)]
  const widthIn = (row: readonly unknown[]) => Math.min(MAX_CARD_WIDTH, (width + CARD_GAP) / row.length - CARD_GAP)
  const wanted = rows.map((row) => Math.max(0, ...row.map((sample) => measureCardHeight(sample, widthIn(row)))))
  const [topHeight = 0, bottomHeight = 0] = fitCardHeights(wanted, height - NOTE_HEIGHT - 110)
  const network = { x: 0, y: topHeight, width, height: height - NOTE_HEIGHT - topHeight - bottomHeight }
  const radius = 16
  const nodes = rows.flatMap((row, rowIndex) =>
    row.map(({ node }, index) => {
      const isTop = rowIndex === 0
      const x = width / 2 + (index - (row.length - 1) / 2) * (widthIn(row) + CARD_GAP)
      const card = {
        x: x - widthIn(row) / 2,
        y: isTop ? 0 : network.y + network.height,
        width: widthIn(row),
        height: isTop ? topHeight : bottomHeight,
      }
      const y = isTop ? network.y + radius + 7 : card.y - radius - 7
      return { ...createNodeShape(node, radius, 100), card, x, y }
    }),
  )
  return { nodes, network, note: { x: 0, y: height - NOTE_HEIGHT, width, height: NOTE_HEIGHT } }
}

/** Puts the nodes on a ring, or in a grid if there are many. Only the selected node gets a card. */
function layOutWithCaptions(samples: readonly NodeCardSamples[], width: number, height: number): CustomFigureLayout {
  const count = samples.length
  const cardWidth = width >= 640 ? Math.min(measureCardWidth(samples), width * 0.28) : 0
  const network = { x: 0, y: 0, width: width - (cardWidth && cardWidth + 16), height: height - NOTE_HEIGHT }
  const isRing = count <= MAX_NODES_IN_RING
  const columns = isRing ? 3 : Math.ceil(Math.sqrt(count))
  const rowCount = isRing ? (count > 6 ? 4 : 3) : Math.ceil(count / columns)
  const cell = { width: network.width / columns, height: network.height / rowCount }
  const radius = clamp(Math.min(cell.width / 2 - 4, (cell.height - NODE_CAPTION_LINE_HEIGHT) / 2 - 3), 11, 17)
  const fieldCount = Math.max(...samples.map(({ fieldLists }) => fieldLists[0]?.length ?? 0))
  const lineCount = clamp(
    Math.floor((cell.height - 2 * radius - 6) / NODE_CAPTION_LINE_HEIGHT),
    0,
    Math.min(3, fieldCount),
  )
  const captionHeight = lineCount * NODE_CAPTION_LINE_HEIGHT
  const blockHeight = 2 * radius + 6 + captionHeight
  const nodes = samples.map(({ node }, index) => {
    const [across, down] = isRing
      ? findPositionOnRing(index, count)
      : [(index % columns) / (columns - 1), Math.floor(index / columns) / (rowCount - 1)]
    const x = cell.width / 2 + across * (network.width - cell.width)
    const y = radius + 3 + down * (network.height - blockHeight)
    const caption = { x: x - cell.width / 2 + 2, y: y + radius + 3, width: cell.width - 4, height: captionHeight }
    return { ...createNodeShape(node, radius, cell.width - 8), x, y, caption }
  })
  const cardHeight = () => Math.min(height, Math.max(...samples.map((sample) => measureCardHeight(sample, cardWidth))))
  return {
    nodes,
    network,
    note: { ...network, y: network.height, height: NOTE_HEIGHT },
    ...(cardWidth > 0 && { selectedCard: { x: width - cardWidth, y: 0, width: cardWidth, height: cardHeight() } }),
  }
}

/**
 * Returns a position between 0 and 1 on both axes. The nodes go clockwise around a grid of three columns, so that their
 * captions cannot overlap.
 */
function findPositionOnRing(index: number, count: number): readonly [across: number, down: number] {
  const sideCount = Math.floor((count - 1) / 2)
  const hasBottomNode = count % 2 === 0
  if (index === 0) return [0.5, 0]
  if (hasBottomNode && index === count / 2) return [0.5, 1]
  const level = Math.min(index, count - index)
  const down = hasBottomNode ? (level - 0.5) / sideCount : (level - 0.6) / (sideCount - 0.6)
  const isLowest = !hasBottomNode && level === sideCount
  const inset = isLowest ? 0.15 : 0
  return [index <= sideCount ? 1 - inset : inset, down]
}

/** Chooses the arrangement that shows the most state in the given space. */
export function layOutCustomFigure(
  samples: readonly NodeCardSamples[],
  width: number,
  height: number,
): CustomFigureLayout {
  const cardsPerColumn = Math.ceil(samples.length / 2)
  const isWide = width >= 2 * MIN_CARD_WIDTH + MIN_NETWORK_WIDTH
  const fitsColumns = cardsPerColumn * (heightOfLines(2) + CARD_GAP) - CARD_GAP <= height
  if (isWide && fitsColumns && samples.length <= MAX_NODES_WITH_CARDS) return layOutColumns(samples, width, height)
  const fitsRows = samples.length <= 4 && height >= 2 * heightOfLines(2) + NOTE_HEIGHT + 110
  return fitsRows ? layOutRows(samples, width, height) : layOutWithCaptions(samples, width, height)
}

export const getNodeBoxRect = ({ x, y, width, radius }: CustomNodeBox): PixelRect => ({
  x: x - width / 2,
  y: y - radius,
  width,
  height: 2 * radius,
})
