import { type InputSplitByteRange, inputSplitRanges } from '../../../../../engine/input/inputSplits.ts'
import { type ByteString, bufferOf, bytesOf } from '../../../../../engine/input/utf8.ts'
import {
  decodeText,
  findStartOfUtf8Lines,
  NOT_UTF8_TEXT,
  TEXT_SAMPLE_BYTES,
} from '../../../../../loading/decodeText.ts'
import { jobInputFiles } from '../../../../../protocols/mapreduce/data/inputFiles.ts'
import type { TextSource } from '../../../../../protocols/mapreduce/data/parallelWordCount.ts'
import { fetchTextFile } from '../../../../../store/loading/scenarioFiles.ts'
import { findSplitSizeForMapCount } from '../../../jobSizes.ts'
import { defaultWordCountJob, type WordCountInput, type WordCountJobConfig } from '../inputUrl.ts'

/** The part of the text that one map task reads. */
export interface WordCountInputSplit extends InputSplitByteRange {
  /**
   * The first byte offset at which a line of this split can start. It is `offset + 1`, except at the start of a file,
   * because a line that starts exactly at a boundary belongs to the previous split.
   */
  readonly border: number
}

/** A text that is ready to be counted. */
export interface TextPreparedForCounting {
  readonly name: string
  readonly source: TextSource
  readonly splits: readonly WordCountInputSplit[]
  readonly job: WordCountJobConfig
}

/** The number of splits if the job does not specify a size. This many fit in one row on the page. */
const DEFAULT_SPLIT_COUNT = 15
/**
 * A text up to this size is inspected, to choose splits that each contain a line. A larger text is simply divided into
 * equal splits.
 */
const MAX_INSPECTED_BYTES = 1_000_000
/** The maximum file size. In a larger file, the count of a word might not fit in 32 bits. */
const MAX_FILE_BYTES = 4_000_000_000
/** The size limit for a file in UTF-16 or without line feeds, because such a file must be converted in memory. */
const MAX_IN_MEMORY_BYTES = 512_000_000

/** Opens a text. Throws an error with a message for the user if the text cannot be read. */
export async function openTextForCounting(input: WordCountInput): Promise<TextPreparedForCounting> {
  return input.kind === 'file' ? openFile(input.file) : openJob(input)
}

async function openFile(file: File): Promise<TextPreparedForCounting> {
  const { name } = file
  const withSplits = async (blob: Blob, isText: boolean) => {
    const splits = createSplits(0, blob.size, await chooseSplitBytes(blob))
    return { name, source: sourceOf(blob, isText), splits, job: defaultWordCountJob(undefined) }
  }
  if (file.size > MAX_FILE_BYTES) throw new RangeError(`${name} is too large. The limit is ${MAX_FILE_BYTES / 1e9} GB.`)
  try {
    const start = findStartOfUtf8Lines(new Uint8Array(await file.slice(0, TEXT_SAMPLE_BYTES).arrayBuffer()))
    if (start !== undefined) return await withSplits(file.slice(start), false)
    if (file.size > MAX_IN_MEMORY_BYTES) {
      throw new RangeError(`${name} is larger than ${MAX_IN_MEMORY_BYTES / 1e6} MB, so it must be lines of UTF-8 text.`)
    }
    const text = decodeText(new Uint8Array(await file.arrayBuffer()))
    if (text === undefined) throw new RangeError(`${name} ${NOT_UTF8_TEXT}.`)
    return await withSplits(new Blob([text]), true)
  } catch (error) {
    if (error instanceof RangeError) throw error
    throw new Error(`${name} cannot be read. It may be a folder, or it may have been moved or changed.`)
  }
}

/** Divides a file into splits. The file starts at the byte offset `begin` of the whole text. */
function createSplits(begin: number, fileBytes: number, splitBytes: number): WordCountInputSplit[] {
  return inputSplitRanges(fileBytes, splitBytes).map(({ offset, length }, i) => ({
    offset: begin + offset,
    length,
    border: begin + offset + (i === 0 ? 0 : 1),
  }))
}

async function chooseSplitBytes(blob: Blob): Promise<number> {
  if (blob.size > MAX_INSPECTED_BYTES) return Math.ceil(blob.size / DEFAULT_SPLIT_COUNT)
  return splitBytesIn(bytesOf(new Uint8Array(await blob.arrayBuffer())))
}

const splitBytesIn = (data: ByteString) => findSplitSizeForMapCount([data], DEFAULT_SPLIT_COUNT, 'fewer') ?? data.length

/** Concatenates the input files of a job. Each file gets its own splits. */
async function openJob({
  name,
  job,
  files,
}: Extract<WordCountInput, { kind: 'job' }>): Promise<TextPreparedForCounting> {
  const { input, split_bytes, block_bytes } = job
  const path = input !== undefined && 'file' in input ? input.file : undefined
  const texts = files ?? (path === undefined ? {} : { [path]: await fetchTextFile(path) })
  const splits: WordCountInputSplit[] = []
  let all: ByteString = ''
  for (const { data } of jobInputFiles(job, texts)) {
    splits.push(...createSplits(all.length, data.length, split_bytes ?? (block_bytes || splitBytesIn(data))))
    // Replace a byte order mark with spaces, because it is not part of a word.
    all += data.replace(/^\xef\xbb\xbf/, '   ')
    if (!all.endsWith('\n')) all += '\n'
  }
  const blob = new Blob([bufferOf(all)])
  return { name, source: sourceOf(blob, true), splits, job }
}

function sourceOf(blob: Blob, isText: boolean): TextSource {
  return {
    size: blob.size,
    isText,
    async read(target, offset) {
      const part = await blob.slice(offset, offset + target.length).arrayBuffer()
      target.set(new Uint8Array(part))
    },
  }
}
