import { sum } from 'd3-array'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { CARD_DENSITIES, type CardDensity, layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { type FigureSpace, isNarrowBox, type Size, toFigurePoint } from '../../../scene/graphics/figureSpace.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import type { RackViewModel } from '../model/hdfsViewModel.ts'

/** The position of a datanode's card in its rack. */
export interface DatanodeCardPosition extends PixelRect {
  readonly name: string
  /** The space below the card for a few words about the datanode. */
  readonly note: PixelRect
}

/**
 * The positions in the HDFS figure: the client beside the namenode, the racks below, and a corridor for
 * messages between them.
 */
export interface HdfsLayout {
  readonly size: Size
  readonly client: PixelRect
  readonly namenode: PixelRect
  /** If false, the namenode and its messages are not drawn, and the client spans all racks. */
  readonly hasNamenode: boolean
  /** If false, the client and its messages are not drawn, and the namenode is centered. */
  readonly hasClient: boolean
  /** If true, the namenode has no table, because the card beside the figure lists its blocks. */
  readonly isBesideBeliefs: boolean
  /** The density of the client's and the namenode's cards. It does not depend on the step, so their content stays put. */
  readonly density: CardDensity
  /** The gap that messages and data cross. */
  readonly corridor: { readonly y: number; readonly height: number }
  readonly racks: readonly (PixelRect & { readonly name: string; readonly label: PixelRect })[]
  /** Whether the cards are far enough apart for thick lines of data. */
  readonly hasBoldLines: boolean
  readonly cards: readonly DatanodeCardPosition[]
}

/** In a narrower figure, the messages between the client and the namenode have no gap of their own. */
const MIN_WIDTH_FOR_GAP = 860
const MAX_SINGLE_CARD_WIDTH = 600
const SOLE_CLIENT_HEIGHT = 152
const MAX_REGULAR_CARD_HEIGHT = 150
/** A heading follows the title, so the title's line is higher than in other cards. */
const SPACIOUS_DENSITY: CardDensity = { ...CARD_DENSITIES[0], lineHeight: 30 }
export const TABLE_FOOTER_HEIGHT = 20
export const NOTE_LINE_HEIGHT = 15

export function layOutHdfsFigure(
  size: FigureSpace,
  racks: readonly RackViewModel[],
  { hasNamenode = true, hasClient = true, hasTableFooter = false, isBesideBeliefs = false } = {},
): HdfsLayout {
  const isNarrow = isNarrowBox(size)
  const x = isNarrow ? 8 : toFigurePoint(size, { x: 32, y: 0 }).x
  const [y, bottomMargin] = size.height > 500 ? [20, 14] : [10, 12]
  const [width, height] = [size.width - 2 * x, Math.max(190, size.height - y - bottomMargin)]
  const tableHeight =
    clamp(0.33 * height, 84, 176) + (size.height > 540 ? 26 : 0) + (hasTableFooter ? TABLE_FOOTER_HEIGHT : 0)
  // Without the namenode's table, the datanodes get the height that the client's file does not need.
  const head = { y, height: hasNamenode && !isBesideBeliefs ? tableHeight : Math.min(tableHeight, SOLE_CLIENT_HEIGHT) }
  const corridor = clamp(0.23 * (size.height - 22), 40, 108)
  const gap = size.width >= MIN_WIDTH_FOR_GAP ? clamp(0.24 * width, 244, 310) : 8
  const clientShare = isBesideBeliefs ? 0.66 : isNarrow ? 0.38 : 0.43
  const client = { ...head, x, width: clientShare * (width - gap) }
  const aloneWidth = Math.min(width, MAX_SINGLE_CARD_WIDTH / (isBesideBeliefs ? 2 : 1))
  const alone = { ...head, x: (size.width - aloneWidth) / 2, width: aloneWidth }
  const hasBoth = hasNamenode && hasClient
  const top = head.y + head.height + corridor
  return {
    size,
    client: hasBoth ? client : { ...head, x, width },
    hasNamenode,
    hasClient,
    isBesideBeliefs,
    namenode: hasBoth ? { ...head, x: x + client.width + gap, width: width - client.width - gap } : alone,
    density: isNarrow || head.height <= MAX_REGULAR_CARD_HEIGHT ? CARD_DENSITIES[1] : SPACIOUS_DENSITY,
    corridor: { y: top - corridor, height: corridor },
    ...placeRacks({ x, y: top, width, height: y + height - top }, racks),
  }
}

/** The datanodes stay in one row while their cards are at least this wide. */
const MIN_CARD_WIDTH = 50
const MAX_CARD_WIDTH = 240
const MIN_SQUEEZED_CARD_WIDTH = 36
const MIN_HEIGHT_FOR_TWO_ROWS = 135

/** Places the racks side by side. Each rack is as wide as its columns of datanodes. */
function placeRacks(
  area: PixelRect,
  racks: readonly RackViewModel[],
): Pick<HdfsLayout, 'racks' | 'hasBoldLines' | 'cards'> {
  const counts = racks.map(({ datanodes }) => datanodes.length)
  const columnsFor = (rows: number) => counts.map((count) => Math.ceil(count / rows))
  const rowCounts = inclusiveIntegerRange(1, Math.max(1, ...counts))
  const isRoomy = (rows: number) =>
    area.width / sum(columnsFor(rows)) >= Math.min(MIN_CARD_WIDTH + 6, (1.2 * area.height) / rows)
  // In a low area, cards in two rows would have no space for their blocks.
  const needsOneRow = area.height < MIN_HEIGHT_FOR_TWO_ROWS && area.width / sum(counts) >= MIN_SQUEEZED_CARD_WIDTH
  const rows = needsOneRow ? 1 : (rowCounts.find(isRoomy) ?? rowCounts.length)
  const columns = columnsFor(rows)
  const pitch = area.width / sum(columns)
  // The gap between two cards, which is also a rack's padding. Racks are two gaps apart.
  const gap = pitch > 100 ? Math.min(14, 0.07 * pitch) : Math.min(pitch / 12, rows > 1 ? 5 : 2.5)
  const gapCount = sum(columns) + 3 * racks.length - 2
  const width = Math.min(MAX_CARD_WIDTH, (area.width - gapCount * gap) / sum(columns))
  const noteLines = rows > 1 || area.height < 110 ? 0 : width > 120 ? 1 : area.height < 150 ? 2 : 3
  const [noteGap, labelHeight] = [5, noteLines === 1 && area.height > 160 ? 30 : 24]
  const noteHeight = noteLines * NOTE_LINE_HEIGHT + (noteLines > 0 ? noteGap + 1 : 0)
  const padding = Math.min(10, 2 * gap)
  const rowPitch = (area.height - padding - noteHeight - labelHeight) / rows
  const height = rowPitch - (rows > 1 ? Math.min(gap, rowPitch / 5) : 0)
  const cards: DatanodeCardPosition[] = []
  let next = area.x + (area.width - gapCount * gap - width * sum(columns)) / 2
  const boxes = racks.map(({ name, datanodes }, i) => {
    const count = columns[i] as number
    const box = { ...area, name, x: next, width: count * (width + gap) + gap }
    next += box.width + 2 * gap
    for (const [k, datanode] of datanodes.entries()) {
      const x = box.x + gap + (k % count) * (width + gap)
      const y = area.y + padding + Math.floor(k / count) * rowPitch
      const note = { x: x - gap / 2, y: y + height + noteGap, width: width + gap, height: noteLines * NOTE_LINE_HEIGHT }
      cards.push({ name: datanode.name, x, y, width, height, note })
    }
    // Lines enter the cards from above, so the rack's name is below them.
    return { ...box, label: { x: box.x, y: box.y + box.height - labelHeight, width: box.width, height: labelHeight } }
  })
  return { racks: boxes, hasBoldLines: noteLines === 1 && area.height > 160, cards }
}

/** Returns the area below the title of a card. */
export const bodyOfHdfsCard = (box: PixelRect, { density }: Pick<HdfsLayout, 'density'>): PixelRect =>
  layOutCard(box, { title: '', density }).bodyBox
