import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { type ExportedScreen, isTitleScreen, scaleToFit } from './exportedScreen.ts'

/** A rectangle in points. The origin is the top left corner of the page. */
export interface PageRectangle extends ElementSize {
  readonly x: number
  readonly y: number
}

/** The colors of exported pages, as hexadecimal RGB. */
export const EXPORT_COLORS = {
  text: '12161D',
  mutedText: '5C6573',
  rule: 'B9C1CC',
  highlight: 'FFF0C4',
  highlightLine: 'BF7D00',
} as const

/** A 16:9 slide in points. The PowerPoint file and the PDF slides share this layout. */
export const SLIDE_SIZE = { width: 960, height: 540 } as const

const MARGIN = 36
const row = (y: number, height: number): PageRectangle => ({
  x: MARGIN,
  y,
  width: SLIDE_SIZE.width - 2 * MARGIN,
  height,
})

export const SLIDE_LAYOUT_RECTANGLES = {
  topic: row(16, 22),
  headline: row(40, 68),
  picture: row(110, 376),
  question: { ...row(490, 38), width: 830 },
  number: { x: 874, y: 490, width: 50, height: 38 },
  sectionTopic: row(150, 30),
  sectionTitle: row(184, 120),
  sectionSummary: row(312, 150),
} as const satisfies Record<string, PageRectangle>

/** Divides the picture area between a figure on the left, a text, and an image beside or below that text. */
export function divideSlideBody(
  hasFigure: boolean,
  hasText: boolean,
  hasImage: boolean,
): Record<'figure' | 'text' | 'image', PageRectangle> {
  const { picture } = SLIDE_LAYOUT_RECTANGLES
  // Unlike a figure, a text has no margin of its own.
  const body = hasFigure ? picture : { ...picture, y: picture.y + 14, height: picture.height - 14 }
  const left = { ...body, width: 0.58 * body.width }
  const right = { ...body, x: body.x + 0.61 * body.width, width: 0.39 * body.width }
  if (!hasFigure) return { figure: body, text: hasImage ? left : body, image: hasText ? right : body }
  const height = hasText && hasImage ? body.height / 2 : body.height
  return {
    figure: hasText || hasImage ? left : body,
    text: { ...right, height },
    image: { ...right, y: body.y + body.height - height, height },
  }
}

/** Centers a picture in a box, by default the slide's picture area. */
export function fitPictureOnSlide(
  picture: ElementSize,
  box: PageRectangle = SLIDE_LAYOUT_RECTANGLES.picture,
): PageRectangle {
  const size = scaleToFit(picture, box)
  return { x: box.x + (box.width - size.width) / 2, y: box.y + (box.height - size.height) / 2, ...size }
}

/** Returns the font sizes of a slide in points. Long text gets a smaller size, so that it stays inside its box. */
export function chooseSlideFontSizes(screen: ExportedScreen) {
  const { topic, headline, question = '' } = screen
  // These sizes leave space for the wider font that replaces Georgia on Linux.
  const keyStepSize = headline.length > 145 ? 17 : headline.length > 110 ? 22 : 26
  const sectionSize = headline.length > 60 ? 24 : 46
  return {
    topic: topic.length > 120 ? 8 : isTitleScreen(screen) ? 18 : 14,
    headline: isTitleScreen(screen) ? sectionSize : keyStepSize,
    question: question.length > 85 ? 14 : 18,
    summary: 22,
    number: 12,
  }
}
