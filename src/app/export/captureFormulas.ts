import { PUNCTUATION_AFTER_FORMULA, splitFormulas } from '../../narration/story/formulaMarkup.ts'
import { loadTypesetter } from '../../ui/formula/loadTypesetter.ts'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import type { TextRange } from './exportedScreen.ts'
import { createPaletteImage, type PaletteImage } from './paletteImage.ts'
import { EXPORT_COLORS } from './slideLayout.ts'
import { captureAreaImage, readSvgPixels, type SvgImage } from './stageImage.ts'

/** Splits a text into plain text and typeset formulas. A formula with an error stays as its source. */
export function typesetText(text: string): Promise<(string | HTMLElement)[]> {
  return Promise.all(
    splitFormulas(text).map(async (part) => {
      if (typeof part === 'string') return part
      const formula = (await loadTypesetter()).typesetFormula(part.tex)
      return typeof formula === 'string' ? part.source : formula
    }),
  )
}

/** Writes each formula of a text on one line, for the places that can hold only plain text. */
export const formatFormulasAsText = async (text: string): Promise<string> =>
  (await typesetText(text)).map((part) => (typeof part === 'string' ? part : part.dataset.formula)).join('')

/** Splits a text at its highlights. Every second part is highlighted. */
export const splitAtHighlights = (text: string, highlights: readonly TextRange[] = []): string[] =>
  [0, ...highlights.flat()].map((start, i, starts) => text.slice(start, starts[i + 1]))

export function createStyledElement(
  style: Partial<CSSStyleDeclaration>,
  children: readonly (string | Node)[] = [],
): HTMLElement {
  const element = document.createElement('span')
  Object.assign(element.style, style)
  element.append(...children)
  return element
}

/** Adds an element to the page, invisibly, while `capture` measures and draws it. */
async function withLayout<Result>(element: HTMLElement, capture: () => Promise<Result>): Promise<Result> {
  const host = createStyledElement({ position: 'fixed', inset: '0 auto auto 0', opacity: '0' }, [element])
  host.inert = true
  document.body.append(host)
  try {
    // The browser requests a font only when it lays out text in that font.
    element.getBoundingClientRect()
    await document.fonts.ready
    return await capture()
  } finally {
    host.remove()
  }
}

export interface ParagraphPicture extends ElementSize {
  readonly image: PaletteImage
}

const PIXELS_PER_POINT = 3
const MIN_FONT_SIZE = 6

/**
 * Draws each paragraph as a picture. All sizes are in points. Returns the font size too, which is smaller than `size`
 * if the paragraphs would not fit into `box` otherwise.
 */
export function captureParagraphs(
  paragraphs: readonly HTMLElement[],
  size: number,
  box: ElementSize,
): Promise<{ pictures: ParagraphPicture[]; fontSize: number }> {
  const style = { display: 'grid', gridTemplateColumns: `${box.width}px`, width: `${box.width}px`, lineHeight: '1.25' }
  const column = createStyledElement({ ...style, overflowWrap: 'anywhere' }, paragraphs)
  for (const formula of column.querySelectorAll('[data-formula]')) keepWithPunctuation(formula)
  const fitsAt = (fontSize: number) => {
    column.style.fontSize = `${fontSize}px`
    return column.offsetHeight <= box.height && column.scrollWidth <= box.width + 2
  }
  return withLayout(column, async () => {
    let fontSize = size
    while (!fitsAt(fontSize) && fontSize > MIN_FONT_SIZE) fontSize--
    const pictures: ParagraphPicture[] = []
    for (const paragraph of paragraphs) {
      const svg = await captureAreaImage([paragraph], paragraph.getBoundingClientRect(), '', 'white')
      const image = createPaletteImage(await readSvgPixels(svg, PIXELS_PER_POINT))
      pictures.push({ image, width: svg.width, height: svg.height })
    }
    return { pictures, fontSize }
  })
}

function keepWithPunctuation(formula: Element): void {
  const text = formula.nextSibling
  if (!(text instanceof Text)) return
  const rest = text.splitText(PUNCTUATION_AFTER_FORMULA.exec(text.data)?.[0].length ?? 0)
  rest.before(createStyledElement({ whiteSpace: 'nowrap' }, [formula, text]))
}

/** A formula as an image that sits in a line of text. Its lengths are in em. */
export interface InlineFormulaImage extends SvgImage {
  /** The distance from the baseline to the bottom edge. */
  readonly depth: number
  readonly altText: string
}

const INLINE_FONT_SIZE_px = 48

export function captureInlineFormula(formula: HTMLElement): Promise<InlineFormulaImage> {
  const altText = formula.dataset.formula ?? ''
  const baseline = createStyledElement({ display: 'inline-block' })
  const style = { display: 'block', width: 'max-content', lineHeight: '1', color: `#${EXPORT_COLORS.text}` }
  const line = createStyledElement({ ...style, fontSize: `${INLINE_FONT_SIZE_px}px` }, [formula, baseline])
  return withLayout(line, async () => {
    const area = line.getBoundingClientRect()
    const { svg } = await captureAreaImage([line], area, altText, 'transparent')
    return {
      svg,
      altText,
      width: area.width / INLINE_FONT_SIZE_px,
      height: area.height / INLINE_FONT_SIZE_px,
      depth: (area.bottom - baseline.getBoundingClientRect().bottom) / INLINE_FONT_SIZE_px,
    }
  })
}
