import { ORIGIN_POINT, type Point } from './geometry.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

/** All that a figure knows about its place on the page. */
export interface FigureArea {
  /** In screen pixels. */
  readonly box: Size
  /** The factor by which the page's text is enlarged. */
  readonly textScale: number
  /** A figure with space to spare should enlarge its text by up to this factor. */
  readonly maxTextScale: number
}

/** Whether the page asks for text that an audience can read. */
export const wantsLargeText = ({ maxTextScale }: FigureArea): boolean => maxTextScale > 1

/** A figure's own coordinates. A layout uses only the size, and the stage applies the one transform to the screen. */
export interface FigureSpace extends Size {
  /** Screen pixels per figure unit. */
  readonly zoom: number
  /** The figure's top left corner, in screen pixels. */
  readonly origin: Point
}

/** Below this width, a figure uses its narrow design. */
const MIN_WIDE_WIDTH = 560
/** No design fits into less than a small phone, so large text gives way in a narrower box. */
const MIN_FIGURE_WIDTH = 360
const MIN_WIDTH_FOR_FULL_MARGINS = 860

export const isNarrowBox = ({ width }: Pick<Size, 'width'>): boolean => width < MIN_WIDE_WIDTH

/** The left and right margin of a figure in a box, in screen pixels. */
export const getDefaultMargin = (box: Size): number =>
  isNarrowBox(box) ? 12 : box.width < MIN_WIDTH_FOR_FULL_MARGINS ? 20 : 32

/** In screen pixels. */
type Margins = Partial<Record<'left' | 'right' | 'top' | 'bottom', number>>

/** Returns the space inside the margins of a box, at a given zoom. */
export const createFigureSpace = (box: Size, zoom: number, margins: Margins = {}): FigureSpace => {
  const { left = 0, right = left, top = 0, bottom = 0 } = margins
  const [width, height] = [(box.width - left - right) / zoom, (box.height - top - bottom) / zoom]
  return { zoom, origin: { x: left, y: top }, width, height }
}

/** The space of a chart that fills its box. An embed asks for smaller text, but a chart's text is already the smallest. */
export const createChartSpace = ({ box, textScale }: FigureArea): FigureSpace =>
  createFigureSpace(box, Math.max(1, textScale))

export interface FigureDesign {
  /** In a larger box, the figure is enlarged by up to `maxZoom`. */
  readonly size: Size
  readonly maxZoom: number
  /** Large text may reduce the figure's space to this size. */
  readonly compactSize: Size
  /** If the page asks for large text, this limit replaces `maxTextScale`, so that the figure fills a small screen too. */
  readonly largeTextZoom?: number
  readonly margins?: Margins
  /** The figure overflows a box that is smaller than this. */
  readonly minSize?: Partial<Size>
}

/** Chooses the zoom of a figure, and returns the space inside its margins. */
export function fitFigureIntoBox({ box, textScale, maxTextScale }: FigureArea, design: FigureDesign): FigureSpace {
  const limit = (maxZoom: number, { width, height }: Size) => Math.min(maxZoom, box.width / width, box.height / height)
  const largeTextZoom = maxTextScale > 1 ? (design.largeTextZoom ?? maxTextScale) : 1
  const minZoom = Math.max(1, Math.min(textScale, box.width / MIN_FIGURE_WIDTH))
  const zoom = Math.max(minZoom, limit(design.maxZoom, design.size), limit(largeTextZoom, design.compactSize))
  const bottom = maxTextScale > 1 || isNarrowBox(box) ? 6 : 16
  const space = createFigureSpace(box, zoom, { left: getDefaultMargin(box), bottom, ...design.margins })
  const { width = 0, height = 0 } = design.minSize ?? {}
  return { ...space, width: Math.max(width, space.width), height: Math.max(height, space.height) }
}

/** For a figure that is drawn in screen pixels. */
export const SCREEN_SPACE: FigureSpace = { zoom: 1, origin: ORIGIN_POINT, width: 0, height: 0 }

export const toSvgTransform = ({ origin, zoom }: FigureSpace): string =>
  `translate(${origin.x} ${origin.y}) scale(${zoom})`

/** Converts a position in the box from screen pixels to figure units. */
export const toFigurePoint = ({ origin, zoom }: FigureSpace, { x, y }: Point): Point => ({
  x: (x - origin.x) / zoom,
  y: (y - origin.y) / zoom,
})

/** Converts a position in figure units to screen pixels in the box. */
export const toScreenPoint = ({ origin, zoom }: FigureSpace, { x, y }: Point): Point => ({
  x: origin.x + x * zoom,
  y: origin.y + y * zoom,
})
