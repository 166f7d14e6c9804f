import { type InputSplitByteRange, inputSplitRanges } from '../../src/engine/input/inputSplits.ts'
import { isLastRecordIncomplete, readRecordsOfSplit } from '../../src/engine/input/recordReader.ts'
import type { ByteString } from '../../src/engine/input/utf8.ts'
import { decodeUtf8 } from '../../src/engine/input/utf8.ts'
import { hadoopTaskCounters } from '../../src/protocols/mapreduce/counters.ts'
import {
  executeMapTask,
  executeReduceTask,
  type JobProcessingOptions,
} from '../../src/protocols/mapreduce/data/taskExecution.ts'
import type { KeyValuePair } from '../../src/protocols/mapreduce/state.ts'

/**
 * Computes the expected output of `wordcount` by running the lab's map and reduce tasks sequentially, without a
 * cluster.
 */
export function countWords(data: Buffer, shape: JobProcessingOptions, splitBytes: number, top: number) {
  const maps: ReturnType<typeof executeMapTask>[] = []
  for (const range of inputSplitRanges(data.length, splitBytes)) {
    maps.push(executeMapTask(linesOf(data, range), shape))
  }
  const reduces = Array.from({ length: shape.reducers }, (_, reducer) =>
    executeReduceTask(maps.flatMap(({ output }) => output[reducer] ?? [])),
  )
  const counters = hadoopTaskCounters(
    maps.map(({ report }) => report),
    reduces.map(({ report }) => report),
  )
  const words = reduces.flatMap(({ output }) => output)
  return { bytes: data.length, splits: maps.length, top: mostFrequent(words, top), counters }
}

/**
 * Returns the lines of a split. Reads past the split's end, doubling the distance each time, until the last line is
 * complete.
 */
function linesOf(data: Buffer, { offset, length }: InputSplitByteRange): ByteString[] {
  const split = { offset, length, fileBytes: data.length }
  let more = 4096
  let text = data.toString('latin1', offset, offset + length)
  while (isLastRecordIncomplete(split, text)) {
    text = data.toString('latin1', offset, offset + length + more)
    more *= 2
  }
  return readRecordsOfSplit(split, text)
}

/** Returns the most frequent words. Ties are ordered by their bytes. */
function mostFrequent(words: readonly KeyValuePair[], top: number): [string, number][] {
  return [...words]
    .sort(([a, m], [b, n]) => Number(n) - Number(m) || (a < b ? -1 : 1))
    .slice(0, top)
    .map(([word, count]) => [decodeUtf8(word), Number(count)])
}
