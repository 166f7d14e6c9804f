import { mean, sort, sum } from 'd3-array'
import { nonzeroResourceKinds, type Resources, sumResources } from '../../../protocols/mesos/resources.ts'
import { clamp, type PixelRect, type Point, rectCenter, rectsOverlap } from '../../../scene/graphics/geometry.ts'
import { pointOnTravelPath, polylineLength } from '../../../scene/graphics/travelPath.ts'
import type { FrameworkStyle } from '../model/frameworkStyle.ts'
import { buildOfferRows, type OfferRow, type OfferRowOptions } from '../model/offerRows.ts'
import type { VisibleOffer } from '../model/visibleOffers.ts'
import { fitResourceCells, type ResourceCellScale } from './resourceCells.ts'
import type { MesosStageLayout } from './stageLayout.ts'

/** How much each row of a card shows. Without lines for notes, a note takes the place of the amount. */
interface RowFormat {
  /** Zero if the row has no cells. */
  readonly cellPitch: number
  readonly noteLines: number
  readonly lineHeight: number
  readonly padding: number
}

export interface OfferCardShape extends Omit<VisibleOffer, 'parts'> {
  readonly identity: FrameworkStyle
  /** The place of the card between two steps. */
  readonly box: PixelRect
  readonly headerHeight: number
  readonly rows: readonly (OfferRow & { readonly box: PixelRect })[]
  readonly format: RowFormat
  readonly scale: ResourceCellScale | undefined
  /** The path of the card's top left corner, from the master (0) to the framework (1). */
  readonly route: readonly Point[]
  /** The position of `box` on the route. */
  readonly rest: number
  /** The line from the master to the framework, which runs behind the card. */
  readonly track: readonly Point[]
  /** The card of the master. */
  readonly masterBox: PixelRect
}

/** From the fullest to the lowest. */
const ROW_FORMATS: readonly RowFormat[] = [
  { cellPitch: 13, noteLines: 2, lineHeight: 20, padding: 8 },
  { cellPitch: 10, noteLines: 2, lineHeight: 17, padding: 4 },
  { cellPitch: 10, noteLines: 1, lineHeight: 17, padding: 4 },
  { cellPitch: 0, noteLines: 1, lineHeight: 17, padding: 3 },
  { cellPitch: 0, noteLines: 1, lineHeight: 15, padding: 1 },
  { cellPitch: 0, noteLines: 0, lineHeight: 18, padding: 1 },
  { cellPitch: 0, noteLines: 0, lineHeight: 16, padding: 0 },
]
export const OFFER_CARD_PADDING = 9
export const OFFER_CELLS_MARGIN = 3
const HEADER_HEIGHTS = { wide: 28, narrow: 20 } as const
/** The space below the last row. */
const FOOTER_HEIGHT = 3
/** The gap between a card and its neighbors. */
const GAP = 12
/** In a narrow figure, the master's title reaches this far above and below its upper edge. */
const MASTER_TAB_REACH = 14

/** Where a card rests: on the master, just outside the master, and beside its framework. */
interface CardStops {
  readonly home: Point
  /** The corners of the route from `home` up to the place at which an offer in flight rests. */
  readonly outbound: readonly Point[]
  readonly dock: Point
  readonly track: readonly Point[]
}

/**
 * Lays out one card for each offer. A card has the same size and the same route from the step that makes the offer to
 * the step that returns it. If the cards do not all fit, the newest offers get none.
 */
export function layOutOfferCards(
  allOffers: readonly VisibleOffer[],
  layout: MesosStageLayout,
  capacities: readonly Resources[],
  getRowOptions: (offer: VisibleOffer) => OfferRowOptions,
): OfferCardShape[] {
  const { isWide, hasRows, offerLane: lane, offerWidth: width } = layout
  const headerHeight = isWide ? HEADER_HEIGHTS.wide : HEADER_HEIGHTS.narrow
  const frameHeight = headerHeight + FOOTER_HEIGHT
  const kindCount = nonzeroResourceKinds(sumResources(capacities)).length
  const heightOfRow = ({ cellPitch, noteLines, lineHeight, padding }: RowFormat) =>
    (1 + noteLines) * lineHeight + 2 * padding + (cellPitch && kindCount * cellPitch + 2 * OFFER_CELLS_MARGIN)
  const lowest = ROW_FORMATS.at(-1) as RowFormat
  const maxCards = isWide
    ? (lane.height + GAP) / (frameHeight + heightOfRow(lowest) + GAP)
    : (lane.width + GAP) / (width + GAP)
  const offers = allOffers.slice(0, Math.floor(maxCards))

  // Space is reserved for the offers that other frameworks could get, so that a card keeps its size when they do.
  const reservedCards = Math.max(offers.length, Math.min(layout.frameworks.size, capacities.length))
  const findFormat = (rowCount: number, cardCount: number, height: number) =>
    ROW_FORMATS.find((format) => rowCount * heightOfRow(format) + cardCount * (frameHeight + GAP) - GAP <= height)
  const rowCount = Math.max(
    capacities.length,
    sum(offers, ({ parts }) => parts.length),
  )
  const cards = offers.map((offer) => {
    const [detailed, summary] = isWide
      ? [findFormat(rowCount, reservedCards, lane.height), findFormat(reservedCards, reservedCards, lane.height)]
      : [offer.parts.length, 1].map((count) => findFormat(count, 1, lane.height - MASTER_TAB_REACH - GAP / 2))
    const isSummary = !hasRows || detailed === undefined
    const format = (isSummary ? summary : detailed) ?? lowest
    const options = getRowOptions(offer)
    const rows = buildOfferRows(offer, isSummary, options)
    return { offer, format, rows, isSummary, options, height: frameHeight + rows.length * heightOfRow(format) }
  })

  const starts = spreadAlongLane(
    cards.map(({ offer, height }) => {
      const center = rectCenter(layout.frameworks.get(offer.framework) as PixelRect)
      return isWide ? { center: center.y, size: height } : { center: center.x, size: width }
    }),
    isWide ? [lane.y, lane.y + lane.height] : [lane.x, lane.x + lane.width],
  )
  return cards.map(({ offer, format, rows, isSummary, options, height }, i) => {
    const { parts, ...details } = offer
    const { home, outbound, dock, track } = isWide
      ? findStopsInColumn(offer, starts[i] ?? 0, height, layout)
      : findStopsInRow(offer, starts[i] ?? 0, height, layout, cards.length > 1)
    const route = [home, ...outbound, dock]
    const outboundShare = polylineLength([home, ...outbound]) / polylineLength(route)
    const rest = { sent: outboundShare, held: 1, answered: 1, returned: 0 }[offer.stage]
    const box = { ...pointOnTravelPath({ corners: route }, rest), width, height }
    const rowHeight = heightOfRow(format)
    const amounts = isSummary ? [sumResources(parts)] : capacities
    const cellsWidth = width - 2 * OFFER_CARD_PADDING + 2
    return {
      ...details,
      identity: options.identity,
      box,
      headerHeight,
      rows: rows.map((row, k) => ({
        ...row,
        box: { ...box, y: box.y + headerHeight + k * rowHeight, height: rowHeight },
      })),
      format,
      scale: format.cellPitch ? fitResourceCells(amounts, cellsWidth, format.cellPitch, format.cellPitch) : undefined,
      route,
      rest,
      track,
      masterBox: layout.master,
    }
  })
}

