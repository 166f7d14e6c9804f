import { countersOf } from '../../src/protocols/mapreduce/counters.ts'
import { endsWithinRecord, recordsIn } from '../../src/protocols/mapreduce/records.ts'
import { type Range, splitRanges } from '../../src/protocols/mapreduce/splits.ts'
import type { Bytes, Pair } from '../../src/protocols/mapreduce/state.ts'
import { toText } from '../../src/protocols/mapreduce/text.ts'
import { type JobShape, runMap, runReduce } from '../../src/protocols/mapreduce/wordCount.ts'

/**
 * Computes the expected output of `wordcount` by running the lab's map and reduce tasks sequentially, without a
 * cluster.
 */
export function countWords(data: Buffer, shape: JobShape, splitBytes: number, top: number) {
  const maps: ReturnType<typeof runMap>[] = []
  for (const range of splitRanges(data.length, splitBytes)) {
    maps.push(runMap(linesOf(data, range), shape))
  }
  const reduces = Array.from({ length: shape.reducers }, (_, reducer) =>
    runReduce(maps.flatMap(({ output }) => output[reducer] ?? [])),
  )
  const counters = countersOf(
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
function linesOf(data: Buffer, { offset, length }: Range): Bytes[] {
  const split = { offset, length, fileBytes: data.length }
  let more = 4096
  let text = data.toString('latin1', offset, offset + length)
  while (endsWithinRecord(split, text)) {
    text = data.toString('latin1', offset, offset + length + more)
    more *= 2
  }
  return recordsIn(split, text)
}

/** Returns the most frequent words. Ties are ordered by their bytes. */
function mostFrequent(words: readonly Pair[], top: number): [string, number][] {
  return [...words]
    .sort(([a, m], [b, n]) => Number(n) - Number(m) || (a < b ? -1 : 1))
    .slice(0, top)
    .map(([word, count]) => [toText(word), Number(count)])
}
