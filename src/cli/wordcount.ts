import { closeSync, openSync, readSync, statSync } from 'node:fs'
import { type ValidationError, validationError } from '../engine/scenario/fault.ts'
import { FILE_SNIFF_BYTES, findUtf8Start } from '../engine/text/decode.ts'
import type { MapReduceConfig, Partitioner } from '../protocols/mapreduce/config.ts'
import type { TextSource } from '../protocols/mapreduce/countPieces.ts'
import { countInputSplits } from '../protocols/mapreduce/splits.ts'
import type { Option, Options } from './arguments.ts'
import { countParallel } from './countText.ts'
import { InputError, readUtf8, tooLarge } from './input.ts'
import { writeLine } from './output.ts'
import { locate } from './place.ts'
import { Progress } from './progress.ts'

/** The maximum file size. It keeps the count of any word within 32 bits. */
const MAX_BYTES = 4_000_000_000
/** The maximum size of a text that must be held in memory: standard input, or a file that is not UTF-8. */
const MAX_HELD_BYTES = 512_000_000
const LIMITS = { reducers: 1000, top: 1_000_000, split: 512_000_000, partitions: 1_000_000 } as const
/** The size of an HDFS block (GFS, SOSP 2003, section 2.5: 64 MB). */
const BLOCK_BYTES = 64 * 2 ** 20
const WORDS = { 'as-they-stand': 'asTheyStand', plain: 'plain' } as const
const PARTITIONERS: readonly string[] = ['hash', 'text', 'firstLetter'] satisfies Partitioner[]

export const wordcountOptions = {
  reducers: { default: '1', description: 'number of reduce tasks' },
  top: { default: '10', description: 'number of words to print, most frequent first' },
  partitioner: {
    default: 'hash',
    description: `how words are assigned to reduce tasks: ${PARTITIONERS.join(', ')}`,
  },
  words: {
    default: 'as-they-stand',
    description:
      'how to find words: "as-they-stand" splits the text at whitespace; "plain" also ignores case and punctuation',
  },
  'split-bytes': { default: String(BLOCK_BYTES), description: 'size of each map task’s input split, in bytes' },
} satisfies Record<string, Option>

interface Job {
  readonly reducers: number
  readonly top: number
  readonly splitBytes: number
  readonly words: MapReduceConfig['words']
}

/** The counts that the `wordcount` verb prints. */
export interface WordCount {
  readonly bytes: number
  readonly splits: number
  readonly top: readonly (readonly [word: string, count: number])[]
  readonly counters: Readonly<Record<string, number>>
}

/**
 * `wordcount FILE …`: counts the words of a file, with the same result as the MapReduce lab's map, combine and reduce
 * functions.
 */
export async function wordcount(file: string, options: Options): Promise<number> {
  const job = jobFrom(options)
  const begun = performance.now()
  const count = (await countFile(file, job)) ?? (await countHeld(await readUtf8(file, MAX_HELD_BYTES), job))
  const seconds = (performance.now() - begun) / 1000
  const MB_per_s = Number((count.bytes / 1e6 / seconds).toFixed(1))
  const { reducers } = job
  await writeLine({ file, reducers, ...count, seconds: Number(seconds.toFixed(3)), MB_per_s })
  return 0
}

/** Counts the words of a UTF-8 file while reading it. Returns undefined if the input must be read into memory first. */
async function countFile(name: string, job: Job): Promise<WordCount | undefined> {
  const path = locate(name)
  const found = name === '-' ? undefined : statSync(path, { throwIfNoEntry: false })
  if (found === undefined || !found.isFile() || found.size <= FILE_SNIFF_BYTES) return undefined
  if (found.size > MAX_BYTES) throw tooLarge(name, found.size, MAX_BYTES)
  const file = openSync(path, 'r')
  try {
    const head = new Uint8Array(FILE_SNIFF_BYTES)
    readWhole(file, head, 0)
    const start = findUtf8Start(head)
    if (start === undefined) return undefined
    const read = (target: Uint8Array, offset: number) => readWhole(file, target, start + offset)
    return await countSource({ size: found.size - start, isText: false, read }, job)
  } finally {
    closeSync(file)
  }
}

function readWhole(file: number, target: Uint8Array, position: number): void {
  for (let done = 0; done < target.length; ) {
    const read = readSync(file, target, done, target.length - done, position + done)
    if (read === 0)
      throw new InputError([
        { path: 'FILE', text: 'the file became shorter while it was being read; run the command again' },
      ])
    done += read
  }
}

async function countHeld(data: Uint8Array, job: Job): Promise<WordCount> {
  const read = (target: Uint8Array, offset: number) => target.set(data.subarray(offset, offset + target.length))
  return (await countSource({ size: data.length, isText: true, read }, job)) as WordCount
}

async function countSource(
  source: TextSource,
  { reducers, top, splitBytes, words }: Job,
): Promise<WordCount | undefined> {
  const splits = countInputSplits(source.size, splitBytes)
  if (splits * reducers > LIMITS.partitions) {
    throw new InputError([
      validationError('--split-bytes', `at most ${LIMITS.partitions} partitions`, splits * reducers),
    ])
  }
  const progress = new Progress()
  const table = await countParallel(source, { splitBytes, splits, words }, (share) => progress.reportFraction(share))
  progress.end()
  if (table === undefined) return undefined
  return { bytes: source.size, splits, top: table.top(top), counters: table.counters(splits, reducers) }
}

function jobFrom(options: Options): Job {
  const faults: ValidationError[] = []
  const given = (name: keyof typeof wordcountOptions) => options[name] ?? wordcountOptions[name].default
  const whole = (name: keyof typeof wordcountOptions, min: number, max: number) => {
    const text = given(name)
    const value = Number(text)
    const isWhole = /^\d+$/.test(text) && value >= min && value <= max
    if (!isWhole) faults.push(validationError(`--${name}`, `an integer from ${min} to ${max}`, text))
    return value
  }
  const partitioner = given('partitioner')
  if (!PARTITIONERS.includes(partitioner)) {
    faults.push(validationError('--partitioner', `one of ${PARTITIONERS.join(', ')}`, partitioner))
  }
  const words = given('words')
  if (!Object.hasOwn(WORDS, words)) {
    faults.push(validationError('--words', `one of ${Object.keys(WORDS).join(', ')}`, words))
  }
  const reducers = whole('reducers', 1, LIMITS.reducers)
  const top = whole('top', 0, LIMITS.top)
  const splitBytes = whole('split-bytes', 1, LIMITS.split)
  if (faults.length > 0) throw new InputError(faults)
  return { reducers, top, splitBytes, words: WORDS[words as keyof typeof WORDS] }
}
