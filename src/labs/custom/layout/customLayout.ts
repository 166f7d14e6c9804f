import { group, least, sum } from 'd3-array'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { clamp, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { NodeCardContentsOverRun } from '../model/cardSamples.ts'
import {
  type CustomNodeBox,
  type CustomProtocolFigureLayout,
  fitCardHeights,
  getCardHeightForLines,
  measureCardHeight,
  measureCardWidth,
  measureCustomNodeShape,
  NODE_CAPTION_LINE_HEIGHT,
  NODE_CARD_GAP,
} from './nodeBoxes.ts'

const RADIUS = 20
const SMALL_RADIUS = 16
const NOTE_HEIGHT = 22
const MIN_CARD_WIDTH = 170
const MAX_CARD_WIDTH = 340
const MIN_NETWORK_WIDTH = 250
const MAX_NETWORK_WIDTH = 480
const MIN_NETWORK_HEIGHT = 140
/**
 * Nodes are placed on two opposite sides of the figure. If a side would have more than this many, all nodes form a
 * grid.
 */
const MAX_NODES_PER_SIDE = 4

/** Nodes with the same initial fields are assumed to have the same role, such as acceptor. */
const getRoleKey = (sample: NodeCardContentsOverRun | undefined): string | undefined =>
  sample?.fieldLists[0]?.map(({ name }) => name).join()

const countMostFields = (samples: readonly NodeCardContentsOverRun[]): number =>
  maxOverItems(samples, ({ fieldLists }) => fieldLists.at(-1)?.length ?? 0, 0)

/**
 * Divides the nodes between the two sides of the figure, and returns the number on the first side. It prefers sides of
 * equal size. It also prefers to put different roles on different sides, so that most messages cross the figure.
 * `penalty` returns an extra cost for each possible number.
 */
function countFirstSide(samples: readonly NodeCardContentsOverRun[], penalty: (count: number) => number): number {
  const total = samples.length
  const cost = (count: number) =>
    penalty(count) +
    Math.abs(total - 2 * count) +
    (getRoleKey(samples[count - 1]) === getRoleKey(samples[count]) ? 2.5 : 0)
  const candidates = [1, 2, 3, 4].filter((count) => count < total && total - count <= MAX_NODES_PER_SIDE)
  return least([Math.ceil(total / 2), ...candidates], cost) as number
}

/** Puts the cards in two columns, with the network between them. */
function layOutColumns(
  samples: readonly NodeCardContentsOverRun[],
  width: number,
  height: number,
): CustomProtocolFigureLayout {
  const cardWidth = Math.min(measureCardWidth(samples), MAX_CARD_WIDTH, (width - MIN_NETWORK_WIDTH) / 2)
  const networkWidth = Math.min(MAX_NETWORK_WIDTH, width - 2 * cardWidth)
  const network = { x: (width - networkWidth) / 2, y: 0, width: networkWidth, height: height - NOTE_HEIGHT }
  const heights = samples.map((sample) => measureCardHeight(sample, cardWidth))
  const overflow = (column: readonly number[]) =>
    Math.max(0, sum(column) + NODE_CARD_GAP * (column.length - 1) - height)
  const leftCount = countFirstSide(
    samples,
    (count) => overflow(heights.slice(0, count)) + overflow(heights.slice(count)),
  )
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
      const shape = measureCustomNodeShape(node, RADIUS, networkWidth / 4)
      // Move the first and last node of a long column inward, so that a message between them misses the other nodes.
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

/**
 * Puts the nodes in two rows, for a narrow or short stage. Each node's state is shown above the top row or below the
 * bottom row, where no message crosses it. The state appears on cards if they fit, and otherwise in captions.
 */
function layOutRows(
  samples: readonly NodeCardContentsOverRun[],
  width: number,
  height: number,
): CustomProtocolFigureLayout {
  const half = Math.ceil(samples.length / 2)
  const topCount = countFirstSide(samples, (count) => (Math.max(count, samples.length - count) > half ? Infinity : 0))
  const rows = [samples.slice(0, topCount), samples.slice(topCount)]
  const widthIn = (count: number) => Math.min(MAX_CARD_WIDTH, (width + NODE_CARD_GAP) / count - NODE_CARD_GAP)
  const available = height - NOTE_HEIGHT - Math.min(MIN_NETWORK_HEIGHT, height * 0.5)
  const hasCards = widthIn(half) >= MIN_CARD_WIDTH && available >= 2 * getCardHeightForLines(2) + NODE_CARD_GAP
  const wanted = rows.map((row) =>
    hasCards
      ? maxOverItems(row, (sample) => measureCardHeight(sample, widthIn(row.length)), 0)
      : countMostFields(row) * NODE_CAPTION_LINE_HEIGHT,
  )
  const [topHeight = 0, bottomHeight = 0] = fitCardHeights(wanted, available).map((fitted) =>
    hasCards ? fitted : fitted - (fitted % NODE_CAPTION_LINE_HEIGHT),
  )
  const network = { x: 0, y: topHeight, width, height: height - NOTE_HEIGHT - topHeight - bottomHeight }
  const nodes = rows.flatMap((row, rowIndex) =>
    row.map(({ node }, index) => {
      const isTop = rowIndex === 0
      const cellWidth = widthIn(row.length)
      const x = width / 2 + (index - (row.length - 1) / 2) * (cellWidth + NODE_CARD_GAP)
      const rect = {
        x: x - cellWidth / 2,
        y: isTop ? 0 : network.y + network.height,
        width: cellWidth,
        height: isTop ? topHeight : bottomHeight,
      }
      const y = isTop ? network.y + SMALL_RADIUS + 7 : rect.y - SMALL_RADIUS - 7
      const shape = measureCustomNodeShape(node, SMALL_RADIUS, Math.min(100, cellWidth))
      return { ...shape, x, y, ...(hasCards ? { card: rect } : { caption: rect }) }
    }),
  )
  return { nodes, network, note: { x: 0, y: height - NOTE_HEIGHT, width, height: NOTE_HEIGHT } }
}

/** Puts many nodes in a square grid, each with a caption. On a wide stage, the selected node also gets a card. */
function layOutGrid(
  samples: readonly NodeCardContentsOverRun[],
  width: number,
  height: number,
): CustomProtocolFigureLayout {
  const cardWidth = width >= 640 ? Math.min(measureCardWidth(samples), width * 0.28) : 0
  const network = { x: 0, y: 0, width: width - (cardWidth && cardWidth + 16), height: height - NOTE_HEIGHT }
  // On a short stage, the grid gets fewer rows, so that the nodes do not overlap.
  const rowLimit = Math.floor(network.height / 26)
  const columns = Math.ceil(Math.max(Math.sqrt(samples.length), samples.length / rowLimit))
  const rowCount = Math.ceil(samples.length / columns)
  const cell = { width: network.width / columns, height: network.height / rowCount }
  const radius = clamp(Math.min(cell.width / 2 - 4, (cell.height - NODE_CAPTION_LINE_HEIGHT) / 2 - 3), 11, SMALL_RADIUS)
  const fittingLines = Math.floor((cell.height - 2 * radius - 5) / NODE_CAPTION_LINE_HEIGHT)
  const captionHeight = clamp(fittingLines, 0, Math.min(3, countMostFields(samples))) * NODE_CAPTION_LINE_HEIGHT
  const top = radius + (cell.height - 2 * radius - captionHeight) / 2
  const nodes = samples.map(({ node }, index) => {
    const x = ((index % columns) + 0.5) * cell.width
    const y = top + Math.floor(index / columns) * cell.height
    const caption = { x: x - cell.width / 2 + 3, y: y + radius + 2, width: cell.width - 6, height: captionHeight }
    return { ...measureCustomNodeShape(node, radius, cell.width - 8), x, y, ...(captionHeight > 0 && { caption }) }
  })
  const layout = { nodes, network, note: { ...network, y: network.height, height: NOTE_HEIGHT } }
  if (cardWidth === 0) return layout
  const cardHeight = Math.min(
    height,
    maxOverItems(samples, (sample) => measureCardHeight(sample, cardWidth)),
  )
  return { ...layout, selectedCard: { x: width - cardWidth, y: 0, width: cardWidth, height: cardHeight } }
}

/** Chooses the arrangement that shows the most state in the given space. */
export function layOutCustomProtocolFigure(
  samples: readonly NodeCardContentsOverRun[],
  width: number,
  height: number,
): CustomProtocolFigureLayout {
  if (samples.length > 2 * MAX_NODES_PER_SIDE) return layOutGrid(samples, width, height)
  const byRole = [...group(samples, getRoleKey).values()].flat()
  const columnHeight = Math.ceil(samples.length / 2) * (getCardHeightForLines(2) + NODE_CARD_GAP) - NODE_CARD_GAP
  const fitsColumns = width >= 2 * MIN_CARD_WIDTH + MIN_NETWORK_WIDTH && columnHeight <= height
  return fitsColumns ? layOutColumns(byRole, width, height) : layOutRows(byRole, width, height)
}
