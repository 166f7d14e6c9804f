import { getOrCompute } from '../../../../../protocols/collections.ts'
import type { MapReduceConfig } from '../../../../../protocols/mapreduce/config.ts'
import { splitIntoNormalizedWords } from '../../../../../protocols/mapreduce/data/normalizeWords.ts'
import type { ReducerOutputPair } from '../inputUrl.ts'

/** Whether words are compared exactly, or ignoring case and punctuation. */
export type WordMatchingMode = NonNullable<MapReduceConfig['words']>

/** Words exactly as they are spelled in the text, with their counts, most frequent first. */
export type WordCountsByExactSpelling = readonly (readonly [word: string, count: number])[]

export interface RankedWord {
  readonly word: string
  readonly count: number
  /** The number of occurrences that have exactly this spelling. */
  readonly exactCount: number
  /** The rank by frequency, starting at 1. */
  readonly rank: number
}

/** A word with case and punctuation removed. */
export interface NormalizedWord extends RankedWord {
  /** The most frequent spellings of this word. Each has its index in the list of exact words, and its count. */
  readonly forms: readonly (readonly [place: number, count: number])[]
}

/** All words of a text, in both matching modes. */
export interface WordCountsByMatchingMode {
  readonly asTheyStand: readonly RankedWord[]
  readonly plain: readonly NormalizedWord[]
}

/** Further spellings of a word are counted but not listed. */
export const MAX_LISTED_SPELLINGS = 8

/** Adds a rank to each exact word. */
export function addRanksToWordCounts(exactCounts: WordCountsByExactSpelling): RankedWord[] {
  return exactCounts.map(([word, count], i) => ({ word, count, exactCount: count, rank: i + 1 }))
}

/**
 * Merges words that differ only in case and punctuation. The result is sorted by count, and alphabetically for equal
 * counts.
 */
export function mergeWordSpellingVariants(exactCounts: WordCountsByExactSpelling): NormalizedWord[] {
  const counts = new Map<string, { count: number; exactCount: number; forms: [number, number][] }>()
  exactCounts.forEach(([form, count], index) => {
    for (const word of splitIntoNormalizedWords(form)) {
      const known = getOrCompute(counts, word, () => ({ count: 0, exactCount: 0, forms: [] }))
      known.count += count
      if (form === word) known.exactCount += count
      const last = known.forms.at(-1)
      if (last?.[0] === index) last[1] += count
      else if (known.forms.length < MAX_LISTED_SPELLINGS) known.forms.push([index, count])
    }
  })
  return [...counts]
    .sort(([a, { count: m }], [b, { count: n }]) => n - m || (a < b ? -1 : 1))
    .map(([word, counted], i) => ({ word, ...counted, rank: i + 1 }))
}

const { compare } = new Intl.Collator('en')

export function sortRankedWords(words: readonly RankedWord[], order: 'count' | 'alphabet'): readonly RankedWord[] {
  return order === 'count' ? words : words.toSorted((a, b) => compare(a.word, b.word))
}

/** Returns the words that contain the search text. */
export function filterRankedWords(words: readonly RankedWord[], search: string): readonly RankedWord[] {
  const wanted = search.trim().toLowerCase()
  return wanted === '' ? words : words.filter(({ word }) => word.toLowerCase().includes(wanted))
}

/** Sorts a job's output pairs. When sorting by value, the largest numbers come first and strings come after numbers. */
export function sortOutputPairs(
  pairs: readonly ReducerOutputPair[],
  order: 'written' | 'key' | 'value',
): readonly ReducerOutputPair[] {
  if (order === 'written') return pairs
  return pairs.toSorted(([, a, m], [, b, n]) => {
    if (order === 'key') return compare(a, b)
    if (typeof m === 'number' && typeof n === 'number') return n - m
    return typeof m === typeof n ? compare(String(m), String(n)) : typeof m === 'number' ? -1 : 1
  })
}

/** Returns the pairs whose key or value contains the search text. */
export function filterOutputPairs(pairs: readonly ReducerOutputPair[], search: string): readonly ReducerOutputPair[] {
  const wanted = search.trim().toLowerCase()
  if (wanted === '') return pairs
  return pairs.filter(([, key, value]) => `${key}\n${value}`.toLowerCase().includes(wanted))
}

/** Returns the end of the bar chart's scale: a round number at or slightly above the largest visible count. */
export function barChartAxisMaximum(count: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, count)))
  return ([1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10].find((step) => step * power >= count) ?? 10) * power
}