/** Returns the start of each item, as near to its wanted center as the other items and the ends of the lane allow. */
function spreadAlongLane(
  items: readonly { readonly center: number; readonly size: number }[],
  [from, to]: readonly [number, number],
): number[] {
  const starts: number[] = []
  let next = from
  let remaining = sum(items, ({ size }) => size + GAP) - GAP
  for (const [i, { center, size }] of sort(items.entries(), ([, item]) => item.center)) {
    const start = Math.max(next, Math.min(center - size / 2, to - remaining))
    starts[i] = start
    next = start + size + GAP
    remaining -= size + GAP
  }
  return starts
}

/** In a wide figure, a card leaves the master at the rows of its agents, and travels to the right. */
function findStopsInColumn(offer: VisibleOffer, y: number, height: number, layout: MesosStageLayout): CardStops {
  const { master, offerLane: lane, offerWidth: width, agents, hasRows } = layout
  const framework = layout.frameworks.get(offer.framework) as PixelRect
  const rows = hasRows ? agents.filter(({ name }) => offer.parts.some(({ agent }) => agent === name)) : []
  const center = mean(rows, ({ box }) => rectCenter(box).y) ?? rectCenter(master).y
  const top = master.y + Math.min(MASTER_TAB_REACH + 2, master.height - height)
  const middle = y + height / 2
  const end = { x: framework.x - 2, y: clamp(middle, framework.y + 10, framework.y + framework.height - 10) }
  return {
    home: {
      x: rectCenter(master).x - width / 2,
      y: clamp(center - height / 2, top, master.y + master.height - height),
    },
    outbound: [{ x: lane.x + GAP, y }],
    dock: { x: lane.x + lane.width - width - GAP, y },
    track: [{ x: lane.x + 3, y: middle }, { x: lane.x + lane.width - width, y: middle }, end],
  }
}

/** In a narrow figure, a card rises from the master and then travels sideways, so that it passes above the agents. */
function findStopsInRow(
  offer: VisibleOffer,
  x: number,
  height: number,
  layout: MesosStageLayout,
  hasNeighbors: boolean,
): CardStops {
  const { master, offerLane: lane, offerWidth: width } = layout
  const framework = layout.frameworks.get(offer.framework) as PixelRect
  const home = { x: rectCenter(master).x - width / 2, y: master.y + MASTER_TAB_REACH }
  const low = master.y - MASTER_TAB_REACH - height
  const dock = { x, y: Math.min(low, lane.y + GAP / 2) }
  const middle = (dock.y + low + height) / 2
  const endX = clamp(x + width / 2, framework.x + 10, framework.x + framework.width - 10)
  return {
    home,
    outbound: [
      { x: home.x, y: low },
      { x: hasNeighbors ? x : (home.x + x) / 2, y: low },
    ],
    dock,
    track: [
      { x: rectCenter(master).x, y: master.y - MASTER_TAB_REACH },
      { x: rectCenter(master).x, y: middle },
      { x: endX, y: middle },
      { x: endX, y: framework.y + framework.height + 1 },
    ],
  }
}

/**
 * Returns the card's box at a position on its route, and whether it shows the framework's reasons there. The reasons
 * stay behind when the card enters the master, because a reply does not contain them.
 */
export function locateOfferCard({ route, box, masterBox }: OfferCardShape, position: number) {
  const moved = { ...box, ...pointOnTravelPath({ corners: route }, position) }
  return { box: moved, showsReasons: !rectsOverlap(moved, masterBox) }
}
