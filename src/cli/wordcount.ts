import { closeSync, openSync, readSync, statSync } from 'node:fs'
import { countInputSplits } from '../engine/input/inputSplits.ts'
import { createExpectedGotError, type ValidationError } from '../engine/scenario/createExpectedGotError.ts'
import { InputError, throwIfInputIsInvalid } from '../library/inputError.ts'
import { decodeText, findStartOfUtf8Lines, TEXT_SAMPLE_BYTES } from '../loading/decodeText.ts'
import type { MapReduceConfig, Partitioner } from '../protocols/mapreduce/config.ts'
import { TEXT_CHUNK_BYTES, type TextSource } from '../protocols/mapreduce/data/parallelWordCount.ts'
import type { CliOptionSpec, CliOptionValues } from './arguments.ts'
import { parseIntegerOption } from './arguments.ts'
import { inputTooLargeError, readInputBytes, rejectAsNotText } from './input.ts'
import { resolveInputPath } from './installation.ts'
import { writeJsonLine } from './output.ts'
import { countWordsInParallel } from './parallelWordCount.ts'
import { CliProgressReporter } from './progress.ts'

/** The maximum file size. It keeps the count of any word within 32 bits. */
const MAX_BYTES = 4_000_000_000
/** The maximum size of a text that must be held in memory: standard input, or a file in UTF-16. */
const MAX_IN_MEMORY_BYTES = 512_000_000
/** A text up to this size is validated by decoding it. The counting threads validate a larger text. */
const MAX_DECODED_BYTES = 2 * TEXT_CHUNK_BYTES
const LIMITS = { reducers: 1000, top: 1_000_000, split: 512_000_000, partitions: 1_000_000 } as const
/** The default size of an input split: 64 MB, the block size in the GFS paper (SOSP 2003, section 2.5). */
const BLOCK_BYTES = 64 * 2 ** 20
const TOKENIZER_MODES = { 'as-they-stand': 'asTheyStand', plain: 'plain' } as const
const PARTITIONERS: readonly string[] = ['hash', 'text', 'firstLetter'] satisfies Partitioner[]

export const wordcountCliOptions = {
  reducers: { default: '1', description: 'number of reduce tasks' },
  top: { default: '10', description: 'number of words to print, most frequent first' },
  partitioner: { default: 'hash', description: `${PARTITIONERS.join(', ')}; the counts are the same for each` },
  words: {
    default: 'as-they-stand',
    description:
      'how to find words: "as-they-stand" splits the text at whitespace; "plain" also ignores case and punctuation',
  },
  'split-bytes': { default: String(BLOCK_BYTES), description: 'size of each map task’s input split, in bytes' },
} satisfies Record<string, CliOptionSpec>

interface Job {
  readonly reducers: number
  readonly top: number
  readonly splitBytes: number
  readonly words: MapReduceConfig['words']
}

/** The counts that the `wordcount` command prints. */
interface WordCountReport {
  readonly bytes: number
  readonly splits: number
  readonly top: readonly (readonly [word: string, count: number])[]
  readonly counters: Readonly<Record<string, number>>
}

/**
 * `wordcount FILE …`: counts the words of a file, with the same result as the MapReduce lab's map, combine and reduce
 * functions.
 */
export async function runWordcountCommand(file: string, options: CliOptionValues): Promise<number> {
  const job = parseJobOptions(options)
  const startedAt = performance.now()
  const count = (await countFile(file, job)) ?? (await countInMemory(file, job))
  const seconds = (performance.now() - startedAt) / 1000
  const MB_per_s = Number((count.bytes / 1e6 / seconds).toFixed(1))
  const { reducers } = job
  await writeJsonLine({ file, reducers, ...count, seconds: Number(seconds.toFixed(3)), MB_per_s })
  return 0
}

/** Counts the words of a UTF-8 file while reading it. Returns undefined if the input must be read into memory first. */
async function countFile(name: string, job: Job): Promise<WordCountReport | undefined> {
  const path = resolveInputPath(name)
  const found = name === '-' ? undefined : statSync(path, { throwIfNoEntry: false })
  if (found === undefined || !found.isFile() || found.size <= MAX_DECODED_BYTES) return undefined
  if (found.size > MAX_BYTES) throw inputTooLargeError(name, found.size, MAX_BYTES)
  const file = openSync(path, 'r')
  try {
    const head = new Uint8Array(TEXT_SAMPLE_BYTES)
    readFully(file, head, 0)
    const start = findStartOfUtf8Lines(head)
    if (start === undefined) return undefined
    const read = (target: Uint8Array, offset: number) => readFully(file, target, start + offset)
    return await countSource(name, { size: found.size - start, isText: false, read }, job)
  } finally {
    closeSync(file)
  }
}

function readFully(file: number, target: Uint8Array, position: number): void {
  for (let done = 0; done < target.length;) {
    const read = readSync(file, target, done, target.length - done, position + done)
    if (read === 0)
      throw new InputError([
        { path: 'FILE', text: 'the file became shorter while it was being read; run the command again' },
      ])
    done += read
  }
}

async function countInMemory(name: string, job: Job): Promise<WordCountReport> {
  const bytes = await readInputBytes(name, MAX_IN_MEMORY_BYTES)
  const start = bytes.length > MAX_DECODED_BYTES ? findStartOfUtf8Lines(bytes) : undefined
  const isText = start === undefined
  const data = isText ? Buffer.from(decodeText(bytes) ?? rejectAsNotText(name)) : bytes.subarray(start)
  const read = (target: Uint8Array, offset: number) => target.set(data.subarray(offset, offset + target.length))
  return countSource(name, { size: data.length, isText, read }, job)
}

async function countSource(
  name: string,
  source: TextSource,
  { reducers, top, splitBytes, words }: Job,
): Promise<WordCountReport> {
  const splits = countInputSplits(source.size, splitBytes)
  if (splits * reducers > LIMITS.partitions) {
    throw new InputError([
      createExpectedGotError('--split-bytes', `at most ${LIMITS.partitions} partitions`, splits * reducers),
    ])
  }
  const progress = new CliProgressReporter()
  const table = await countWordsInParallel(source, { splitBytes, splits, words }, (share) =>
    progress.reportFraction(share),
  )
  progress.end()
  if (table === undefined) rejectAsNotText(name)
  return { bytes: source.size, splits, top: table.top(top), counters: table.counters(splits, reducers) }
}

function parseJobOptions(options: CliOptionValues): Job {
  const errors: ValidationError[] = []
  const given = (name: keyof typeof wordcountCliOptions) => options[name] ?? wordcountCliOptions[name].default
  const partitioner = given('partitioner')
  if (!PARTITIONERS.includes(partitioner)) {
    errors.push(createExpectedGotError('--partitioner', `one of ${PARTITIONERS.join(', ')}`, partitioner))
  }
  const words = given('words')
  if (!Object.hasOwn(TOKENIZER_MODES, words)) {
    errors.push(createExpectedGotError('--words', `one of ${Object.keys(TOKENIZER_MODES).join(', ')}`, words))
  }
  const reducers = parseIntegerOption('reducers', given('reducers'), 1, LIMITS.reducers, errors)
  const top = parseIntegerOption('top', given('top'), 0, LIMITS.top, errors)
  const splitBytes = parseIntegerOption('split-bytes', given('split-bytes'), 1, LIMITS.split, errors)
  throwIfInputIsInvalid(errors)
  return { reducers, top, splitBytes, words: TOKENIZER_MODES[words as keyof typeof TOKENIZER_MODES] }
}
