import { type Done, overPieces, type Source, type Thread } from '../../../protocols/mapreduce/countPieces.ts'
import { findLineEnding, skipLineEnding } from '../../../protocols/mapreduce/lineEndings.ts'
import { plainWords } from '../../../protocols/mapreduce/plainWords.ts'
import { isBetweenWords, type Piece } from '../../../protocols/mapreduce/wordTable.ts'
import type { WordMode } from './tally.ts'

/** A word that is looked for in the text itself. */
export interface Wanted {
  readonly word: string
  readonly mode: WordMode
  /** Of each split, where the first line can begin that its map reads, in the order of the text. */
  readonly borders: readonly number[]
  /** Bytes of the whole text. */
  readonly size: number
  /** Whether all words are counted, too, and not only lines looked at that have the word. */
  readonly countsAll: boolean
}

/** A place where the word stands. */
export interface Hit {
  /** The number of its line, from 1. */
  readonly line: number
  /** The line around it. */
  readonly text: string
  readonly at: number
  readonly length: number
  /** Where in the text, in bytes. */
  readonly offset: number
}

/** What one split has of the word. */
export interface SplitHits {
  readonly count: number
  /** The first ones. */
  readonly hits: readonly Hit[]
  /** Where it stands, in steps from the beginning of the text, ascending. */
  readonly places: readonly number[]
}

/** What a thread finds in a piece. */
export interface FoundPiece {
  /** All words of the piece, where they are counted. */
  readonly words: number
  readonly lineBreaks: number
  readonly splits: ReadonlyMap<number, SplitHits>
}

/** What the whole text says of a word: a direct count, by other code than the table of words. */
export interface Found {
  readonly words: number
  readonly count: number
  readonly splits: readonly SplitHits[]
}

/** More lines of a split are counted and not listed. */
export const MOST_HITS = 100
/** Characters of a line that are kept on each side of the word. */
const AROUND = 160

/** So many bytes are one place on a drawing, which tells some thousand apart. */
export const stepOf = (size: number): number => Math.max(1, size / 1200)

/** Which split's map reads the line that begins at `start`. */
export function splitAt(start: number, borders: readonly number[]): number {
  let [low, high] = [0, borders.length]
  while (high - low > 1) {
    const middle = (low + high) >> 1
    if ((borders[middle] as number) <= start) low = middle
    else high = middle
  }
  return low
}

/** Finds a word in pieces of a text. */
export function finder({ word, mode, borders, size, countsAll }: Wanted): (piece: Piece) => FoundPiece {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  const step = stepOf(size)
  /** Of what stands between two spaces: how many words it is, and how many of them are the one. */
  const known = new Map<string, readonly [words: number, hits: number]>()
  const look = (text: string) => {
    if (mode === 'asTheyStand') return [1, text === word ? 1 : 0] as const
    let found = known.get(text)
    if (found === undefined) {
      const words = plainWords(text)
      found = [words.length, words.filter((one) => one === word).length]
      known.set(text, found)
    }
    return found
  }
  // How Σ is written small depends on what follows it.
  const isAnywhere = countsAll || /[σς]/.test(word)
  const mayHave = (text: string) => isAnywhere || (mode === 'plain' ? text.toLowerCase() : text).includes(word)
  return ({ bytes, offset, line }) => {
    const splits = new Map<number, { count: number; hits: Hit[]; places: number[] }>()
    let [words, lineBreaks] = [0, 0]
    for (let from = 0; from < bytes.length; ) {
      const lineEnd = findLineEnding(bytes, from)
      const end = lineEnd < 0 ? bytes.length : lineEnd
      const text = decoder.decode(bytes.subarray(from, end))
      for (let at = mayHave(text) ? 0 : text.length; at < text.length; ) {
        while (at < text.length && isBetweenWords(text.charCodeAt(at))) at++
        const start = at
        while (at < text.length && !isBetweenWords(text.charCodeAt(at))) at++
        if (at === start) break
        const form = text.slice(start, at)
        const [all, hits] = look(form)
        words += all
        if (hits === 0) continue
        const split = splitAt(from === 0 ? line : offset + from, borders)
        const found = splits.get(split) ?? { count: 0, hits: [], places: [] }
        splits.set(split, found)
        found.count += hits
        const place = offset + from + Math.floor((start / text.length) * (end - from))
        const drawn = Math.floor(place / step)
        if (found.places.at(-1) !== drawn) found.places.push(drawn)
        if (found.hits.length < MOST_HITS) {
          found.hits.push({ line: lineBreaks, offset: place, ...around(text, start, form, word) })
        }
      }
      if (lineEnd >= 0) lineBreaks++
      from = skipLineEnding(bytes, end)
    }
    return { words, lineBreaks, splits }
  }
}

/** The line around a word; of a longer form only the word itself is meant. */
function around(line: string, start: number, form: string, word: string) {
  const within = form.toLowerCase().indexOf(word.toLowerCase())
  const at = start + Math.max(0, within)
  const first = Math.max(0, at - AROUND)
  const length = within < 0 ? form.length : word.length
  return { text: line.slice(first, at + length + AROUND), at: at - first, length }
}

/** Reads the text again for a word; undefined when `isWanted` says that nobody waits for it any more. */
export async function findWord(
  source: Source,
  threads: readonly Thread<FoundPiece>[],
  splitCount: number,
  isWanted: (share: number) => boolean,
  pieceBytes?: number,
): Promise<Found | undefined> {
  const splits = Array.from({ length: splitCount }, () => ({
    count: 0,
    hits: [] as Hit[],
    places: [] as number[],
  }))
  let [words, lines] = [0, 1]
  const add = (done: Done<FoundPiece>, share: number) => {
    for (const [index, { count, hits, places }] of done.splits) {
      const split = splits[index]
      if (split === undefined) continue
      split.count += count
      for (const hit of hits.slice(0, MOST_HITS - split.hits.length)) {
        split.hits.push({ ...hit, line: hit.line + lines })
      }
      for (const place of places) if (split.places.at(-1) !== place) split.places.push(place)
    }
    words += done.words
    lines += done.lineBreaks
    return isWanted(share)
  }
  const isWhole = await overPieces(source, threads, add, pieceBytes)
  return isWhole ? { words, count: splits.reduce((sum, { count }) => sum + count, 0), splits } : undefined
}
