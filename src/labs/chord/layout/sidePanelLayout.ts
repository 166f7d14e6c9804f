import type { PixelBounds } from '../../../scene/graphics/camera.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import type { RingLayout } from '../../dht/ring/ringGeometry.ts'
import { spaceNeededForTickLabels } from '../../dht/ring/ringTicks.ts'
import { RING_ACTION_BAR_HEIGHT } from './stageLayout.ts'

/** The size and position of the panel that shows the finger table or the compared lookups, in pixels. */
export interface RingSidePanelLayout extends ElementSize {
  /** The distance from the right edge of the stage. */
  readonly right: number
  /** The scale factor of the panel's content. */
  readonly scale: number
  readonly isBelowRing: boolean
}

/** The width of the panel, in pixels before scaling. */
const PANEL_WIDTH = { min: 280, max: 432 } as const
/** The fraction of the stage's width that the panel takes, within the limits of `PANEL_WIDTH`. */
const PANEL_SHARE = 0.49
/** The minimum scale of the panel. It shrinks the panel's 15 px text to 13 px, the smallest readable size. */
const MIN_SCALE = 13 / 15
const MAX_ENLARGEMENT = 1.3
/** A stage up to this size shows the panel at its normal size. */
const NORMAL_STAGE = { width: 1000, height: 480 } as const
/**
 * The height of the panel when it is below the ring. With long identifiers, the finger table wraps onto three lines and
 * needs the larger height.
 */
const HEIGHT_BELOW_RING = { oneLine: 88, wrapped: 140 } as const
const MAX_RING_SIZE_FOR_ONE_LINE = 1024
/** The space around the ring for finger intervals and their labels, in pixels before zoom. */
const AROUND_RING = 56

/**
 * Lays out the ring with a panel on its right, or below it on a phone in portrait. `bounds` is the ring's part of the
 * stage.
 */
export function layOutRingWithSidePanel(
  stage: ElementSize,
  size: number,
  zoom: number,
  presenting: boolean,
): { readonly ring: RingLayout; readonly panel: RingSidePanelLayout; readonly bounds: PixelBounds } {
  const panel = layOutPanel(stage, size, zoom, presenting)
  const bounds = panel.isBelowRing
    ? { left: 0, top: 0, right: stage.width, bottom: stage.height - panel.height }
    : { left: 8, top: 0, right: stage.width - panel.right - panel.width - 8, bottom: panel.height }
  const halfWidth = (bounds.right - bounds.left) / 2
  const beside = Math.max(AROUND_RING, spaceNeededForTickLabels(size)) * zoom
  const radius = clamp(halfWidth - beside, 44, bounds.bottom / 2 - AROUND_RING * zoom)
  const centre = { x: bounds.left + halfWidth, y: bounds.bottom / 2 }
  return { ring: { centre, radius, size, zoom, height: bounds.bottom }, panel, bounds }
}

function layOutPanel(
  { width, height }: ElementSize,
  size: number,
  zoom: number,
  presenting: boolean,
): RingSidePanelLayout {
  const isPhone = width < STAGE_PHONE_BREAKPOINT_px
  if (isPhone && width < 1.7 * height)
    return {
      width: width - 24,
      height: HEIGHT_BELOW_RING[size > MAX_RING_SIZE_FOR_ONE_LINE ? 'wrapped' : 'oneLine'],
      right: 12,
      scale: 1,
      isBelowRing: true,
    }
  const spare = Math.min(width / NORMAL_STAGE.width, height / NORMAL_STAGE.height)
  const wanted = presenting ? zoom : clamp(spare, 1, MAX_ENLARGEMENT)
  const scale = clamp(wanted, MIN_SCALE, (PANEL_SHARE * width) / PANEL_WIDTH.min)
  return {
    width: clamp(PANEL_SHARE * width, PANEL_WIDTH.min * scale, PANEL_WIDTH.max * scale),
    height: height - (presenting || isPhone ? 0 : RING_ACTION_BAR_HEIGHT),
    right: isPhone ? 8 : presenting && width > NORMAL_STAGE.width ? 64 : 28,
    scale,
    isBelowRing: false,
  }
}
