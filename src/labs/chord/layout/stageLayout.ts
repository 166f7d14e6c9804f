import { chordNotationOf } from '../../../narration/chord/notation.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { PixelBounds } from '../../../scene/graphics/camera.ts'
import { viewportBounds } from '../../../scene/graphics/camera.ts'
import type { FigureSpace, Size } from '../../../scene/graphics/figureSpace.ts'
import { createFigureSpace, isNarrowBox } from '../../../scene/graphics/figureSpace.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import type { SizedRingLayout } from '../../dht/ring/ringSizes.ts'
import { getRingMarkSizes } from '../../dht/ring/ringSizes.ts'
import { spreadCloseRingNodes } from '../../dht/ring/spreadCloseRingNodes.ts'

/** The area for the node cards, the finger table, the successor lists or the compared lookups. */
export interface RingAsideLayout extends PixelRect {
  readonly isBelowRing: boolean
  /** Beside the ring, only a `full` card has a row for keys. A `compact` card abbreviates its labels. */
  readonly cardSize: 'full' | 'short' | 'compact'
}

export interface ChordStageLayout {
  readonly space: FigureSpace
  readonly ring: SizedRingLayout & { readonly bounds: PixelBounds }
  /** The space of the aside and the summary. It differs from `space` if the ring is reduced, because text is not. */
  readonly textSpace: FigureSpace
  /** Undefined if the stage shows only the ring. */
  readonly aside: RingAsideLayout | undefined
  /** The width of the summary card, if it fits on the right of the ring. */
  readonly summaryWidth: number | undefined
}

/** The parts of a run that affect the layout. None of them depends on the messages of a step. */
export interface ChordStageContent {
  readonly config: Pick<ChordConfig, 'notation' | 'bits' | 'virtualNodes' | 'replicas'>
  readonly hasDots: boolean
  /** All nodes of the run, so that no node moves when another joins. */
  readonly nodes?: readonly number[]
  /**
   * Cards are on the left of the ring, and a panel on its right. `reserved` leaves the panel's place empty.
   * With `beliefs`, the card outside the figure replaces the panel, and the ring keeps the panel's margins.
   */
  readonly aside: 'cards' | 'panel' | 'reserved' | 'beliefs' | 'none'
  /** The kind of panel. The successor lists need more height than the others, and all finger tables more width. */
  readonly panel?: string | undefined
  /** At the end of a run, captions must stay clear of the summary card. */
  readonly isAtEnd?: boolean
}

/** A larger box enlarges the text, up to `MAX_ENLARGEMENT`. */
const NORMAL_BOX = { width: 1366, height: 552 } as const
const MAX_ENLARGEMENT = 1.3
const MARGIN = { wide: 32, narrow: 12, narrowText: 18 } as const
const CARD_WIDTH = { full: 212, short: 212, compact: 132 } as const
/** The smallest boxes in which three cards of each size fit beside a ring. */
const MIN_BOX_FOR_CARDS = { width: 760, full: 490, short: 350, compact: 250 } as const
/**
 * A panel narrower than `complete` omits the last column of a finger table.
 * In a box narrower than `minBox`, it goes below the ring.
 */
export const PANEL_WIDTH = { min: 280, complete: 340, max: 488, share: 0.42, minBox: 620 } as const
const ALL_FINGERS_WIDTH = { share: 0.5, max: 680 } as const
/** Cards and successor lists have more rows than a finger table, which wraps if its identifiers are long. */
const HEIGHT_BELOW_RING = { oneLine: 88, rows: 106, wrapped: 140, maxBitsInOneLine: 10 } as const
/** The space around the ring: for pointers only, for arcs, for node labels, and for replicas or machine letters. */
const OUTSIDE_RING = { pointers: 34, arcs: 46, labels: 54, stacks: 62, beside: 76, besideIfNarrow: 64 } as const
/** In a lower area, the ring is too small to have arcs, so it takes their space. */
const MIN_HEIGHT_FOR_ARCS = 258
/** In a tall box, the arcs get this share of the height, so that they stay clear of the sentence. */
const ARC_MARGIN_SHARE = 0.1
/** In a very short box, the ring matters more than the arrows around it. Node labels always keep their space. */
const MAX_MARGIN_SHARE = 0.18
/** A narrow box has space for something below the ring or beside it only if it is at least this high or this wide. */
const MIN_NARROW_BOX = { height: { cards: 340, panel: 250, panelAtEnd: 340, wrapped: 320 }, width: 500 } as const
/** A ring in a smaller area gets smaller nodes. At this zoom, a message's label is still 13 px high. */
const SMALL_RING = { area: 400, zoom: 0.88 } as const
const SUMMARY_WIDTH = { min: 264, max: 340 } as const

