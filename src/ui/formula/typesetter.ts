import { ParseError, renderToString } from 'katex'
import 'katex/dist/katex.css'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { formatFormulaAsText } from './formulaRuns.ts'
import styles from './typesetter.module.css'

/**
 * Lectures are untrusted. A macro can double its argument at every expansion, and `alignedat` allocates any number of
 * columns, so KaTeX's own limit does not bound them. KaTeX would refuse links and images without an error message.
 */
const UNSUPPORTED_COMMAND =
  /\\(?:[gex]?def|(?:future)?let|(?:new|renew|provide)command|href|url|includegraphics|html[A-Z][a-z]+)(?![a-zA-Z])|align(?:ed)?at/

const LIMITS = { maxExpand: 1_000, maxSize: 10 } as const

/** Returns an element with the typeset formula and with MathML for screen readers, or else an error message. */
export function typesetFormula(tex: string): HTMLElement | string {
  const [unsupported] = UNSUPPORTED_COMMAND.exec(tex) ?? []
  if (unsupported !== undefined) return `${unsupported} is not supported`
  try {
    return createElement(renderToString(tex, { ...LIMITS, strict: 'ignore' }))
  } catch (error) {
    return error instanceof ParseError ? error.rawMessage : thrownErrorMessage(error)
  }
}

/** The Content Security Policy blocks `style` attributes in markup, but allows a script to set the same styles. */
function createElement(html: string): HTMLElement {
  const { body } = new DOMParser().parseFromString(html.replaceAll(' style="', ' data-style="'), 'text/html')
  const formula = Object.assign(document.createElement('bdi'), { className: styles.formula, dir: 'ltr' })
  formula.append(...body.childNodes)
  for (const element of formula.querySelectorAll<HTMLElement>('[data-style]'))
    element.style.cssText = element.getAttribute('data-style') ?? ''
  // A line may break between the parts of a formula, but not after the last part, where punctuation may follow.
  for (const part of formula.querySelectorAll('.katex-base + .katex-base'))
    part.before(Object.assign(document.createElement('span'), { className: styles.lineBreak }))
  formula.setAttribute('translate', 'no')
  formula.dataset.formula = formatFormulaAsText(formula)
  // Browsers leave MathML out of the name of a button or a heading, unless it has a label.
  formula.querySelector('math')?.setAttribute('aria-label', formula.dataset.formula)
  return formula
}

/** The back row of a hall can read 18 px on a screen of 1280 by 720 px. */
const MIN_PROJECTED_TEXT = { ofWidth: 18 / 1280, ofHeight: 18 / 720 } as const

/** Enlarges a formula in presenter mode until even its subscripts and exponents are legible. */
export function keepScriptsLegible(formula: HTMLElement, zoom: number): void {
  const sizeOf = (element: Element) => Number.parseFloat(getComputedStyle(element).fontSize)
  // KaTeX fills some of its layout boxes with a zero-width space.
  const glyphs = [...formula.querySelectorAll('.katex-html span:not(:has(*))')].filter(({ textContent }) =>
    /[^\s\u200B]/.test(textContent),
  )
  const smallestScale = Math.min(1, ...glyphs.map((glyph) => sizeOf(glyph) / sizeOf(formula)))
  const min_px = Math.min(MIN_PROJECTED_TEXT.ofWidth * innerWidth, MIN_PROJECTED_TEXT.ofHeight * innerHeight)
  formula.style.setProperty('--min-size', `${Math.ceil((10 * min_px) / zoom / smallestScale) / 10}px`)
}
