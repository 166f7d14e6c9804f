import { clamp } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px, STAGE_WIDE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import type { RingLayout } from '../../dht/ring/ringGeometry.ts'
import { spaceNeededForTickLabels } from '../../dht/ring/ringTicks.ts'

const FULL_CARDS_PRESENTER_px = 780
/**
 * Returns whether the cards beside the ring get their full width. Presenter mode needs less width, because it has no
 * action bar.
 */
export const hasFullWidthNodeCards = (width: number, presenting: boolean) =>
  width >= (presenting ? FULL_CARDS_PRESENTER_px : STAGE_WIDE_BREAKPOINT_px)
/** The width of a card column including its gap to the ring, in pixels before zoom. */
const CARD_COLUMN_WIDTH = 212
/** The page's margins around a wide stage, in pixels. */
const MARGIN = { left: 32, right: 64 } as const
/** The height of two stacked cards and the text above them, in pixels before zoom. */
const TWO_CARDS_HEIGHT = 300
/** The space for pointers and labels around a ring between two card columns, in pixels before zoom. */
const RING_MARGIN = 48
/** Returns whether cards appear on both sides of the ring, which happens in presenter mode on a wide, short stage. */
export function hasNodeCardsOnBothSides({ width, height }: ElementSize, zoom: number, presenting: boolean): boolean {
  const between = width - MARGIN.left - MARGIN.right - 2 * CARD_COLUMN_WIDTH * zoom
  return presenting && between >= height && height >= TWO_CARDS_HEIGHT * zoom
}
/** The height of the action bar with its margins, in pixels. */
export const RING_ACTION_BAR_HEIGHT = 62
/** The x coordinate of the right edge of the node cards, for each card size, in pixels before zoom. */
const CARDS_RIGHT = { full: 236, long: 256, small: 180 } as const
/** The space for pointer arrows on either side of the ring, in pixels before zoom. */
const BESIDE_RING = { left: 72, right: 54 } as const
/** A ring with more identifiers than this needs wider node cards, because its identifiers have more digits. */
export const MAX_ID_SPACE_FOR_NARROW_CARDS = 10_000
const SUMMARY = { minWidth: 264, maxWidth: 340, share: 0.3, margin: 24, minHeight: 410, minRadius: 130 } as const

const cardsRight = (size: number) => (size > MAX_ID_SPACE_FOR_NARROW_CARDS ? CARDS_RIGHT.long : CARDS_RIGHT.full)

/** Returns the width of the summary card on the right of the ring, or undefined if the ring would become too small. */
export function summaryCardWidthBesideRing(stage: ElementSize, size: number): number | undefined {
  if (stage.width < STAGE_WIDE_BREAKPOINT_px || stage.height < SUMMARY.minHeight) return undefined
  const width = clamp(Math.round(SUMMARY.share * stage.width), SUMMARY.minWidth, SUMMARY.maxWidth)
  return layOutRingWithCards(stage, size, 1, false, width).radius >= SUMMARY.minRadius ? width : undefined
}

/**
 * Returns the largest ring that fits on the stage with the node cards. The cards are on both sides of the ring, on its
 * left, or below it on a narrow stage.
 *
 * @param summary the width of the summary card. This space is kept free during the whole run, so that the ring does not
 * move when the card appears.
 */
export function layOutRingWithCards(
  stage: ElementSize,
  size: number,
  zoom: number,
  presenting: boolean,
  summary?: number,
): RingLayout {
  const { width, height } = stage
  if (hasNodeCardsOnBothSides(stage, zoom, presenting)) {
    const x = (MARGIN.left + width - MARGIN.right) / 2
    return { centre: { x, y: height / 2 }, radius: height / 2 - RING_MARGIN * zoom, size, zoom, height }
  }
  const narrow = width < STAGE_PHONE_BREAKPOINT_px
  const ticks = spaceNeededForTickLabels(size) * zoom
  const cards = narrow ? 0 : (hasFullWidthNodeCards(width, presenting) ? cardsRight(size) : CARDS_RIGHT.small) * zoom
  const margin = narrow ? 0 : summary === undefined ? 24 : summary + SUMMARY.margin
  const left = cards + Math.max(ticks, narrow ? 56 : (width >= STAGE_WIDE_BREAKPOINT_px ? BESIDE_RING.left : 60) * zoom)
  const right = width - margin - Math.max(ticks, narrow ? 56 : BESIDE_RING.right * zoom)
  // Space for the pointers outside the ring, and for the labels of a large ring's nodes.
  const above = narrow ? 44 : (presenting ? 58 : 44) * zoom
  const actions = narrow || presenting ? 0 : RING_ACTION_BAR_HEIGHT
  const labelSpace = size > 4096 ? 14 : 0
  const below = actions + (narrow ? 38 + labelSpace : presenting ? 52 * zoom : 36)
  const radius = Math.max(44, Math.min(height - above - below, right - left) / 2)
  const slack = Math.max(0, height - above - below - 2 * radius)
  const centre = { x: (left + right) / 2, y: above + radius + slack / 2 }
  return { centre, radius, size, zoom, height: height - actions }
}

/** Shrinks a ring, so that the machine letters around it fit in the same area. */
export function withSpaceForMachineLabels(layout: RingLayout): RingLayout {
  return { ...layout, radius: layout.radius - 16 * layout.zoom, lettered: true }
}
