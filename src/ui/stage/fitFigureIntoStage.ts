import { useMemo } from 'react'
import type { Point } from '../../scene/graphics/geometry.ts'
import type { ElementSize } from '../hooks/useElementSize.ts'
import type { StageState } from './useStage.ts'

/**
 * If the stage (the area that holds the figure) is narrower than this, it uses the phone layout.
 */
export const STAGE_PHONE_BREAKPOINT_px = 560
/** If the stage is narrower than this, the figure gets smaller margins. */
export const STAGE_WIDE_BREAKPOINT_px = 860

/** The size that is assumed until the stage has been measured. */
const UNMEASURED_SIZE = { width: 900, height: 500 }

/** If the stage is larger than this `width` and `height`, the figure is scaled up, by at most the factor `maxZoom`. */
interface ZoomLimits extends ElementSize {
  readonly maxZoom: number
}

interface StageConditions extends ElementSize {
  readonly presenting: boolean
  /** The zoom of the whole page: 1 normally, and more in presenter mode. */
  readonly pageZoom: number
  readonly isPhone: boolean
  /** The default left and right margin at this width. */
  readonly margin: number
}

/**
 * Returns a figure's zoom limits, margins and minimum size for a given stage (the area that holds the figure). Margins
 * are in screen pixels. Minimum sizes are in the figure's own units, before zoom.
 */
export type FigureSizingRule = (stage: StageConditions) => {
  readonly normal: ZoomLimits
  readonly presenter: ZoomLimits
  readonly left?: number
  /** The right margin. By default, it equals the left margin. */
  readonly right?: number
  readonly top?: number
  /** The bottom margin. */
  readonly bottom?: number
  readonly minWidth?: number
  readonly minHeight: number
}

/** The space that is available to a figure. Its size is in figure units, which `zoom` scales to screen pixels. */
export interface SpaceAvailableToFigure extends ElementSize {
  readonly zoom: number
  /** The figure's top left corner, in screen pixels. */
  readonly origin: Point
  /** The SVG transform from figure units to screen pixels. */
  readonly transform: string
}

/** Returns a figure's zoom, and the space that remains after the margins. */
export function fitFigureIntoStage(
  size: ElementSize,
  presenting: boolean,
  pageZoom: number,
  sizing: FigureSizingRule,
): SpaceAvailableToFigure {
  const isPhone = size.width < STAGE_PHONE_BREAKPOINT_px
  const margin = isPhone ? 12 : size.width < STAGE_WIDE_BREAKPOINT_px ? 20 : 32
  const rules = sizing({ ...size, presenting, pageZoom, isPhone, margin })
  const { left = margin, right = left, top = 0, bottom = presenting || isPhone ? 6 : 16, minWidth = 0 } = rules
  const limits = presenting ? rules.presenter : rules.normal
  const zoom = Math.max(1, Math.min(limits.maxZoom, size.width / limits.width, size.height / limits.height))
  return {
    zoom,
    origin: { x: left, y: top },
    width: Math.max(minWidth, (size.width - left - right) / zoom),
    height: Math.max(rules.minHeight, (size.height - top - bottom) / zoom),
    transform: `translate(${left} ${top}) scale(${zoom})`,
  }
}

/** Fits a figure into the stage. The result changes only when the stage is resized or its mode changes. */
export function useSpaceAvailableToFigure(
  { size, presenting, zoom }: StageState,
  sizing: FigureSizingRule,
): SpaceAvailableToFigure {
  return useMemo(
    () => fitFigureIntoStage(size ?? UNMEASURED_SIZE, presenting, zoom, sizing),
    [size, presenting, zoom, sizing],
  )
}
