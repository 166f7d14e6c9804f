import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { type ExportedScreen, scaleToFit } from './exportedScreen.ts'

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

/** Centers a picture in the slide's picture area. */
export function fitPictureOnSlide(picture: ElementSize): PageRectangle {
  const box = SLIDE_LAYOUT_RECTANGLES.picture
  const size = scaleToFit(picture, box)
  return { x: box.x + (box.width - size.width) / 2, y: box.y + (box.height - size.height) / 2, ...size }
}

/** Returns the font sizes of a slide in points. Long text gets a smaller size, so that it stays inside its box. */
export function chooseSlideFontSizes({ topic, headline, question = '', picture }: ExportedScreen) {
  // These sizes leave space for the wider font that replaces Georgia on Linux.
  const keyStepSize = headline.length > 145 ? 17 : headline.length > 110 ? 22 : 26
  const sectionSize = headline.length > 60 ? 24 : 46
  return {
    topic: topic.length > 120 ? 8 : picture === undefined ? 18 : 14,
    headline: picture === undefined ? sectionSize : keyStepSize,
    question: question.length > 85 ? 14 : 18,
    summary: 22,
    number: 12,
  }
}