/** Returns the largest ring that fits in a box together with its cards or its panel. */
export function layOutChordStage(box: Size, textScale: number, content: ChordStageContent): ChordStageLayout {
  // A phone has no space to leave empty.
  if (content.aside === 'reserved')
    return {
      ...layOutChordStage(box, textScale, { ...content, aside: isNarrowBox(box) ? 'none' : 'panel' }),
      aside: undefined,
    }
  const { bits, virtualNodes, replicas } = content.config
  const timesAsLarge = ({ width, height }: Size) => Math.min(box.width / width, box.height / height)
  const textSpace = createFigureSpace(box, Math.max(textScale, clamp(timesAsLarge(NORMAL_BOX), 1, MAX_ENLARGEMENT)))
  const aside = layOutAside(textSpace, content)

  const free = { ...viewportBounds(textSpace) }
  if (aside?.isBelowRing) free.bottom = aside.y
  else if (aside && content.aside === 'panel')
    Object.assign(free, { left: MARGIN.narrow / textSpace.zoom, right: aside.x })
  else if (aside) free.left = aside.x + aside.width
  const isSmall = textSpace.zoom === 1 && Math.min(free.right - free.left, free.bottom) < SMALL_RING.area
  const space = isSmall ? createFigureSpace(box, SMALL_RING.zoom) : textSpace
  const reduction = isSmall ? SMALL_RING.zoom : 1
  const bounds = { top: 0, left: free.left / reduction, right: free.right / reduction, bottom: free.bottom / reduction }
  const [width, height] = [bounds.right - bounds.left, bounds.bottom]

  const lettered = virtualNodes > 1
  const hasLabels = content.hasDots || content.aside === 'panel' || content.aside === 'beliefs'
  const marks = content.hasDots ? 'labels' : hasLabels && free.bottom >= MIN_HEIGHT_FOR_ARCS ? 'arcs' : 'pointers'
  const forArcs = marks === 'arcs' ? ARC_MARGIN_SHARE * height : 0
  const needed = Math.max(forArcs, OUTSIDE_RING[lettered || replicas > 1 ? 'stacks' : marks])
  const above = content.hasDots || lettered ? needed : Math.min(needed, MAX_MARGIN_SHARE * height)
  // With replication, a node has its keys beside it, and each key has a diamond before its label.
  const notation = chordNotationOf(content.config)
  const label =
    (replicas > 1 ? 54 : lettered ? 48 : 20) +
    estimateTextWidth(notation?.formatNode(2 ** bits) ?? String(2 ** bits), 15)
  const beside = Math.max(OUTSIDE_RING[isNarrowBox(textSpace) ? 'besideIfNarrow' : 'beside'], label)
  const radius = clamp(height / 2 - above, 44, width / 2 - beside)
  // The arrows that the cards describe often fill the space next to the cards, so the ring leaves more space there.
  const shift = clamp(width / 2 - radius - beside, 0, beside / 2)
  const hasCardsOnLeft = content.aside === 'cards' && bounds.left > 0
  // On a wide stage, the cards and the ring are centered together, as far as the summary card on their right allows.
  const nextToCards = bounds.left + 2.1 * beside + radius
  const unused = bounds.right - MARGIN.wide - (nextToCards + radius + beside)
  const inset = clamp(unused / 2, 0, unused >= SUMMARY_WIDTH.min ? unused - SUMMARY_WIDTH.min : Math.max(0, unused))
  const x = hasCardsOnLeft ? Math.min(bounds.left + width / 2 + shift, nextToCards) + inset : bounds.left + width / 2
  if (hasCardsOnLeft) bounds.left += inset
  const toScale = {
    centre: { x, y: height / 2 },
    radius,
    size: 2 ** bits,
    sizes: getRingMarkSizes(space),
    bounds,
    lettered,
    ...(notation && { notation }),
  }
  const ring = spreadCloseRingNodes(toScale, content.nodes ?? [])

  const spare = bounds.right - MARGIN.wide - (x + radius + beside)
  const hasSummary = aside?.cardSize === 'full' && !hasLabels && Math.round(spare) >= SUMMARY_WIDTH.min
  const summaryWidth = hasSummary ? Math.min(spare, SUMMARY_WIDTH.max) : undefined
  if (summaryWidth && content.isAtEnd) bounds.right -= MARGIN.wide + summaryWidth
  const shifted = aside && hasCardsOnLeft ? { ...aside, x: aside.x + inset * reduction } : aside
  return { space, ring, textSpace, aside: shifted, summaryWidth }
}

