import { formatCount } from '../../../engine/text/plural.ts'
import { pairValueForDisplay } from '../data/byteStrings.ts'
import { keyAsText } from '../data/keys.ts'
import { parsePairs } from '../data/pairs.ts'
import type { ChainPosition, KeyValuePair, MapOutputPartition } from '../state.ts'
import { mapReduceTaskNoun, mapReduceTaskNumber } from './taskNames.ts'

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

/**
 * The maximum number of characters for a list of pairs inside a sentence. A longer list is replaced by a count, such as
 * "5 pairs".
 */
const MAX_BRIEF_LENGTH = 26

/** The first three pairs of a partition: `("a", 3), ("is", 2)`. */
export function formatPartitionPreview({ data, records }: Pick<MapOutputPartition, 'data' | 'records'>): string {
  if (records === 0) return 'no pairs'
  const lines = data.split('\n', MAX_SHOWN_PAIRS).filter((line) => line !== '')
  const shown = parsePairs(`${lines.join('\n')}\n`).map(([key, value]) =>
    formatKeyValuePair(keyAsText(key), pairValueForDisplay(value)),
  )
  return records > MAX_SHOWN_PAIRS ? `${shown.join(', ')} and ${records - MAX_SHOWN_PAIRS} more` : shown.join(', ')
}

/** Pairs as map emits them: `("a", 1), ("rose", 1), ("is", 1) and 5 more`. */
export function formatEmittedPairs(pairs: readonly KeyValuePair[]): string {
  const shown = pairs
    .slice(0, MAX_SHOWN_PAIRS)
    .map(([key, value]) => formatKeyValuePair(keyAsText(key), pairValueForDisplay(value)))
  return `${shown.join(', ')}${pairs.length > MAX_SHOWN_PAIRS ? ` and ${pairs.length - MAX_SHOWN_PAIRS} more` : ''}`
}

/** Lists the pairs if the text is short, and otherwise gives their number. Used inside longer sentences. */
export function formatPartitionBriefly(piece: Pick<MapOutputPartition, 'data' | 'records'>): string {
  const text = formatPartitionPreview(piece)
  return text.length > MAX_BRIEF_LENGTH ? formatCount(piece.records, 'pair') : text
}

/** "map tasks 0 and 2", "map task 1 and reducer 0". */
export function formatMapReduceTasks(ids: readonly string[], shown = 3): string {
  return [...new Set(ids.map(mapReduceTaskNoun))]
    .map((noun) => {
      const numbers = ids.filter((id) => mapReduceTaskNoun(id) === noun).map(mapReduceTaskNumber)
      return `${noun}${numbers.length === 1 ? '' : 's'} ${formatTruncatedList(numbers, shown)}`
    })
    .join(' and ')
}

/** "m0", "m0 and m2", "m0, m1, m2 and 4 more". */
export function formatTruncatedList(names: readonly string[], shown = 3): string {
  if (names.length > shown) return `${names.slice(0, shown).join(', ')} and ${names.length - shown} more`
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names[names.length - 1]}`
}

/** Returns "job 2 of 3" for a job in a chain, and otherwise "the job". */
export function formatJobInChain(chain: ChainPosition | undefined): string {
  return chain === undefined ? 'the job' : `job ${chain.job} of ${chain.jobCount}`
}
