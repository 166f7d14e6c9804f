import { CARRIAGE_RETURN, isLineEnding, LINE_FEED, skipLineEnding } from './lineEndings.ts'
import { bytesInFile, bytesOfPair, EMPTY_FILE_BYTES, writtenBytes } from './pairs.ts'
import { plainWords } from './plainWords.ts'
import type { Bytes, Pair } from './state.ts'

/** A piece of a text. It begins and ends between words, not always between lines, and never inside a CRLF. */
export interface Piece {
  readonly bytes: Uint8Array<ArrayBuffer>
  /** Where it begins in the text. */
  readonly offset: number
  /** Where the line begins in which it begins. */
  readonly line: number
}

/** How a text is split among maps. */
export interface Splits {
  readonly splitBytes: number
  readonly splits: number
}

/** What a thread hands to another one. */
export interface TableData {
  readonly records: Int32Array<ArrayBuffer>
  readonly letters: Uint8Array<ArrayBuffer>
  readonly lines: number
}

/**
 * A record of a word: eight numbers, half a line of the processor's cache. `LOW` and `HIGH` are its last eight bytes, so
 * that most words are known without a look at their letters; `FIRST` and `LAST` the first and the last split that have it.
 */
const [LENGTH, LOW, HIGH, COUNT, SPLITS, FIRST, LAST, START, FIELDS] = [0, 1, 2, 3, 4, 5, 6, 7, 8] as const
/** Bytes in `LOW` and `HIGH`. */
const ENDING = 8
const [TAB, FORM_FEED, SPACE] = [9, 12, 32] as const
const UTF8_MARK = [0xef, 0xbb, 0xbf] as const

/** Whether a byte stands between words, as in `map`. */
export function isBetweenWords(byte: number | undefined): boolean {
  return byte === SPACE || byte === LINE_FEED || byte === CARRIAGE_RETURN || byte === TAB || byte === FORM_FEED
}

/** The split that reads the line that begins at `start`: one that begins at a border is read by the split before it. */
export function splitOfLine(start: number, { splitBytes, splits }: Splits): number {
  return Math.min(splits - 1, Math.max(0, Math.ceil(start / splitBytes) - 1))
}

/**
 * Counts words where they stand, without a string for each. Of each word it knows how many splits have it: so many
 * pairs leave the combiners. Tables of pieces are added up in the order of the text.
 */
export class WordTable {
  /** A word's record is at the place that its hash names, or the next free one; one without length is free. */
  #records = new Int32Array(2 ** 14 * FIELDS)
  #letters = new Uint8Array(2 ** 16)
  #words = 0
  #lettersUsed = 0
  /** Lines that have begun. */
  #lines = 0

  count({ bytes, offset, line }: Piece, how: Splits): void {
    const hasMark = offset === 0 && UTF8_MARK.every((byte, i) => bytes[i] === byte)
    let at = hasMark ? UTF8_MARK.length : 0
    if (line < offset && at < bytes.length) at = this.#countLine(bytes, at, splitOfLine(line, how))
    while (at < bytes.length) {
      this.#lines++
      at = this.#countLine(bytes, at, splitOfLine(offset + at, how))
    }
  }