function layOutAside(
  { width, height, zoom }: FigureSpace,
  { aside, config, panel, isAtEnd }: ChordStageContent,
): RingAsideLayout | undefined {
  if (aside !== 'panel' && (aside !== 'cards' || height < MIN_BOX_FOR_CARDS.compact)) return undefined
  // The margins do not grow with the text, because the labels beside the ring need that space.
  const margin = (width < MIN_BOX_FOR_CARDS.width ? MARGIN.narrow : MARGIN.wide) / zoom
  const wraps = aside === 'panel' && config.bits > HEIGHT_BELOW_RING.maxBitsInOneLine
  // At the end, the summary takes height, and the ring matters more than a table that no step uses anymore.
  const minHeight = MIN_NARROW_BOX.height[wraps ? 'wrapped' : isAtEnd && aside === 'panel' ? 'panelAtEnd' : aside]
  const isCrowded = aside === 'panel' ? width < PANEL_WIDTH.minBox : isNarrowBox({ width })
  if (isCrowded && height >= minHeight) {
    const below = HEIGHT_BELOW_RING[wraps ? 'wrapped' : aside === 'cards' || panel === 'lists' ? 'rows' : 'oneLine']
    const x = aside === 'cards' ? MARGIN.narrowText : margin
    const rect = { x, y: height - below, width: width - 2 * x, height: below }
    return { ...rect, isBelowRing: true, cardSize: 'compact' }
  }
  if (width < MIN_NARROW_BOX.width) return undefined
  const isCompact = width < MIN_BOX_FOR_CARDS.width || height < MIN_BOX_FOR_CARDS.short
  const cardSize = isCompact ? 'compact' : height < MIN_BOX_FOR_CARDS.full ? 'short' : 'full'
  // Beside a sidebar, the panel gives up its spare width before the ring shrinks.
  const besideFullRing = width - margin - MARGIN.narrow - height - 2 * (OUTSIDE_RING.beside - OUTSIDE_RING.labels)
  const wanted = Math.min(PANEL_WIDTH.share * width, Math.max(PANEL_WIDTH.complete, besideFullRing))
  const panelWidth =
    panel === 'allFingers'
      ? Math.min(ALL_FINGERS_WIDTH.share * width, ALL_FINGERS_WIDTH.max)
      : clamp(wanted, PANEL_WIDTH.min, PANEL_WIDTH.max)
  const asideWidth = aside === 'panel' ? panelWidth : CARD_WIDTH[cardSize]
  const x = aside === 'panel' ? width - margin - asideWidth : margin
  const y = cardSize === 'full' ? 32 : 6
  return { x, y, width: asideWidth, height: height - y - 6, isBelowRing: false, cardSize }
}
