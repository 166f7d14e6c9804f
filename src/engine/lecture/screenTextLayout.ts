import { characterWidth } from '../text/characterWidth.ts'
import type { TextScreenBody } from './lectureKeyStep.ts'
import { isNestedItem } from './nestedList.ts'

// Lengths are in the pixels of a 16:9 screen of 920 x 517 pixels, which presenter mode zooms to the size of the window.
// A 4:3 screen is only higher. The numbers follow TextScreenPage.module.css and PresentedQuestion.module.css.

/** The smallest text that the back row can read: 1/40 of the screen's height. */
const MIN_TEXT_SIZE = 13

/** The space for text below a headline of two lines, and beside the figure of a run or a page. */
export const TEXT_AREAS = {
  text: { width: 850, height: 330 },
  run: { width: 290, height: 364 },
  page: { width: 262, height: 364 },
} as const

export type TextArea = (typeof TEXT_AREAS)[keyof typeof TEXT_AREAS]

export interface ScreenText extends TextScreenBody {
  /** The choices of a question, each with the explanation that appears below it. */
  readonly choices?: readonly { readonly text: string; readonly explanation?: string | undefined }[]
  readonly hasTask?: boolean
}

const LINE_HEIGHT = 1.2 * MIN_TEXT_SIZE
const CODE_LINE_HEIGHT = 1.3 * MIN_TEXT_SIZE
const CODE_PADDING = MIN_TEXT_SIZE
const ITEM_GAP = 0.4 * MIN_TEXT_SIZE + 1
const NESTED_INDENT = 1.6 * MIN_TEXT_SIZE
const COLUMN_GAP = 24
const ROW_GAP = 8
const MIN_COLUMN_WIDTH = 18 * MIN_TEXT_SIZE
const MIN_IMAGE_HEIGHT = 140
const TASK_HEIGHT = 240
/** The padding, the letter and the check mark of a choice. */
const CHOICE_MARGINS = { width: 66, height: 14, minTextHeight: 20, explanationWidth: 20 } as const
/** The widths of the fonts, relative to the bold Inter that `characterWidth` describes. */
const FONT_SCALES = { serif: 0.9, ui: 0.96, code: 1 } as const

type Font = keyof typeof FONT_SCALES

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

function measureWidth(text: string, font: Font): number {
  const widths = Array.from(text.replaceAll('\t', '    '), (character) => {
    const width = characterWidth(character, font === 'code' ? 'code' : 'ui')
    // Chinese characters and emoji come from the same fallback font everywhere.
    return width > 101 ? width : width * FONT_SCALES[font]
  })
  return (sum(widths) * MIN_TEXT_SIZE) / 100
}

/** Counts the lines of a text that wraps at spaces, and inside words that are longer than a line. */
function countLines(text: string, width: number, font: Font): number {
  let count = 0
  for (const line of text.split('\n')) {
    let used = 0
    count++
    for (const [word] of line.matchAll(/\s*\S+/g)) {
      used += measureWidth(word, font)
      if (used <= width) continue
      const alone = measureWidth(word.trimStart(), font)
      count += Math.ceil(alone / width) - Number(line.startsWith(word))
      used = alone % width
    }
  }
  return count
}

function measureProse({ paragraph, list = [] }: ScreenText, width: number): number {
  const measure = (text: string, indent: number) => countLines(text, width - indent, 'serif') * LINE_HEIGHT + ITEM_GAP
  return (
    (paragraph ? measure(paragraph, 0) : 0) +
    sum(list.map((item) => measure(item, isNestedItem(item) ? NESTED_INDENT : 0)))
  )
}

/** Returns the length of a program's longest line. */
export const countCodeColumns = (code: string): number =>
  Math.max(
    ...code
      .replaceAll('\t', '    ')
      .split('\n')
      .map(({ length }) => length),
  )

const measureCode = (code: string, width: number): number =>
  countLines(code, width - CODE_PADDING, 'code') * CODE_LINE_HEIGHT + CODE_PADDING

function measureChoices(choices: NonNullable<ScreenText['choices']>, width: number): number {
  const margins = CHOICE_MARGINS
  const heights = choices.map(({ text, explanation }) => {
    const textHeight = Math.max(margins.minTextHeight, countLines(text, width - margins.width, 'ui') * LINE_HEIGHT)
    const lines = explanation ? countLines(explanation, width - margins.explanationWidth, 'serif') : 0
    return margins.height + textHeight + lines * 1.25 * MIN_TEXT_SIZE
  })
  return sum(heights)
}

/** Returns the heights of the prose, the code, the image, and the choices or task, if the text has them. */
function measureBlocks(text: ScreenText, width: number, codeWidth = width): number[] {
  const { code, image, choices, hasTask } = text
  return [
    measureProse(text, width),
    code ? measureCode(code, codeWidth) : 0,
    image ? MIN_IMAGE_HEIGHT : 0,
    choices ? measureChoices(choices, width) : hasTask ? TASK_HEIGHT : 0,
  ].filter((height) => height > 0)
}

/** Code gets the width of its longest line, and the other blocks share the rest. */
function fitsInColumns(text: ScreenText, area: TextArea): boolean {
  const { paragraph, list, code, image, choices } = text
  const count = [paragraph || list?.length, image, choices].filter(Boolean).length
  if (area !== TEXT_AREAS.text || count + (code ? 1 : 0) < 2) return false
  const codeWidth = code
    ? Math.max(...code.split('\n').map((line) => measureWidth(line, 'code'))) + CODE_PADDING + 1
    : 0
  const width = (area.width - (code ? codeWidth : -COLUMN_GAP)) / count - COLUMN_GAP
  return width >= MIN_COLUMN_WIDTH && Math.max(...measureBlocks(text, width, codeWidth)) <= area.height
}

export type TextLayout = 'columns' | 'rows'

/** Returns the arrangement in which a text fits into an area at the minimum size, or undefined if it does not fit. */
export function findTextLayout(text: ScreenText, area: TextArea): TextLayout | undefined {
  if (fitsInColumns(text, area)) return 'columns'
  const heights = measureBlocks(text, area.width)
  return sum(heights) + ROW_GAP * (heights.length - 1) <= area.height ? 'rows' : undefined
}

/** Returns the height that choices need below other text, as a multiple of the text size. */
export const measureChoicesInEm = (choices: NonNullable<ScreenText['choices']>, area: TextArea): number =>
  measureChoices(choices, area.width) / MIN_TEXT_SIZE
