import { pairValueForDisplay } from '../data/byteStrings.ts'
import { keyAsText } from '../data/keys.ts'
import { parsePairs } from '../data/pairs.ts'
import type { KeyValuePair, MapOutputPartition } from '../state.ts'

/** The maximum number of pairs that a message label or a sentence lists. */
const MAX_SHOWN_PAIRS = 3

/** Returns the quotation mark that the page writes around a key. A tuple such as `["rose",2]` has none. */
export const quotationMarkForKey = (key: string): string => (/^\[["\d-].*\]$/s.test(key) ? '' : '"')

/** A key as the page writes it: `"rose"` or `["rose",2]`. `shown` may be a shortened form of the key. */
export const formatQuotedKey = (key: string, shown = key): string =>
  `${quotationMarkForKey(key)}${shown}${quotationMarkForKey(key)}`

/** Makes an empty value visible. */
export const formatPairValue = (value: string | number): string => (value === '' ? '""' : String(value))

/** A pair as the page writes it: `("rose", 1)`. */
export const formatKeyValuePair = (key: string, value: string | number) =>
  `(${formatQuotedKey(key)}, ${formatPairValue(value)})`

/** The first three pairs of a partition: `("a", 3), ("is", 2)`. */
export function formatPartitionPreview({ data, records }: Pick<MapOutputPartition, 'data' | 'records'>): string {
  if (records === 0) return 'no pairs'
  const lines = data.split('\n', MAX_SHOWN_PAIRS).filter((line) => line !== '')
  return formatEmittedPairs(parsePairs(`${lines.join('\n')}\n`), records)
}

/** Pairs as map emits them: `("a", 1), ("rose", 1), ("is", 1) and 5 more`. `pairs` may be the start of `count` pairs. */
export function formatEmittedPairs(pairs: readonly KeyValuePair[], count = pairs.length): string {
  const shown = pairs
    .slice(0, MAX_SHOWN_PAIRS)
    .map(([key, value]) => formatKeyValuePair(keyAsText(key), pairValueForDisplay(value)))
  return `${shown.join(', ')}${count > MAX_SHOWN_PAIRS ? ` and ${count - MAX_SHOWN_PAIRS} more` : ''}`
}

/** "m0", "m0 and m2", "m0, m1, m2 and 4 more". */
export function formatTruncatedList(names: readonly string[], shown = 3): string {
  if (names.length > shown) return `${names.slice(0, shown).join(', ')} and ${names.length - shown} more`
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names[names.length - 1]}`
}
