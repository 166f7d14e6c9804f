import { bisectRight } from 'd3-array'
import { findLineEnding, indexAfterLineEnding } from '../../../../../engine/input/lineEndings.ts'
import { getOrCompute, sumOfField } from '../../../../../protocols/collections.ts'
import { splitIntoNormalizedWords } from '../../../../../protocols/mapreduce/data/normalizeWords.ts'
import {
  type ChunkProcessor,
  processTextInChunks,
  type TextChunkResult,
  type TextSource,
} from '../../../../../protocols/mapreduce/data/parallelWordCount.ts'
import { isWordSeparator, type TextChunk } from '../../../../../protocols/mapreduce/data/wordCountTable.ts'
import type { WordMatchingMode } from './wordTables.ts'

/** A search for a word in the original text. */
export interface WordSearchQuery {
  readonly word: string
  readonly mode: WordMatchingMode
  /** For each split, in order, the first byte offset at which one of its lines can start. */
  readonly borders: readonly number[]
  /** The size of the whole text in bytes. */
  readonly size: number
  /** Whether to count all words as well. Otherwise only lines that contain the word are examined. */
  readonly countsAll: boolean
}

/** One occurrence of the word. */
export interface WordOccurrence {
  /** The line number, starting at 1. */
  readonly line: number
  /** The part of the line around the word. */
  readonly text: string
  /** The index in `text` at which the word starts. */
  readonly at: number
  readonly length: number
  /** The byte offset in the whole text. */
  readonly offset: number
}

/** The occurrences of the word in one split. */
interface SplitOccurrences {
  count: number
  /** The first occurrences, up to `MAX_LISTED_OCCURRENCES`. */
  readonly hits: WordOccurrence[]
  /**
   * The tick marks to draw for the occurrences, in ascending order. Each is a byte offset in the text divided by
   * `textBytesPerTickMark`.
   */
  readonly places: number[]
}

const noOccurrences = (): SplitOccurrences => ({ count: 0, hits: [], places: [] })

/** A worker's search result for one chunk of the text. */
export interface ChunkSearchResult {
  /** The number of words in the chunk. It is complete only if `countsAll` is set. */
  readonly words: number
  readonly lineBreaks: number
  readonly splits: ReadonlyMap<number, SplitOccurrences>
}

/**
 * The search result for the whole text. Its counts come from a separate pass over the text, so they can be used to
 * check the table of word counts.
 */
export interface WordSearchResult {
  readonly words: number
  readonly count: number
  readonly splits: readonly SplitOccurrences[]
}

/** Further occurrences in a split are counted but not listed. */
const MAX_LISTED_OCCURRENCES = 100
/** The number of characters that are kept on each side of the word. */
const CONTEXT_CHARS = 160

/** Returns how many bytes one tick mark covers. The figure can distinguish about a thousand positions. */
export const textBytesPerTickMark = (size: number): number => Math.max(1, size / 1200)

/** Returns a function that searches one chunk of a text for the word. */
export function createChunkSearcher({
  word,
  mode,
  borders,
  size,
  countsAll,
}: WordSearchQuery): (piece: TextChunk) => ChunkSearchResult {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  const step = textBytesPerTickMark(size)
  /** Caches, for each whitespace-separated token, how many words it contains and how many of them match. */
  const known = new Map<string, readonly [words: number, hits: number]>()
  const countInToken = (text: string) => {
    if (mode === 'asTheyStand') return [1, text === word ? 1 : 0] as const
    let found = known.get(text)
    if (found === undefined) {
      const words = splitIntoNormalizedWords(text)
      found = [words.length, words.filter((candidate) => candidate === word).length]
      known.set(text, found)
    }
    return found
  }
  // Skip the quick substring test if all words must be counted, or if the word has a Greek sigma. Σ becomes σ or ς in
  // lowercase, depending on its position, so the test could miss the word.
  const skipsPrefilter = countsAll || /[σς]/.test(word)
  const mayHave = (text: string) => skipsPrefilter || (mode === 'plain' ? text.toLowerCase() : text).includes(word)
  return ({ bytes, offset, line }) => {
    const splits = new Map<number, SplitOccurrences>()
    let [words, lineBreaks] = [0, 0]
    for (let from = 0; from < bytes.length;) {
      const lineEnd = findLineEnding(bytes, from)
      const end = lineEnd < 0 ? bytes.length : lineEnd
      const text = decoder.decode(bytes.subarray(from, end))
      for (let at = mayHave(text) ? 0 : text.length; at < text.length;) {
        while (at < text.length && isWordSeparator(text.charCodeAt(at))) at++
        const start = at
        while (at < text.length && !isWordSeparator(text.charCodeAt(at))) at++
        if (at === start) break
        const form = text.slice(start, at)
        const [all, hits] = countInToken(form)
        words += all
        if (hits === 0) continue
        // The line belongs to the last split whose border is at or before the start of the line.
        const split = bisectRight(borders, from === 0 ? line : offset + from, 1) - 1
        const found = getOrCompute(splits, split, noOccurrences)
        found.count += hits
        const place = offset + from + Math.floor((start / text.length) * (end - from))
        const drawn = Math.floor(place / step)
        if (found.places.at(-1) !== drawn) found.places.push(drawn)
        if (found.hits.length < MAX_LISTED_OCCURRENCES) {
          found.hits.push({ line: lineBreaks, offset: place, ...contextAround(text, start, form, word) })
        }
      }
      if (lineEnd >= 0) lineBreaks++
      from = indexAfterLineEnding(bytes, end)
    }
    return { words, lineBreaks, splits }
  }
}

/**
 * Returns the text around an occurrence, and the range to highlight. If `form` includes punctuation, as in "rose,",
 * only the word itself is highlighted.
 */
function contextAround(line: string, start: number, form: string, word: string) {
  const within = form.toLowerCase().indexOf(word.toLowerCase())
  const at = start + Math.max(0, within)
  const first = Math.max(0, at - CONTEXT_CHARS)
  const length = within < 0 ? form.length : word.length
  return { text: line.slice(first, at + length + CONTEXT_CHARS), at: at - first, length }
}

/** Reads the whole text again to search for a word. Returns undefined if `isWanted` cancels the search. */
export async function searchTextForWord(
  source: TextSource,
  workers: readonly ChunkProcessor<ChunkSearchResult>[],
  splitCount: number,
  isWanted: (share: number) => boolean,
  pieceBytes?: number,
): Promise<WordSearchResult | undefined> {
  const splits = Array.from({ length: splitCount }, noOccurrences)
  let [words, lines] = [0, 1]
  const add = (done: TextChunkResult<ChunkSearchResult>, share: number) => {
    for (const [index, { count, hits, places }] of done.splits) {
      const split = splits[index]
      if (split === undefined) continue
      split.count += count
      for (const hit of hits.slice(0, MAX_LISTED_OCCURRENCES - split.hits.length)) {
        split.hits.push({ ...hit, line: hit.line + lines })
      }
      for (const place of places) if (split.places.at(-1) !== place) split.places.push(place)
    }
    words += done.words
    lines += done.lineBreaks
    return isWanted(share)
  }
  const isWhole = await processTextInChunks(source, workers, add, pieceBytes)
  return isWhole ? { words, count: sumOfField(splits, 'count'), splits } : undefined
}
