import { sum } from 'd3-array'
import type PptxGenJS from 'pptxgenjs'
import { convertFormulaToRuns, type FormulaRun } from '../../ui/formula/formulaRuns.ts'
import { captureParagraphs, createStyledElement, typesetText } from './captureFormulas.ts'
import type { PaletteImage } from './paletteImage.ts'
import { EXPORT_COLORS, type PageRectangle } from './slideLayout.ts'
import { BULLET_INDENT, CODE_FONT } from './slideText.ts'

/** A part of a text box: editable paragraphs, or the picture of a paragraph whose formula cannot be text. */
export interface SlideTextPart {
  readonly box: PageRectangle
  /** For a picture, its formulas are plain text. */
  readonly runs: PptxGenJS.TextProps[]
  readonly image?: PaletteImage
}

interface TypesetRun {
  readonly parts: readonly (string | HTMLElement)[]
  readonly options: PptxGenJS.TextPropsOptions
}

const FORMULA_FONT = 'Times New Roman'
/** Lowers text by 20% of its size. The option `subscript` of PptxGenJS would lower it twice as far. */
const SUBSCRIPT_STYLE = { baseline: -400 } as const

/**
 * Typesets the formulas of a text box. A formula that fits on one line becomes editable text with italics, subscripts
 * and superscripts. A paragraph with any other formula, such as a fraction, becomes a picture and divides the box.
 */
export async function layOutTextWithFormulas(
  runs: readonly PptxGenJS.TextProps[],
  box: PageRectangle,
  style: PptxGenJS.TextPropsOptions,
): Promise<SlideTextPart[]> {
  const paragraphs: TypesetRun[][] = []
  for (const [i, { text = '', options }] of runs.entries()) {
    if (i === 0 || runs[i - 1]?.options?.breakLine) paragraphs.push([])
    const { color = EXPORT_COLORS.text, bold, fontSize, fontFace } = style
    const parts = options?.fontFace === CODE_FONT ? [text] : await typesetText(text)
    paragraphs.at(-1)?.push({ parts, options: { color, bold, fontSize, fontFace, ...options } })
  }
  if (paragraphs.every(isEditable)) return [{ box, runs: paragraphs.flatMap((paragraph) => toRuns(paragraph)) }]
  const size = paragraphs[0]?.[0]?.options.fontSize ?? 18
  const { pictures, fontSize } = await captureParagraphs(paragraphs.map(createParagraphElement), size, box)
  const parts: SlideTextPart[] = []
  let y = box.y + (style.valign === 'top' ? 0 : (box.height - sum(pictures, ({ height }) => height)) / 2)
  for (const [i, { image, height }] of pictures.entries()) {
    const paragraph = paragraphs[i] ?? []
    const part = { box: { ...box, y, height }, runs: toRuns(paragraph, { fontSize }) }
    const last = parts.at(-1)
    y += height
    if (!isEditable(paragraph)) parts.push({ ...part, image })
    else if (last === undefined || last.image) parts.push(part)
    else parts.splice(-1, 1, { box: { ...last.box, height: y - last.box.y }, runs: [...last.runs, ...part.runs] })
  }
  return parts
}

const isEditable = (paragraph: readonly TypesetRun[]): boolean =>
  paragraph.every(({ parts }) => parts.every((part) => typeof part === 'string' || convertFormulaToRuns(part)))

function toRuns(paragraph: readonly TypesetRun[], changes?: PptxGenJS.TextPropsOptions): PptxGenJS.TextProps[] {
  const keepsStyles = isEditable(paragraph)
  return paragraph.flatMap(({ parts, options: { bullet, breakLine, ...font } }) =>
    parts
      .flatMap((part) => {
        if (typeof part === 'string') return { text: part }
        const runs = (keepsStyles && convertFormulaToRuns(part)) || [{ text: part.dataset.formula ?? '' }]
        return runs
          .filter(({ text }) => text !== '')
          .map(({ subscript, ...run }: FormulaRun) => ({
            ...run,
            fontFace: FORMULA_FONT,
            ...(subscript && SUBSCRIPT_STYLE),
          }))
      })
      .map(({ text, ...formulaStyle }, i, all) => ({
        text,
        options: {
          ...font,
          ...formulaStyle,
          ...changes,
          ...(i === 0 && bullet !== undefined && { bullet }),
          breakLine: breakLine && i === all.length - 1,
        },
      })),
  )
}

/** Imitates the layout of a PowerPoint paragraph. */
function createParagraphElement(runs: readonly TypesetRun[]): HTMLElement {
  const {
    bullet,
    indentLevel = 0,
    paraSpaceAfter = 0,
    fontSize = 1,
    fontFace = 'Arial',
    color,
  } = runs[0]?.options ?? {}
  const paragraph = createStyledElement(
    {
      fontFamily: `"${fontFace}", ${fontFace === 'Georgia' ? 'serif' : 'sans-serif'}`,
      color: `#${color}`,
      padding: `0 0 ${paraSpaceAfter / fontSize}em ${bullet ? BULLET_INDENT * (1 + indentLevel) : 0}px`,
      minHeight: '1.25em',
    },
    runs.map(({ parts, options }) => createStyledElement({ fontWeight: options.bold ? 'bold' : 'normal' }, parts)),
  )
  const hanging = { display: 'inline-block', width: `${BULLET_INDENT}px`, marginLeft: `${-BULLET_INDENT}px` }
  if (bullet) paragraph.prepend(createStyledElement(hanging, [indentLevel > 0 ? '–' : '•']))
  return paragraph
}
