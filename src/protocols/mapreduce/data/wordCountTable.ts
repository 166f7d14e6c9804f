import { CARRIAGE_RETURN, indexAfterLineEnding, isLineEnding, LINE_FEED } from '../../../engine/input/lineEndings.ts'
import type { ByteString } from '../../../engine/input/utf8.ts'
import { PARTITION_FILE_OVERHEAD_BYTES } from '../../hadoopSizes.ts'
import type { KeyValuePair } from '../state.ts'
import { splitIntoNormalizedWords } from './normalizeWords.ts'
import { payloadSizeOfPair, serializedSizeOfPair, sizeOfPairInPartitionFile } from './pairs.ts'

/** A chunk of a text. It begins and ends between words, possibly in the middle of a line, but never inside a CRLF. */
export interface TextChunk {
  readonly bytes: Uint8Array<ArrayBuffer>
  /** The byte offset of the chunk in the text. */
  readonly offset: number
  /** The byte offset of the line that contains the start of the chunk. */
  readonly line: number
}

/** The size and number of a text's input splits. */
export interface InputSplitSizeAndCount {
  readonly splitBytes: number
  readonly splits: number
}

/** The contents of a `WordCountTable`, in a form that can be transferred between workers. */
export interface WordCountTableData {
  readonly records: Int32Array<ArrayBuffer>
  readonly letters: Uint8Array<ArrayBuffer>
  readonly lines: number
}

/**
 * The positions of the fields in a word's record. A record has eight numbers, so two records fit into one CPU cache
 * line.
 *
 * `LOW` and `HIGH` hold the word's last eight bytes, so most words can be compared without reading their letters.
 * `SPLITS` is the number of input splits that contain the word, and `FIRST` and `LAST` are the first and last of them.
 * `START` is the offset of the word's letters. `FIELDS` is not a field, but the length of a record.
 */
const [LENGTH, LOW, HIGH, COUNT, SPLITS, FIRST, LAST, START, FIELDS] = [0, 1, 2, 3, 4, 5, 6, 7, 8] as const
/** The number of bytes stored in `LOW` and `HIGH`. */
const SUFFIX_BYTES = 8
const [TAB, FORM_FEED, SPACE] = [9, 12, 32] as const
const UTF8_BOM = [0xef, 0xbb, 0xbf] as const

/** Whether a byte separates words, by the same rule as `wordCountMap`. */
export function isWordSeparator(byte: number | undefined): boolean {
  return byte === SPACE || byte === LINE_FEED || byte === CARRIAGE_RETURN || byte === TAB || byte === FORM_FEED
}

/**
 * Returns the split that reads the line beginning at `start`. A line that begins exactly at a boundary belongs to the
 * preceding split.
 */
export function indexOfSplitContainingLine(start: number, { splitBytes, splits }: InputSplitSizeAndCount): number {
  return Math.min(splits - 1, Math.max(0, Math.ceil(start / splitBytes) - 1))
}

/**
 * A hash table that counts words directly in a byte buffer, without creating a string per word.
 *
 * It also counts how many input splits contain each word. A combiner emits one pair per word and split, so this gives
 * the size of the combiners' output. When tables are merged with `add`, they must be in the order of the text.
 */
export class WordCountTable {
  /** Open addressing with linear probing. A record with length 0 is free. */
  #records = new Int32Array(2 ** 14 * FIELDS)
  #letters = new Uint8Array(2 ** 16)
  #words = 0
  #lettersUsed = 0
  /** The number of lines started so far. */
  #lines = 0

  count({ bytes, offset, line }: TextChunk, layout: InputSplitSizeAndCount): void {
    const hasBom = offset === 0 && UTF8_BOM.every((byte, i) => bytes[i] === byte)
    let at = hasBom ? UTF8_BOM.length : 0
    if (line < offset && at < bytes.length) at = this.#countLine(bytes, at, indexOfSplitContainingLine(line, layout))
    while (at < bytes.length) {
      this.#lines++
      at = this.#countLine(bytes, at, indexOfSplitContainingLine(offset + at, layout))
    }
  }

