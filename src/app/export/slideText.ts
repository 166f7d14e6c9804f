import { sum } from 'd3-array'
import type PptxGenJS from 'pptxgenjs'
import { formatChoiceLetter } from '../../engine/lecture/lectureKeyStep.ts'
import { isNestedItem } from '../../engine/lecture/nestedList.ts'
import { splitBoldPhrases } from '../../narration/story/formulaMarkup.ts'
import { wrapText } from '../../scene/graphics/fitText.ts'
import { stripControlCharacters } from '../../ui/dom/xml.ts'
import type { SlideContent } from './slideContent.ts'
import { EXPORT_COLORS, type PageRectangle } from './slideLayout.ts'

interface Paragraph {
  /** Every second part is bold. */
  readonly parts: readonly string[]
  readonly style?: PptxGenJS.TextPropsOptions
  readonly isCode?: boolean
}

const FONT_SIZES = [24, 22, 20, 18, 16, 14, 13, 12, 11, 10, 9, 8, 7, 6]
const LINE_HEIGHT = 1.2
const PARAGRAPH_GAP = 0.4
export const BULLET_INDENT = 22
export const CODE_FONT = 'Courier New'
const NESTED_ITEM_STYLE = { bullet: { indent: BULLET_INDENT, characterCode: '2013' }, indentLevel: 1 } as const

function listParagraphs(
  { paragraph, list = [], code, choices = [], answer }: SlideContent,
  hasFormulas?: boolean,
): Paragraph[] {
  const muted = { color: EXPORT_COLORS.mutedText }
  return [
    ...(paragraph?.split('\n').map((line) => ({ parts: [line] })) ?? []),
    ...list.map((item) => ({
      parts: splitBoldPhrases(item.trimStart(), hasFormulas),
      style: isNestedItem(item) ? NESTED_ITEM_STYLE : { bullet: { indent: BULLET_INDENT } },
    })),
    ...(code?.split('\n').map((line) => ({ parts: [line], style: { fontFace: CODE_FONT }, isCode: true })) ?? []),
    ...choices.flatMap(({ text, correct, explanation }, i): Paragraph[] => {
      const letter = `${formatChoiceLetter(i)}. `
      if (answer !== 'shown') return [{ parts: ['', letter, text] }]
      return correct
        ? [{ parts: ['', `${letter}${text} ✓`] }, ...(explanation ? [{ parts: [explanation] }] : [])]
        : [{ parts: [letter + text], style: muted }]
    }),
  ]
}

/** Returns the text of a slide as PowerPoint paragraphs, in the largest size that fits into `box`. */
export function formatSlideText(
  content: SlideContent,
  box: PageRectangle,
  hasFormulas?: boolean,
): PptxGenJS.TextProps[] {
  const paragraphs = listParagraphs(content, hasFormulas)
  const gapOf = ({ isCode }: Paragraph) => (isCode ? 0 : PARAGRAPH_GAP)
  const heightAt = (size: number) =>
    sum(paragraphs, (paragraph) => {
      const font = paragraph.isCode ? 'code' : 'ui'
      const indent = paragraph.style?.bullet ? BULLET_INDENT * (1 + (paragraph.style.indentLevel ?? 0)) : 0
      const lines = wrapText(paragraph.parts.join(''), box.width - indent, size, Infinity, font)
      return size * (lines.length * LINE_HEIGHT + gapOf(paragraph))
    })
  const fontSize = FONT_SIZES.find((size) => heightAt(size) <= box.height) ?? Math.min(...FONT_SIZES)
  return paragraphs.flatMap((paragraph) => {
    const runs = paragraph.parts.flatMap((text, i) => (text === '' ? [] : { text, bold: i % 2 === 1 }))
    const { bullet, ...font } = paragraph.style ?? {}
    return (runs.length > 0 ? runs : [{ text: ' ', bold: false }]).map(({ text, bold }, i, all) => ({
      text: stripControlCharacters(text),
      options: {
        color: EXPORT_COLORS.text,
        fontSize,
        bold,
        ...font,
        // PptxGenJS starts a new paragraph at every run that has a bullet.
        ...(i === 0 && { bullet: bullet ?? false, paraSpaceAfter: fontSize * gapOf(paragraph) }),
        breakLine: i === all.length - 1,
      },
    }))
  })
}
