import { type ComponentProps, createContext, use } from 'react'
import { type FigureSpace, SCREEN_SPACE } from '../../scene/graphics/figureSpace.ts'
import type { PixelRect } from '../../scene/graphics/geometry.ts'

/** `StageFigure` provides the space of its figure, for content that its SVG transform does not reach. */
export const FigureSpaceContext = createContext<FigureSpace>(SCREEN_SPACE)

interface FigureHtmlBoxProps extends ComponentProps<'div'> {
  /** In figure units. Without a width or a height, the content decides. */
  rect: Pick<PixelRect, 'x' | 'y'> & Partial<PixelRect>
}

/** A part of a figure that the browser lays out, such as a card. Inside it, a CSS pixel is a figure unit. */
export function FigureHtmlBox({ rect: { x, y, width, height }, style, ...attributes }: FigureHtmlBoxProps) {
  const { zoom, origin } = use(FigureSpaceContext)
  const [left, top] = [x + origin.x / zoom, y + origin.y / zoom]
  return (
    <div style={{ position: 'absolute', left, top, width, height, zoom, ...style }} data-figure-box {...attributes} />
  )
}
