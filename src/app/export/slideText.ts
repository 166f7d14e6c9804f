import { sum } from 'd3-array'
import type PptxGenJS from 'pptxgenjs'
import { formatChoiceLetter } from '../../engine/lecture/lectureKeyStep.ts'
import { isNestedItem } from '../../engine/lecture/nestedList.ts'
import { countCodeColumns } from '../../engine/lecture/screenTextLayout.ts'
import { splitBoldPhrases } from '../../narration/story/formulaMarkup.ts'
import { estimateTextWidth, wrapText } from '../../scene/graphics/fitText.ts'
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
/** Code shrinks to this size before its lines wrap. */
const MIN_UNWRAPPED_CODE_SIZE = 13
const LINE_HEIGHT = 1.2
const PARAGRAPH_GAP = 0.4
export const BULLET_INDENT = 22
export const CODE_FONT = 'Courier New'
const NESTED_ITEM_STYLE = { bullet: { indent: BULLET_INDENT, characterCode: '2013' }, indentLevel: 1 } as const

function listParagraphs(
  { paragraph, list = [], code, choices = [], answer, instruction, isTyped }: SlideContent,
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
    ...(instruction && answer !== 'shown' ? [{ parts: [instruction], style: muted }] : []),
    ...choices.flatMap(({ text, correct, explanation }, i): Paragraph[] => {
      const letter = isTyped ? '' : `${formatChoiceLetter(i)}. `
      if (answer !== 'shown') return isTyped ? [] : [{ parts: ['', letter, text] }]
      return correct
        ? [{ parts: ['', `${letter}${text} ✓`] }, ...(explanation ? [{ parts: [explanation] }] : [])]
        : [{ parts: [letter + text], style: muted }]
    }),
  ]
}

const COLUMN_GAP = 24
const MIN_COLUMN_WIDTH = 180
const CODE_COLUMN_FONT_SIZE = 16

export interface SlideTextBox {
  readonly box: PageRectangle
  readonly runs: PptxGenJS.TextProps[]
}

/** Returns the text boxes of a slide. Prose, code and choices are side by side if they are on the lecture's screen. */
export function layOutSlideText(content: SlideContent, area: PageRectangle, hasFormulas?: boolean): SlideTextBox[] {
  const { paragraph, list, code, choices, answer, instruction, isTyped, layout } = content
  const columns: SlideContent[] = [
    ...(paragraph || list?.length ? [{ paragraph, list }] : []),
    ...(code ? [{ code }] : []),
    ...(choices ? [{ choices, answer, instruction, isTyped }] : []),
  ]
  if (layout !== 'columns' || columns.length < 2)
    return [{ box: area, runs: formatSlideText(content, area, hasFormulas) }]
  const available = area.width - COLUMN_GAP * (columns.length - 1)
  const otherCount = columns.length - (code ? 1 : 0)
  const wantedCodeWidth = code
    ? estimateTextWidth('0', CODE_COLUMN_FONT_SIZE, 'code') * (countCodeColumns(code) + 1)
    : 0
  const codeWidth = Math.min(wantedCodeWidth, available - otherCount * MIN_COLUMN_WIDTH)
  let x = area.x
  return columns.map((column) => {
    const box = { ...area, x, width: column.code ? codeWidth : (available - codeWidth) / otherCount }
    x += box.width + COLUMN_GAP
    return { box, runs: formatSlideText(column, box, hasFormulas) }
  })
}

/** Returns the text of a slide as PowerPoint paragraphs, in the largest size that fits into `box`. */
function formatSlideText(content: SlideContent, box: PageRectangle, hasFormulas?: boolean): PptxGenJS.TextProps[] {
  const paragraphs = listParagraphs(content, hasFormulas)
  const gapOf = ({ isCode }: Paragraph) => (isCode ? 0 : PARAGRAPH_GAP)
  const heightAt = (size: number) =>
    sum(paragraphs, (paragraph) => {
      const font = paragraph.isCode ? 'code' : 'ui'
      const indent = paragraph.style?.bullet ? BULLET_INDENT * (1 + (paragraph.style.indentLevel ?? 0)) : 0
      const lines = wrapText(paragraph.parts.join(''), box.width - indent, size, Infinity, font)
      return size * (lines.length * LINE_HEIGHT + gapOf(paragraph))
    })
  const wrapsCode = (size: number) =>
    estimateTextWidth('0', size, 'code') * countCodeColumns(content.code ?? '') > box.width
  const fits = (size: number) => heightAt(size) <= box.height && (size <= MIN_UNWRAPPED_CODE_SIZE || !wrapsCode(size))
  const fontSize = FONT_SIZES.find(fits) ?? Math.min(...FONT_SIZES)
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
