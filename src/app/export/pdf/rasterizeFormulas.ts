import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import {
  captureParagraphs,
  createStyledElement,
  type ParagraphPicture,
  splitAtHighlights,
  typesetText,
} from '../captureFormulas.ts'
import { EXPORT_COLORS } from '../slideLayout.ts'
import { FONT_FAMILIES } from './rasterizeText.ts'
import type { PdfTextStyle } from './wrapText.ts'

const HIGHLIGHT_STYLE = {
  backgroundColor: `#${EXPORT_COLORS.highlight}`,
  borderBottom: `1px solid #${EXPORT_COLORS.highlightLine}`,
}

/** Draws a text together with its formulas. The font shrinks if the text would not fit into `box`. */
export async function rasterizeTextWithFormulas(
  text: string,
  { font, size, color, highlights }: PdfTextStyle,
  box: ElementSize,
): Promise<ParagraphPicture | undefined> {
  const parts = await Promise.all(splitAtHighlights(text, highlights).map(typesetText))
  const paragraph = createStyledElement(
    {
      fontFamily: FONT_FAMILIES[font === 'serif' ? 'serif' : 'sans'],
      fontWeight: font === 'bold' ? 'bold' : 'normal',
      color: `#${color}`,
    },
    parts.map((part, i) => createStyledElement(i % 2 === 1 ? HIGHLIGHT_STYLE : {}, part)),
  )
  return (await captureParagraphs([paragraph], size, box)).pictures[0]
}
