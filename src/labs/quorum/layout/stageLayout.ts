import { range, sort } from 'd3-array'
import { scaleLinear } from 'd3-scale'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { clamp, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'
import { layOutClientPlacementAreas, layOutReplicaRow, type QuorumParticipants } from './replicaRow.ts'

/** Writes are drawn above the replicas, and reads below them. */
export type QuorumKind = 'write' | 'read'

/** The place of a client's card. A client that writes and reads has one card of each kind. */
export interface ClientCardBounds extends Size {
  readonly name: QuorumNodeName
  readonly kind: QuorumKind
  readonly at: Point
  /** The horizontal distance of this client's messages from a replica's center. It keeps the clients' paths apart. */
  readonly pathOffset: number
  /** The height at which this client's messages pass the neighboring cards. Undefined if the card has no neighbors. */
  readonly bypassY: number | undefined
  /** The replicas below which a lone reader is centered. The card moves only when they change. */
  readonly centeredBelow?: string | undefined
}

/** The y coordinates of the space between one row of cards and the replicas, from the outside to the inside. */
interface ClientLane {
  /** The outer edge of the quorum's region. */
  readonly outerY: number
  readonly labelY: number
  readonly cardY: number
  /** The edge of the cards that faces the replicas. */
  readonly cardEdgeY: number
  /** The inner edge of the band that connects the members of the quorum. */
  readonly innerY: number
  /** Messages in flight rest at this height. */
  readonly messageY: number
}

/** The positions of everything in the figure. */
export interface QuorumStageLayout extends Size {
  readonly radius: number
  /** The distance between neighboring replicas in a row. */
  readonly spacing: number
  /** The area of one replica and its captions, relative to the center of its circle. */
  readonly cell: PixelRect
  /** Whether the replicas are drawn small and in several rows. */
  readonly dense: boolean
  readonly hasQuorumLabels: boolean
  /** The font size of names and quorum labels. */
  readonly titleSize: number
  readonly captionSize: number
  /** The distance from a replica's center to each line of text below it. A line without space is undefined. */
  readonly captionYs: Readonly<Record<'name' | 'status' | 'note', number | undefined>>
  readonly lanes: Readonly<Record<QuorumKind, ClientLane>>
  /** The line above the write quorum for the sides of a partition. Undefined if the box is too short. */
  readonly headerY: number | undefined
  /** The line below the read quorum for the note about the overlap. Undefined if the box is too short. */
  readonly footerY: number | undefined
  /** The storage nodes, from left to right. */
  readonly row: readonly QuorumNodeName[]
  /** The x coordinates of the lines between the sides of the current partition, from left to right. */
  readonly partitionXs: readonly number[]
  readonly positions: ReadonlyMap<QuorumNodeName, Point>
  readonly cards: readonly ClientCardBounds[]
}

/** Returns a size that grows gradually with the height of the box. */
const sizeByHeight = (...sizes: [number, number, number]) => scaleLinear([240, 376, 552], sizes).clamp(true)

const SIZES = {
  margin: sizeByHeight(2, 8, 22),
  label: sizeByHeight(21, 26, 36),
  card: sizeByHeight(28, 36, 48),
  radius: sizeByHeight(17, 32, 48),
  /** The space in a replica's cell above the circle. */
  padding: sizeByHeight(5, 11, 24),
  title: sizeByHeight(13, 15, 17),
  caption: sizeByHeight(13, 13, 14),
  line: sizeByHeight(17, 18, 21),
  header: sizeByHeight(20, 20, 22),
  footer: sizeByHeight(22, 22, 42),
  /** The extra height for the messages of a row with several clients. */
  severalClients: sizeByHeight(16, 16, 38),
}

/** A taller box does not stretch the figure any further. */
const MAX_HEIGHT = 580
/** In a shorter box, the quorums have no labels, so that the replicas still fit between the cards. */
const MIN_HEIGHT_FOR_LABELS = 220
/** In a shorter box, the notes share a line with the labels of the quorums. */
const MIN_HEIGHT_FOR_OUTER_LINE = { header: 390, footer: 350 } as const
/** In a shorter box, the replicas have no status line, so that messages still fit beside the cards. */
const MIN_HEIGHT_FOR_STATUS = { withoutNotes: 270, withNotes: 340 } as const
/** In a shorter box with several readers, a line for versions would make the circles too small for siblings. */
const MIN_HEIGHT_FOR_VERSIONS = 400
/** If the replicas would be closer together than this, they are split into several rows. */
const MIN_SPACING = 38
const MAX_SPACING_IN_RADII = 7.7
const MAX_CELL_WIDTH = 208
/**
 * The shares of the spare height that go above and below the replicas. Responses carry values, so they get more. A row
 * with several clients gets the most, because their paths must pass each other.
 */
const LANE_WEIGHTS = { write: 2, read: 3, severalClients: 8 } as const
/** The height that a message's label needs between a card and the replicas. */
const MIN_LANE_HEIGHT = 36
/** The circles shrink, down to `MIN_READABLE_RADIUS`, to leave this height for messages. */
const MIN_LANES_HEIGHT = 88
const MAX_LANES_SHRINK = 20
const MIN_READABLE_RADIUS = 15
/** The distance between the paths of the first and the last client, so that two short labels fit side by side. */
const PATH_SPREAD = 40
const CARD = { width: 330, gap: 28, sideEntry: 36, maxShrink: 40, maxGrowth: 80 } as const
/**
 * A path meets the long edge of a card at least `cornerInset` from the corner. It meets the short edge only if it has
 * `turnWidth` for a rounded corner and an arrowhead.
 */
export const CARD_ENTRY = { cornerInset: 14, turnWidth: 30 } as const
/** A narrower card has two lines of text if it is at least `height` high. */
export const TWO_LINE_CARD = { width: 250, height: 36 } as const

/** Returns the left and right margin. A wide box with few replicas also has space for the caption of the row. */
function sideMargin(width: number, slots: number): number {
  if (width < 1100 || slots > 6) return width < 560 ? 8 : 32
  // Few replicas do not fill their slots, so the caption can use a part of the first slot.
  return slots <= 3 ? 128 : 170
}

/** Lays out the replicas of a key, with the writers above them and the readers below them. */
export function layOutQuorumStage(participants: QuorumParticipants, { width, height }: Size): QuorumStageLayout {
  const row = layOutReplicaRow(participants)
  const names = [...row.slotOf.keys()]
  const usableWidth = width - 2 * sideMargin(width, row.slots)
  const isCrowded =
    usableWidth / Math.max(participants.writers.length, participants.readers.length) < TWO_LINE_CARD.width + CARD.gap
  const cardHeight = Math.max(SIZES.card(height), isCrowded && height >= 300 ? TWO_LINE_CARD.height : 0)
  const margin = SIZES.margin(height) + Math.max(0, height - MAX_HEIGHT) / 2
  const hasQuorumLabels = height >= MIN_HEIGHT_FOR_LABELS
  const header = height >= MIN_HEIGHT_FOR_OUTER_LINE.header && participants.sides.length > 0 ? SIZES.header(height) : 0
  const footer = height >= MIN_HEIGHT_FOR_OUTER_LINE.footer && participants.hasOverlapNote ? SIZES.footer(height) : 0
  // The header and the footer use the margin first.
  const [top, bottom] = [Math.max(0, header - margin), height - Math.max(0, footer - margin)]
  const cardEdge = margin + (hasQuorumLabels ? SIZES.label(height) : 3) + cardHeight
  const innerHeight = bottom - top - 2 * cardEdge
  const dense = usableWidth / row.slots < MIN_SPACING
  const [hasSeveralWriters, hasSeveralReaders] = [participants.writers.length > 1, participants.readers.length > 1]
  // The lanes give up some height for the footer, so that the circles keep their size.
  const lanesHeight =
    MIN_LANES_HEIGHT +
    (Number(hasSeveralWriters) + Number(hasSeveralReaders)) * SIZES.severalClients(height) -
    Math.min(height - bottom, MAX_LANES_SHRINK)
  const grid = dense
    ? layOutGrid(names.length, usableWidth, innerHeight - 2 * Math.min(MIN_LANE_HEIGHT, innerHeight / 6))
    : layOutSingleRow(participants, usableWidth / row.slots, height, innerHeight - lanesHeight)
  const { spacing, cell, columns } = grid
  const rowsHeight = Math.ceil(names.length / columns) * cell.height
  const spareHeight = Math.max(0, innerHeight - rowsHeight - 2 * MIN_LANE_HEIGHT)
  const above = LANE_WEIGHTS[hasSeveralWriters ? 'severalClients' : 'write']
  const below = LANE_WEIGHTS[hasSeveralReaders ? 'severalClients' : 'read']
  const rowsTop = (top + bottom - rowsHeight) / 2 + spareHeight * (above / (above + below) - 0.5)
  const xOfSlot = (slot: number) => width / 2 + (slot - (dense ? columns : row.slots) / 2) * spacing
  const areas =
    dense || participants.sides.length === 0
      ? [{ left: 0, right: width, holds: () => true }]
      : layOutClientPlacementAreas(participants.sides, row, xOfSlot, width)

  const askedXs = dense ? [] : (participants.asked ?? []).flatMap((name) => row.slotOf.get(name) ?? []).map(xOfSlot)
  const askedCenter = (Math.min(...askedXs) + Math.max(...askedXs) + spacing) / 2

  // A card of this width lets the responses of the outermost replicas enter it from both sides.
  const widthBetweenAsked = Math.max(...askedXs) - Math.min(...askedXs) - 2 * CARD.sideEntry

  function layOutClients(kind: QuorumKind, clients: readonly QuorumNodeName[]) {
    const yAt = (depth: number) => (kind === 'write' ? top + depth : bottom - depth)
    const free = kind === 'write' ? rowsTop - top - cardEdge : bottom - cardEdge - rowsTop - rowsHeight
    const hasNeighbors = clients.length > 1
    const band = free * (hasNeighbors ? 0.55 : 0.2)
    const lane: ClientLane = {
      outerY: yAt(margin),
      labelY: yAt(margin + SIZES.label(height) / 2 + 0.5),
      cardY: yAt(cardEdge - cardHeight / 2),
      cardEdgeY: yAt(cardEdge),
      innerY: yAt(cardEdge + band),
      messageY: yAt(cardEdge + Math.min((band + free) / 2, free - MIN_LANE_HEIGHT / 2)),
    }
    const cards = areas.flatMap(({ left, right, holds }) =>
      clients.filter(holds).map((name, i, { length }): ClientCardBounds => {
        const gap = Math.min(CARD.gap, width / 30)
        // The cards spread over the width of the row, so that their paths cross as little as possible.
        const pitch = Math.min(Math.max(CARD.width + gap, (columns * spacing) / length), (right - left - gap) / length)
        const rank = hasNeighbors && participants.isConcurrent ? clients.indexOf(name) / (clients.length - 1) - 0.5 : 0
        const isUnderQuorum = kind === 'read' && !hasNeighbors && askedXs.length > 0
        const fitsBetween = isUnderQuorum && widthBetweenAsked >= CARD.width - CARD.maxShrink
        const cardWidth = Math.min(CARD.width, pitch - gap, fitsBetween ? widthBetweenAsked : Infinity)
        const inset = Math.min(pitch / 2, cardWidth / 2 + gap)
        const x = isUnderQuorum
          ? clamp(askedCenter, left + inset, right - inset)
          : (left + right) / 2 + (i - (length - 1) / 2) * pitch
        const maxWidth = 2 * (Math.min(x - left, right - x) - gap)
        const distances = Array.from(row.slotOf.values(), (slot) => Math.abs(xOfSlot(slot + 0.5) - x))
        return {
          name,
          kind,
          at: { x, y: lane.cardY },
          width: hasNeighbors || dense ? cardWidth : fitCardToColumns(cardWidth, maxWidth, distances),
          height: cardHeight,
          centeredBelow: isUnderQuorum ? participants.asked?.join(' ') : undefined,
          pathOffset: rank * clamp(spacing / 2, grid.radius, PATH_SPREAD),
          bypassY: hasNeighbors ? yAt(cardEdge + band * (0.6 + 0.3 * rank)) : undefined,
        }
      }),
    )
    return { lane, cards }
  }

  const [write, read] = [layOutClients('write', participants.writers), layOutClients('read', participants.readers)]
  return {
    ...grid,
    width,
    height,
    dense,
    hasQuorumLabels,
    captionSize: SIZES.caption(height),
    lanes: { write: write.lane, read: read.lane },
    headerY: header ? write.lane.outerY - header / 2 : undefined,
    footerY: footer ? read.lane.outerY + Math.min(footer / 2, 17) : undefined,
    cards: [...write.cards, ...read.cards],
    row: names,
    partitionXs: dense || !participants.isPartitioned ? [] : row.partitionSlots.map(xOfSlot),
    positions: new Map(
      Array.from(row.slotOf, ([name, slot], i) => [
        name,
        {
          x: xOfSlot((dense ? i % columns : slot) + 0.5),
          y: rowsTop - cell.y + Math.floor(i / columns) * cell.height,
        },
      ]),
    ),
  }
}

/**
 * Returns the width closest to `width` at which no replica's column is near a corner of the card, so that every path
 * has at most one turn. `distances` are measured from the card's center to the columns.
 */
function fitCardToColumns(width: number, maxWidth: number, distances: readonly number[]): number {
  const minWidth = Math.max(width - CARD.maxShrink, Math.min(width, TWO_LINE_CARD.width))
  const others = range(minWidth, Math.min(maxWidth, width + CARD.maxGrowth), 2)
  const isClear = (candidate: number) =>
    distances.every((d) => d <= candidate / 2 - CARD_ENTRY.cornerInset || d >= candidate / 2 + CARD_ENTRY.turnWidth)
  return sort([width, ...others], (candidate) => Math.abs(candidate - width)).find(isClear) ?? width
}

type ReplicaGrid = Pick<QuorumStageLayout, 'radius' | 'spacing' | 'cell' | 'titleSize' | 'captionYs'> & {
  readonly columns: number
}

function layOutSingleRow(
  participants: QuorumParticipants,
  maxSpacing: number,
  height: number,
  maxRowHeight: number,
): ReplicaGrid {
  const { order, hasVersions, readers } = participants
  const hasNotes = participants.hasNotes || (hasVersions && (height >= MIN_HEIGHT_FOR_VERSIONS || readers.length < 2))
  const spacing = Math.min(maxSpacing, Math.max(240, MAX_SPACING_IN_RADII * SIZES.radius(height)))
  const [line, padding] = [SIZES.line(height), SIZES.padding(height)]
  const hasStatus = height >= MIN_HEIGHT_FOR_STATUS[hasNotes ? 'withNotes' : 'withoutNotes']
  const captionsHeight = line + (hasStatus ? line : 0) + (hasNotes ? line + 2 : 0) + padding * 0.76
  const fittingRadius = Math.max(MIN_READABLE_RADIUS, (maxRowHeight - captionsHeight - padding) / 2)
  const radius = Math.min(SIZES.radius(height), spacing * 0.36, fittingRadius)
  const cellWidth = Math.min(spacing * 0.9, hasNotes ? MAX_CELL_WIDTH : Math.max(156, MAX_CELL_WIDTH * (radius / 48)))
  const name = radius + line / 2 + padding * 0.44
  const status = hasStatus ? name + line : undefined
  const note = hasNotes ? (status ?? name) + line + 2 : undefined
  return {
    columns: Math.max(1, order.length),
    spacing,
    radius,
    cell: { x: -cellWidth / 2, y: -radius - padding, width: cellWidth, height: padding + 2 * radius + captionsHeight },
    titleSize: clamp(spacing / 3.6, 13, SIZES.title(height)),
    captionYs: { name, status, note },
  }
}

/** The height of a replica's name in a grid. Rows that are less than twice as high show no names. */
const GRID_NAME_HEIGHT = 16

function layOutGrid(count: number, width: number, height: number): ReplicaGrid {
  const rowsForNames = Math.ceil(count / Math.max(1, Math.floor(width / (MIN_SPACING - 4))))
  // If the rows would be too low for names, square cells give the largest circles.
  const squareRows = Math.ceil(Math.sqrt((count * Math.max(1, height)) / width))
  const rows = height / rowsForNames >= 2 * GRID_NAME_HEIGHT ? rowsForNames : Math.min(rowsForNames, squareRows)
  const columns = Math.ceil(count / rows)
  const spacing = width / columns
  const rowHeight = Math.min(height / rows, spacing + GRID_NAME_HEIGHT)
  const nameHeight = rows === rowsForNames && rowHeight >= 2 * GRID_NAME_HEIGHT ? GRID_NAME_HEIGHT : 0
  const radius = clamp((rowHeight - nameHeight) / 2 - 3, 2, spacing * 0.38)
  return {
    columns,
    spacing,
    radius,
    cell: { x: -spacing / 2, y: (nameHeight - rowHeight) / 2, width: spacing, height: rowHeight },
    titleSize: 13,
    captionYs: { name: nameHeight ? radius + 1 + nameHeight / 2 : undefined, status: undefined, note: undefined },
  }
}

/** Returns the area of a replica and its captions. */
export function replicaCellOf(name: QuorumNodeName, { positions, cell }: QuorumStageLayout): PixelRect {
  const { x, y } = positions.get(name) as Point
  return { ...cell, x: x + cell.x, y: y + cell.y }
}

export const findClientCard = ({ cards }: QuorumStageLayout, name: QuorumNodeName, kind: QuorumKind) =>
  cards.find((card) => card.name === name && card.kind === kind)
