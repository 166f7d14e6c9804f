// Decides when two short texts are the same answer.

import { normalizePastedText } from '../engine/text/pastedNumber.ts'

/** Matches single quotation marks only as a pair, because the apostrophe of "n'" changes the meaning. */
const SINGLE_QUOTED = /(?<![\p{L}\d])'(.+?)'(?![\p{L}\d])/gu
/** Matches an exclamation mark after a digit, a closing parenthesis or a lone letter. The "t" of "don't" is not alone. */
const FINAL_FACTORIAL = /(?:[\d)⌉⌋]|(?<!\p{L}'?)\p{L}) ?!(?=\.?$)/u

const removeFinalPunctuation = (text: string): string =>
  text.replace(FINAL_FACTORIAL.test(text) ? /\.$/ : /(?<![.!])[.!]$/, '').trim()

/** Removes letter case, quotation marks, repeated spaces, and a final period or exclamation mark, but no factorial. */
export function normalizeShortText(text: string): string {
  const plain = normalizePastedText(text.replaceAll('´', "'"))
    .toLowerCase()
    .replace(/[‘’‚‹›]/g, "'")
    .replace(/[‐-―]/g, '-')
    .replace(/\s+/g, ' ')
    .trim()
  const bare = plain
    .replace(/["“”„«»`]/g, '')
    .replace(SINGLE_QUOTED, '$1')
    .trim()
  return removeFinalPunctuation(bare) || plain
}

/**
 * Equal for texts that are the same answer. A space between digits stays, because "1 2" is not "12". Saved decisions
 * hold a hash of the result, so this rule must never change.
 */
export const toComparableText = (text: string): string => normalizeShortText(text).replace(/(?<!\d) | (?!\d)/g, '')