  /** Counts the words up to the end of a line, and returns the offset at which the next line begins. */
  #countLine(bytes: Uint8Array, from: number, split: number): number {
    const end = bytes.length
    let at = from
    while (at < end) {
      let byte = bytes[at] as number
      if (byte <= SPACE && isWordSeparator(byte)) {
        if (isLineEnding(byte)) return indexAfterLineEnding(bytes, at)
        at++
        continue
      }
      const start = at
      let hash = 0
      let low = 0
      let high = 0
      do {
        hash = Math.imul(hash ^ byte, FNV_PRIME)
        high = (high << 8) | (low >>> 24)
        low = (low << 8) | byte
        if (++at === end) break
        byte = bytes[at] as number
      } while (byte > SPACE || !isWordSeparator(byte))
      this.#add(this.#findOrInsert(bytes, start, at - start, hash, low, high), 1, 1, split, split)
    }
    return at
  }

  /** Merges the table of the next chunk of the text into this table. */
  add({ records, letters, lines }: WordCountTableData): void {
    const field = (at: number) => records[at] as number
    for (let at = 0; at < records.length; at += FIELDS) {
      const start = field(at + START)
      const length = field(at + LENGTH)
      if (length === 0) continue
      const hash = hashOf(letters, start, length)
      const slot = this.#findOrInsert(letters, start, length, hash, field(at + LOW), field(at + HIGH))
      this.#add(slot, field(at + COUNT), field(at + SPLITS), field(at + FIRST), field(at + LAST))
    }
    this.#lines += lines
  }

  /**
   * Adds the counts of another table, after removing case and punctuation from its words. That table must cover only
   * one input split.
   */
  addPlain({ records, letters, lines }: WordCountTableData): void {
    const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
    const encoder = new TextEncoder()
    for (let at = 0; at < records.length; at += FIELDS) {
      const [start, length] = [records[at + START] as number, records[at + LENGTH] as number]
      if (length === 0) continue
      const [count, split] = [records[at + COUNT] as number, records[at + FIRST] as number]
      for (const word of splitIntoNormalizedWords(decoder.decode(letters.subarray(start, start + length)))) {
        this.#add(this.#findOrInsertWord(encoder.encode(word)), count, 1, split, split)
      }
    }
    this.#lines += lines
  }

  /** Returns the counts and resets the table. Reuses the buffers of `spent`, because allocation is slow. */
  take(spent?: WordCountTableData): WordCountTableData {
    const data = { records: this.#records, letters: this.#letters, lines: this.#lines }
    this.#records = spent?.records.fill(0) ?? new Int32Array(data.records.length)
    this.#letters = spent?.letters ?? new Uint8Array(data.letters.length)
    this.#words = this.#lettersUsed = this.#lines = 0
    return data
  }

  /** Returns the most frequent words with their counts. Ties are sorted by the words' bytes. */
  top(limit: number): [string, number][] {
    const slots = [...this.#usedSlots()]
    const counts = Int32Array.from(slots, (slot) => this.#field(slot, COUNT)).sort()
    const minCount = counts[Math.max(0, counts.length - limit)] ?? 0
    const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
    return slots
      .filter((slot) => limit > 0 && this.#field(slot, COUNT) >= minCount)
      .map((slot) => ({ bytes: this.#bytesOf(slot), count: this.#field(slot, COUNT) }))
      .sort((a, b) => b.count - a.count || compareBytes(a.bytes, b.bytes))
      .slice(0, limit)
      .map(({ bytes, count }) => [decoder.decode(bytes), count])
  }

  /** Returns Hadoop's counters for the whole job. */
  counters(splits: number, reducers: number) {
    let [words, written, pairs, inFiles, bytes] = [0, 0, 0, splits * reducers * PARTITION_FILE_OVERHEAD_BYTES, 0]
    for (const slot of this.#usedSlots()) {
      // Only the key's length is needed to compute the size of a pair.
      const pair: KeyValuePair = [{ length: this.#field(slot, LENGTH) } as ByteString, 1]
      const [count, ofSplits] = [this.#field(slot, COUNT), this.#field(slot, SPLITS)]
      words += count
      written += count * serializedSizeOfPair(pair)
      pairs += ofSplits
      inFiles += ofSplits * sizeOfPairInPartitionFile(pair)
      bytes += ofSplits * payloadSizeOfPair(pair)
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

  *#usedSlots(): Generator<number> {
    for (let slot = 0; slot < this.#records.length; slot += FIELDS) {
      if (this.#records[slot + LENGTH] !== 0) yield slot
    }
  }

  #field(slot: number, field: number): number {
    return this.#records[slot + field] as number
  }

  #bytesOf(slot: number): Uint8Array {
    const start = this.#field(slot, START)
    return this.#letters.subarray(start, start + this.#field(slot, LENGTH))
  }

  #add(slot: number, count: number, splits: number, first: number, last: number): void {
    const records = this.#records
    ;(records[slot + COUNT] as number) += count
    if (records[slot + LAST] === first) splits--
    ;(records[slot + SPLITS] as number) += splits
    records[slot + LAST] = last
    if (records[slot + FIRST] === -1) records[slot + FIRST] = first
  }

  /** Returns the offset of a word's record, and creates the record if it does not exist. */
  #findOrInsert(bytes: Uint8Array, start: number, length: number, hash: number, low: number, high: number): number {
    const records = this.#records
    let slot = slotForHash(hash, records)
    for (; records[slot + LENGTH] !== 0; slot = (slot + FIELDS) & (records.length - 1)) {
      if (records[slot + LOW] !== low || records[slot + HIGH] !== high) continue
      if (records[slot + LENGTH] !== length) continue
      if (length <= SUFFIX_BYTES || this.#hasLetters(records[slot + START] as number, bytes, start, length)) return slot
    }
    if (this.#words * 2 * FIELDS >= records.length) {
      this.#grow()
      return this.#findOrInsert(bytes, start, length, hash, low, high)
    }
    this.#words++
    this.#letters = ensureCapacity(this.#letters, this.#lettersUsed + length)
    records[slot + LENGTH] = length
    records[slot + LOW] = low
    records[slot + HIGH] = high
    records[slot + FIRST] = records[slot + LAST] = -1
    records[slot + START] = this.#lettersUsed
    for (let at = start; at < start + length; at++) this.#letters[this.#lettersUsed++] = bytes[at] as number
    return slot
  }

  #findOrInsertWord(word: Uint8Array): number {
    let [low, high] = [0, 0]
    for (const byte of word.subarray(-SUFFIX_BYTES)) {
      high = (high << 8) | (low >>> 24)
      low = (low << 8) | byte
    }
    return this.#findOrInsert(word, 0, word.length, hashOf(word, 0, word.length), low, high)
  }

  #hasLetters(known: number, bytes: Uint8Array, start: number, length: number): boolean {
    const letters = this.#letters
    for (let i = 0; i < length - SUFFIX_BYTES; i++) if (letters[known + i] !== bytes[start + i]) return false
    return true
  }

  /** Doubles the capacity and rehashes all words. */
  #grow(): void {
    const records = new Int32Array(this.#records.length * 2)
    for (const old of this.#usedSlots()) {
      const hash = hashOf(this.#letters, this.#field(old, START), this.#field(old, LENGTH))
      let slot = slotForHash(hash, records)
      while (records[slot + LENGTH] !== 0) slot = (slot + FIELDS) & (records.length - 1)
      records.set(this.#records.subarray(old, old + FIELDS), slot)
    }
    this.#records = records
  }
}

/** The prime of the FNV-1a hash. */
const FNV_PRIME = 0x01000193

function hashOf(bytes: Uint8Array, start: number, length: number): number {
  let hash = 0
  for (let at = start; at < start + length; at++) hash = Math.imul(hash ^ (bytes[at] as number), FNV_PRIME)
  return hash
}

function slotForHash(hash: number, records: Int32Array): number {
  return ((hash ^ (hash >>> 15)) * FIELDS) & (records.length - 1)
}

/** Returns the same array if it holds `length` bytes, or else a copy that is at least twice as large. */
function ensureCapacity(array: Uint8Array<ArrayBuffer>, length: number): Uint8Array<ArrayBuffer> {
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
