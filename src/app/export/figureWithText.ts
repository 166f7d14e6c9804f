import { sum } from 'd3-array'
import { splitBoldPhrases } from '../../narration/story/formulaMarkup.ts'
import { formatXmlElement, formatXmlTextElement } from '../../problems/export/markup.ts'
import { wrapText } from '../../scene/graphics/fitText.ts'
import { stripControlCharacters } from '../../ui/dom/xml.ts'
import type { SlideContent } from './slideContent.ts'
import { divideSlideBody, EXPORT_COLORS, fitPictureOnSlide, SLIDE_LAYOUT_RECTANGLES } from './slideLayout.ts'
import type { SvgImage } from './stageImage.ts'

const FONT_SIZE = { max: 20, min: 6 } as const
const LINE_HEIGHT = 1.25
const PARAGRAPH_GAP = 0.5
const FONT_FAMILIES = { ui: 'Inter, Helvetica, Arial, sans-serif', code: 'Menlo, Consolas, monospace' } as const

interface Paragraph {
  readonly text: string
  readonly font: keyof typeof FONT_FAMILIES
  readonly hasBullet?: boolean
}

export const listSlideParagraphs = ({ paragraph, list = [], code }: SlideContent): Paragraph[] => [
  ...(paragraph?.split('\n') ?? []).map((text): Paragraph => ({ text, font: 'ui' })),
  ...list.map((item): Paragraph => ({ text: splitBoldPhrases(item, false).join(''), font: 'ui', hasBullet: true })),
  ...(code ? [{ text: code, font: 'code' } as const] : []),
]

/** Draws a text beside a figure, as one picture. It serves the slides that no screen of the app shows. */
export function drawFigureWithText(figure: SvgImage, content: SlideContent): SvgImage {
  const body = SLIDE_LAYOUT_RECTANGLES.picture
  const boxes = divideSlideBody(true, true, false)
  const paragraphs = listSlideParagraphs(content)
  const wrap = ({ text, font, hasBullet }: Paragraph, size: number) =>
    wrapText(text, boxes.text.width - (hasBullet ? size : 0), size, Infinity, font)
  const measureHeight = (size: number) =>
    size * sum(paragraphs, (paragraph) => wrap(paragraph, size).length * LINE_HEIGHT + PARAGRAPH_GAP)
  let size: number = FONT_SIZE.max
  while (size > FONT_SIZE.min && measureHeight(size) > body.height) size--
  // The picture grows for a text that is still too long.
  const height = Math.max(body.height, measureHeight(size))
  let y = body.y + (height - measureHeight(size)) / 2
  const texts = paragraphs.flatMap((paragraph) => {
    const write = (text: string, indent: number) =>
      formatXmlTextElement('text', stripControlCharacters(text), {
        x: boxes.text.x + indent,
        y: y + size,
        'font-family': FONT_FAMILIES[paragraph.font],
        'xml:space': 'preserve',
      })
    const elements = paragraph.hasBullet ? [write('•', 0)] : []
    for (const line of wrap(paragraph, size)) {
      elements.push(write(line, paragraph.hasBullet ? size : 0))
      y += size * LINE_HEIGHT
    }
    y += size * PARAGRAPH_GAP
    return elements
  })
  const area = { ...body, height }
  const svg = formatXmlElement(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width: area.width,
      height,
      viewBox: `${area.x} ${area.y} ${area.width} ${height}`,
    },
    formatXmlElement('rect', { ...area, fill: '#fff' }),
    formatXmlElement(
      'svg',
      { ...fitPictureOnSlide(figure, boxes.figure), viewBox: `0 0 ${figure.width} ${figure.height}` },
      figure.svg.replace(/^<\?xml.*?\?>/, ''),
    ),
    formatXmlElement('g', { fill: `#${EXPORT_COLORS.text}`, 'font-size': size }, ...texts),
  )
  return { svg, width: area.width, height }
}
