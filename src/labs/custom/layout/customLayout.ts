import { group, least, range, sum } from 'd3-array'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { isNarrowBox } from '../../../scene/graphics/figureSpace.ts'
import { clamp, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { NodeCardContentsOverRun } from '../model/cardSamples.ts'
import {
  type CustomProtocolFigureLayout,
  fitCardHeights,
  measureCardHeight,
  measureCardWidth,
  measureCustomNodeShape,
  NODE_CAPTION_LINE_HEIGHT,
  NODE_CARD_GAP,
} from './nodeBoxes.ts'

type Samples = readonly NodeCardContentsOverRun[]
/** The arrangement of the cards. `fit` is below 1 if some of their lines do not fit. */
type CardArrangement = Pick<CustomProtocolFigureLayout, 'nodes' | 'network'> & { readonly fit: number }

const SMALL_RADIUS = 16
const NOTE_HEIGHT = 26
const SET_LABEL_HEIGHT = 28
const MIN_CARD_WIDTH = 170
const MAX_CARD_WIDTH = 340
const NETWORK_WIDTH = { min: 250, max: 420 } as const
const NETWORK_HEIGHT = { min: 45, wanted: 150, max: 210 } as const
const MAX_SPACING = 1.4
/** More nodes than this form a grid of circles instead of two sides of cards. */
const MAX_CARDS = 8

/** Without a view, nodes with the same initial fields are assumed to have the same role, such as acceptor. */
const groupOf = ({ contents: [first] }: NodeCardContentsOverRun): string | undefined =>
  first?.group ?? first?.fields.map(({ name }) => name).join()

const countMostFields = (samples: Samples): number =>
  maxOverItems(samples, ({ contents }) => contents.at(-1)?.fields.length ?? 0, 0)

/**
 * Divides the nodes between two sides with at most `maxPerSide` each. It prefers to keep groups whole, so that most
 * messages cross the figure, and then it prefers sides of equal size.
 */
function divideIntoSides(samples: Samples, maxPerSide: number): Samples[] {
  const sorted = [...group(samples, groupOf).values()].flat()
  const total = sorted.length
  const cost = (count: number) => {
    const [before, after] = sorted.slice(count - 1, count + 1)
    const isWithinGroup = before && after && groupOf(before) === groupOf(after)
    const penalty = isWithinGroup ? (before.contents[0]?.group === undefined ? 2.5 : MAX_CARDS) : 0
    return Math.abs(total - 2 * count) + penalty
  }
  const counts = range(1, total).filter((count) => Math.max(count, total - count) <= maxPerSide)
  const count = least([Math.ceil(total / 2), ...counts], cost) as number
  return [sorted.slice(0, count), sorted.slice(count)]
}

/** Puts the cards in two rows, with the network between them. */
function arrangeInRows(samples: Samples, width: number, height: number, margin: number): CardArrangement {
  const gap = isNarrowBox({ width }) ? NODE_CARD_GAP + margin / 2 : 24
  const rows = divideIntoSides(samples, Math.max(3, Math.floor(width / MIN_CARD_WIDTH)))
  const widths = rows.map((row) =>
    Math.min(clamp(measureCardWidth(row), 280, MAX_CARD_WIDTH), (width - 2 * margin + gap) / row.length - gap),
  )
  const wanted = rows.map((row, i) => maxOverItems(row, (sample) => measureCardHeight(sample, widths[i] ?? 0), 0))
  const available = height - margin - clamp(0.33 * height, NETWORK_HEIGHT.min, NETWORK_HEIGHT.wanted)
  const fit = Math.min(MAX_SPACING, available / sum(wanted))
  const heights = fit < 1 ? fitCardHeights(wanted, available) : wanted.map((tight) => tight * fit)
  const between = Math.min(NETWORK_HEIGHT.max, height - margin - sum(heights))
  const network = {
    x: 0,
    y: (height + margin - sum(heights) - between) / 2 + (heights[0] ?? 0),
    width,
    height: between,
  }
  const arePeers = samples.every(({ contents }) => contents[0]?.group === undefined)
  const nodes = rows.flatMap((row, side) =>
    row.map(({ node }, index) => {
      const size = { width: widths[side] ?? 0, height: heights[side] ?? 0 }
      // Peers also send messages within their row, so they are further apart than the members of a group.
      const pitch = Math.max(size.width + gap, arePeers ? (0.9 * width) / row.length : 0)
      const x = width / 2 + (index - (row.length - 1) / 2) * Math.min(pitch, 2 * size.width)
      const y = network.y + side * between
      const card = { ...size, x: x - size.width / 2, y: side === 0 ? y - size.height : y }
      return { node, x, y, width: 0.7 * size.width, radius: 0, card, facing: { x: 0, y: 1 - 2 * side } }
    }),
  )
  return { nodes, network, fit }
}

/** Puts the cards in two columns, for two nodes or for a short stage. */
function arrangeInColumns(samples: Samples, width: number, height: number, margin: number): CardArrangement {
  const columns = divideIntoSides(samples, MAX_CARDS / 2)
  const cardWidth = Math.min(measureCardWidth(samples), MAX_CARD_WIDTH, (width - NETWORK_WIDTH.min) / 2 - margin)
  const between = Math.min(NETWORK_WIDTH.max, width - 2 * (cardWidth + margin))
  const network = { x: (width - between) / 2, y: 0, width: between, height }
  const wanted = columns.map((column) => column.map((sample) => measureCardHeight(sample, cardWidth)))
  const fitOf = (tight: readonly number[]) => (height - margin - NODE_CARD_GAP * tight.length) / sum(tight)
  const fit = Math.min(MAX_SPACING, ...wanted.map(fitOf))
  const nodes = columns.flatMap((column, side) => {
    const heights = fitCardHeights(
      (wanted[side] ?? []).map((tight) => tight * Math.max(1, fit)),
      height - margin,
    )
    const gap = Math.min(60, (height - margin - sum(heights)) / Math.max(1, heights.length - 1))
    const top = (height + margin - sum(heights) - gap * (heights.length - 1)) / 2
    const x = network.x + side * between
    return column.map(({ node }, index) => {
      const y = top + sum(heights.slice(0, index)) + gap * index
      const card = { x: side === 0 ? x - cardWidth : x, y, width: cardWidth, height: heights[index] ?? 0 }
      return { node, x, y: rectCenter(card).y, width: 0, radius: 0, card, facing: { x: 1 - 2 * side, y: 0 } }
    })
  })
  return { nodes, network, fit }
}

/** Puts many nodes in a square grid, each with a caption. On a wide stage, the selected node also gets a card. */
function layOutGrid(samples: Samples, width: number, height: number): CustomProtocolFigureLayout {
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
  const layout = { nodes, network, spacing: 1, note: { ...network, y: network.height, height: NOTE_HEIGHT } }
  if (cardWidth === 0) return layout
  const cardHeight = Math.min(
    height,
    maxOverItems(samples, (sample) => measureCardHeight(sample, cardWidth)),
  )
  return { ...layout, selectedCard: { x: width - cardWidth, y: 0, width: cardWidth, height: cardHeight } }
}

/** The distance from a card to the outline of its set. */
export const SET_OUTLINE_PADDING = 7

/** Chooses the arrangement that shows the most state in the given space. */
export function layOutCustomProtocolFigure(
  samples: Samples,
  width: number,
  height: number,
  hasSets = false,
): CustomProtocolFigureLayout {
  if (samples.length > MAX_CARDS) return layOutGrid(samples, width, height)
  const note = { x: 0, y: height - NOTE_HEIGHT, width, height: NOTE_HEIGHT }
  const hasSetLabel = hasSets && height > 10 * SET_LABEL_HEIGHT
  const cardsHeight = note.y - (hasSetLabel ? SET_LABEL_HEIGHT : 0)
  const margin = hasSets ? SET_OUTLINE_PADDING + 1 : 0
  const rows = arrangeInRows(samples, width, cardsHeight, margin)
  const columns =
    width >= 2 * MIN_CARD_WIDTH + NETWORK_WIDTH.min ? arrangeInColumns(samples, width, cardsHeight, margin) : rows
  const { nodes, network, fit } = samples.length <= 2 || (rows.fit < 1 && columns.fit > rows.fit) ? columns : rows
  const bottom = maxOverItems(nodes, ({ card }) => (card ? card.y + card.height : 0))
  const setLabel = { ...note, y: bottom + 2, height: SET_LABEL_HEIGHT - 2 }
  return { nodes, network, note, spacing: Math.max(1, fit), ...(hasSetLabel && { setLabel }) }
}
