import { type Sentence, type SentenceSegment, sentenceToText } from '../../engine/record/stepNote.ts'
import { HEADLINE_HIGHLIGHT_MARKUP_REGEX, parseKeyStepHeadline } from './keyStepClaims.ts'

export interface Formula {
  /** The formula as the author wrote it, with its dollar signs. */
  readonly source: string
  readonly tex: string
}

/**
 * Matches `\$`, `$$…$$` or `$…$`. As in Pandoc, no space may follow the opening dollar sign or precede the closing one,
 * and no digit may follow the closing one. So "$5 and $10" is not a formula.
 */
const FORMULA_MARKUP = /(\\\$|\$\$(?:\\.|[^\\$\n])+\$\$|\$(?!\s)(?:\\.|[^\\$\n])+(?<!\s)\$(?!\d))/

/** Matches the punctuation at the start of a text, which must stay on the line of the formula before it. */
export const PUNCTUATION_AFTER_FORMULA = /^[.,:;)?!]*/

/** Whether a text has a formula or an escaped dollar sign. */
export const hasFormulaMarkup = (text: string): boolean => FORMULA_MARKUP.test(text)

/** Splits a text into its formulas and the plain text around them. */
export function splitFormulas(text: string): (string | Formula)[] {
  return text.split(FORMULA_MARKUP).flatMap((source, i): string | Formula | [] => {
    if (i % 2 === 0) return source || []
    if (source === '\\$') return '$'
    return { source, tex: source.startsWith('$$') ? `\\displaystyle ${source.slice(2, -2)}` : source.slice(1, -1) }
  })
}

/** The characters that mark up a headline or end its clauses, and the Unicode noncharacters that replace them. */
const [MARKUP, MASKS] = ['*[]:.', '\uFDD0\uFDD1\uFDD2\uFDD3\uFDD4']

const translate = (text: string, from: string, to: string): string =>
  Array.from(text, (character) => to[from.indexOf(character)] ?? character).join('')

const maskFormulas = (text: string): string =>
  text.replace(new RegExp(FORMULA_MARKUP, 'g'), (source) => translate(source, MARKUP, MASKS))

const unmaskFormulas = (text: string): string => translate(text, MASKS, MARKUP)

/** Applies a function that removes markup or shortens a text, but leaves the text's formulas unchanged. */
export const changeOutsideFormulas = (
  text: string,
  hasFormulas: boolean | undefined,
  change: (text: string) => string,
): string => (hasFormulas ? unmaskFormulas(change(maskFormulas(text))) : change(text))

/** Splits a list item at its `*bold phrases*`. Every second part is bold. */
export function splitBoldPhrases(item: string, hasFormulas: boolean | undefined): string[] {
  return (hasFormulas ? maskFormulas(item) : item)
    .split(HEADLINE_HIGHLIGHT_MARKUP_REGEX)
    .map((part, i) => unmaskFormulas(i % 2 === 1 ? part.slice(1, -1) : part))
}

function formatAsMarkup(segment: SentenceSegment): string {
  if (typeof segment === 'string') return segment
  if ('node' in segment) return `[${segment.node}]`
  return 'change' in segment ? `*${segment.change}*` : sentenceToText([segment])
}

/**
 * Parses a headline again, so that the asterisks and brackets inside its formulas are not markup. The first parse
 * cannot do this, because a run does not know whether its lecture has formulas.
 */
export function restoreFormulas(headline: Sentence): Sentence {
  const claim = headline.map(formatAsMarkup).join('')
  if (!hasFormulaMarkup(claim)) return headline
  const nodes = headline.flatMap((segment) => (typeof segment === 'object' && 'node' in segment ? segment.node : []))
  return parseKeyStepHeadline(maskFormulas(claim), nodes).map((segment) => {
    if (typeof segment === 'string') return unmaskFormulas(segment)
    return 'change' in segment ? { change: unmaskFormulas(segment.change) } : segment
  })
}
