import { type ByteString, decodeUtf8 } from '../../../engine/input/utf8.ts'
import type { ValueOfPair } from '../state.ts'

/**
 * Marks a value as a string. Pairs are transferred as plain text, in which the string "3" would look like the number 3,
 * and the string "[1]" like a list. A tab is a safe mark, because values cannot contain tabs. `VALUE_CONVERSION_SCRIPT`
 * adds and removes it.
 */
export const AMBIGUOUS_STRING_MARKER = '\t'

export function withoutAmbiguousStringMarker(value: ByteString): ByteString {
  return value.startsWith(AMBIGUOUS_STRING_MARKER) ? value.slice(AMBIGUOUS_STRING_MARKER.length) : value
}

/** Decodes a string value and removes its `AMBIGUOUS_STRING_MARKER`. Numbers are returned unchanged. */
export function decodePairValue(value: ValueOfPair): ValueOfPair {
  return typeof value === 'number' ? value : decodeUtf8(withoutAmbiguousStringMarker(value))
}

/** Returns a value for figures and narration. Numbers are rounded to three decimals, also inside lists. */
export function pairValueForDisplay(value: ValueOfPair): ValueOfPair {
  if (typeof value === 'number') return roundForDisplay(value)
  const text = String(decodePairValue(value))
  if (!value.startsWith('[')) return text
  // The pattern also matches quoted strings, so that the digits inside them stay unchanged.
  return text.replace(/"(?:[^"\\]|\\.)*"?|(?<![\d.])\d+\.\d{4,}(?![\de])/g, (match) =>
    match.startsWith('"') ? match : String(roundForDisplay(Number(match))),
  )
}

const roundForDisplay = (value: number): number => Math.round(value * 1000) / 1000
