import { withoutItem } from '../../../engine/text/collections.ts'
import { AMBIGUOUS_STRING_MARKER, pairValueForDisplay } from '../data/byteStrings.ts'
import { keyAsText } from '../data/keys.ts'
import { parsePairs } from '../data/pairs.ts'
import type { KeyValuePair, MapOutputPartition, ValueOfPair } from '../state.ts'

/** The maximum number of pairs that a message label or a sentence lists. */
const MAX_SHOWN_PAIRS = 3

/** Returns the quotation mark that the page writes around a key. A tuple or a key in quotes gets none. */
const quotationMarkForKey = (key: string): string => (/^(\[["\d-].*\]|".*"|'.*')$/s.test(key) ? '' : '"')

/** Formats a key for display: `"rose"` or `["rose",2]`. To display a shortened form of the key, pass it as `shown`. */
export const formatQuotedKey = (key: string, shown = key): string =>
  `${quotationMarkForKey(key)}${shown}${quotationMarkForKey(key)}`

/** Formats a value for display. An empty string becomes `""`, so that it is visible. */
export const formatPairValue = (value: string | number): string => (value === '' ? '""' : String(value))

/** Formats a pair for display: `("rose", 1)`. */
export const formatKeyValuePair = (key: string, value: string | number) =>
  `(${formatQuotedKey(key)}, ${formatPairValue(value)})`

/** Without quotes, the string "3" would look like the number 3. */
const quoteIfAmbiguous = (value: ValueOfPair): ValueOfPair =>
  String(value).startsWith(AMBIGUOUS_STRING_MARKER) ? `"${pairValueForDisplay(value)}"` : pairValueForDisplay(value)

/** Formats the first three pairs of a partition, such as `("a", 3), ("is", 2)`, and says how many more there are. */
export function formatPartitionPreview({ data, records }: Pick<MapOutputPartition, 'data' | 'records'>): string {
  if (records === 0) return 'no pairs'
  const lines = withoutItem(data.split('\n', MAX_SHOWN_PAIRS), '')
  return formatEmittedPairs(parsePairs(`${lines.join('\n')}\n`), records)
}

/**
 * Formats pairs as `("a", 1), ("rose", 1), ("is", 1) and 5 more`. If `pairs` holds only the first pairs, pass the total
 * as `count`.
 */
export function formatEmittedPairs(pairs: readonly KeyValuePair[], count = pairs.length): string {
  const shown = pairs
    .slice(0, MAX_SHOWN_PAIRS)
    .map(([key, value]) => formatKeyValuePair(keyAsText(key), quoteIfAmbiguous(value)))
  return `${shown.join(', ')}${count > MAX_SHOWN_PAIRS ? ` and ${count - MAX_SHOWN_PAIRS} more` : ''}`
}

/** Joins names as "m0 and m2", or as "m0, m1, m2 and 4 more" if there are more than `shown`. */
export function formatTruncatedList(names: readonly string[], shown = 3): string {
  if (names.length > shown) return `${names.slice(0, shown).join(', ')} and ${names.length - shown} more`
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names[names.length - 1]}`
}