  /** Counts the words up to the end of a line, and returns where the next one begins. */
  #countLine(bytes: Uint8Array, from: number, split: number): number {
    const end = bytes.length
    let at = from
    while (at < end) {
      let byte = bytes[at] as number
      if (byte <= SPACE && isBetweenWords(byte)) {
        if (isLineEnding(byte)) return skipLineEnding(bytes, at)
        at++
        continue
      }
      const start = at
      let hash = 0
      let low = 0
      let high = 0
      do {
        hash = Math.imul(hash ^ byte, PRIME)
        high = (high << 8) | (low >>> 24)
        low = (low << 8) | byte
        if (++at === end) break
        byte = bytes[at] as number
      } while (byte > SPACE || !isBetweenWords(byte))
      this.#add(this.#placeOf(bytes, start, at - start, hash, low, high), 1, 1, split, split)
    }
    return at
  }

  /** Adds the table of a piece that follows in the text. */
  add({ records, letters, lines }: TableData): void {
    const field = (at: number) => records[at] as number
    for (let at = 0; at < records.length; at += FIELDS) {
      const start = field(at + START)
      const length = field(at + LENGTH)
      if (length === 0) continue
      const hash = hashOf(letters, start, length)
      const place = this.#placeOf(letters, start, length, hash, field(at + LOW), field(at + HIGH))
      this.#add(place, field(at + COUNT), field(at + SPLITS), field(at + FIRST), field(at + LAST))
    }
    this.#lines += lines
  }

  /** Adds the table of a piece in which all lines are of one split: its words without case and punctuation. */
  addPlain({ records, letters, lines }: TableData): void {
    const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
    const encoder = new TextEncoder()
    for (let at = 0; at < records.length; at += FIELDS) {
      const [start, length] = [records[at + START] as number, records[at + LENGTH] as number]
      if (length === 0) continue
      const [count, split] = [records[at + COUNT] as number, records[at + FIRST] as number]
      for (const word of plainWords(decoder.decode(letters.subarray(start, start + length)))) {
        this.#add(this.#placeOfWord(encoder.encode(word)), count, 1, split, split)
      }
    }
    this.#lines += lines
  }

  /** Hands over what it has counted, and begins anew in the memory of a table that was added: new memory is dear. */
  take(spent?: TableData): TableData {
    const data = { records: this.#records, letters: this.#letters, lines: this.#lines }
    this.#records = spent?.records.fill(0) ?? new Int32Array(data.records.length)
    this.#letters = spent?.letters ?? new Uint8Array(data.letters.length)
    this.#words = this.#lettersUsed = this.#lines = 0
    return data
  }

  /** The most frequent words first, equally frequent ones by their bytes. */
  top(most: number): [string, number][] {
    const places = [...this.#places()]
    const counts = Int32Array.from(places, (place) => this.#field(place, COUNT)).sort()
    const least = counts[Math.max(0, counts.length - most)] ?? 0
    const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
    return places
      .filter((place) => most > 0 && this.#field(place, COUNT) >= least)
      .map((place) => ({ bytes: this.#bytesOf(place), count: this.#field(place, COUNT) }))
      .sort((a, b) => b.count - a.count || compareBytes(a.bytes, b.bytes))
      .slice(0, most)
      .map(({ bytes, count }) => [decoder.decode(bytes), count])
  }

  /** Hadoop's counters of the whole job. */
  counters(splits: number, reducers: number) {
    let [words, written, pairs, inFiles, bytes] = [0, 0, 0, splits * reducers * EMPTY_FILE_BYTES, 0]
    for (const place of this.#places()) {
      // Only the length of a key counts for its bytes.
      const pair: Pair = [{ length: this.#field(place, LENGTH) } as Bytes, 1]
      const [count, ofSplits] = [this.#field(place, COUNT), this.#field(place, SPLITS)]
      words += count
      written += count * writtenBytes(pair)
      pairs += ofSplits
      inFiles += ofSplits * bytesInFile(pair)
      bytes += ofSplits * bytesOfPair(pair)
    }
    return {
      MAP_INPUT_RECORDS: this.#lines,
      MAP_OUTPUT_RECORDS: words,
      MAP_OUTPUT_BYTES: written,
      COMBINE_INPUT_RECORDS: words,
      COMBINE_OUTPUT_RECORDS: pairs,
      REDUCE_INPUT_GROUPS: this.#words,
      REDUCE_INPUT_RECORDS: pairs,
      REDUCE_OUTPUT_RECORDS: this.#words,
      REDUCE_SHUFFLE_BYTES: inFiles,
      SHUFFLED_BYTES: bytes,
    }
  }

  *#places(): Generator<number> {
    for (let place = 0; place < this.#records.length; place += FIELDS) {
      if (this.#records[place + LENGTH] !== 0) yield place
    }
  }

  #field(place: number, field: number): number {
    return this.#records[place + field] as number
  }

  #bytesOf(place: number): Uint8Array {
    const start = this.#field(place, START)
    return this.#letters.subarray(start, start + this.#field(place, LENGTH))
  }

  #add(place: number, count: number, splits: number, first: number, last: number): void {
    const records = this.#records
    ;(records[place + COUNT] as number) += count
    if (records[place + LAST] === first) splits--
    ;(records[place + SPLITS] as number) += splits
    records[place + LAST] = last
    if (records[place + FIRST] === -1) records[place + FIRST] = first
  }

  /** Where the record of a word begins, which is made where there is none. */
  #placeOf(bytes: Uint8Array, start: number, length: number, hash: number, low: number, high: number): number {
    const records = this.#records
    let place = placeFor(hash, records)
    for (; records[place + LENGTH] !== 0; place = (place + FIELDS) & (records.length - 1)) {
      if (records[place + LOW] !== low || records[place + HIGH] !== high) continue
      if (records[place + LENGTH] !== length) continue
      if (length <= ENDING || this.#hasLetters(records[place + START] as number, bytes, start, length)) return place
    }
    if (this.#words * 2 * FIELDS >= records.length) {
      this.#spread()
      return this.#placeOf(bytes, start, length, hash, low, high)
    }
    this.#words++
    this.#letters = withRoom(this.#letters, this.#lettersUsed + length)
    records[place + LENGTH] = length
    records[place + LOW] = low
    records[place + HIGH] = high
    records[place + FIRST] = records[place + LAST] = -1
    records[place + START] = this.#lettersUsed
    for (let at = start; at < start + length; at++) this.#letters[this.#lettersUsed++] = bytes[at] as number
    return place
  }

  #placeOfWord(word: Uint8Array): number {
    let [low, high] = [0, 0]
    for (const byte of word.subarray(-ENDING)) {
      high = (high << 8) | (low >>> 24)
      low = (low << 8) | byte
    }
    return this.#placeOf(word, 0, word.length, hashOf(word, 0, word.length), low, high)
  }

  #hasLetters(known: number, bytes: Uint8Array, start: number, length: number): boolean {
    const letters = this.#letters
    for (let i = 0; i < length - ENDING; i++) if (letters[known + i] !== bytes[start + i]) return false
    return true
  }

  /** Twice as many places. */
  #spread(): void {
    const records = new Int32Array(this.#records.length * 2)
    for (const old of this.#places()) {
      const hash = hashOf(this.#letters, this.#field(old, START), this.#field(old, LENGTH))
      let place = placeFor(hash, records)
      while (records[place + LENGTH] !== 0) place = (place + FIELDS) & (records.length - 1)
      records.set(this.#records.subarray(old, old + FIELDS), place)
    }
    this.#records = records
  }
}

/** FNV-1a's. */
const PRIME = 0x01000193

function hashOf(bytes: Uint8Array, start: number, length: number): number {
  let hash = 0
  for (let at = start; at < start + length; at++) hash = Math.imul(hash ^ (bytes[at] as number), PRIME)
  return hash
}

function placeFor(hash: number, records: Int32Array): number {
  return ((hash ^ (hash >>> 15)) * FIELDS) & (records.length - 1)
}

/** The same array, or a copy with at least twice the room. */
function withRoom(array: Uint8Array<ArrayBuffer>, length: number): Uint8Array<ArrayBuffer> {
  if (length <= array.length) return array
  const larger = new Uint8Array(Math.max(length, array.length * 2))
  larger.set(array)
  return larger
}

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length)
  for (let i = 0; i < length; i++) if (a[i] !== b[i]) return (a[i] as number) - (b[i] as number)
  return a.length - b.length
}
