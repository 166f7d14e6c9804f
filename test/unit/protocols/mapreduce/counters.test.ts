import { describe, expect, test } from 'vitest'
import { countInputSplits, inputSplitRanges } from '../../../../src/engine/input/inputSplits.ts'
import { countWords } from '../../../support/referenceWordCount.ts'
import { job, resultOf } from './support.ts'

/** The two files of Hadoop's MapReduce tutorial, example WordCount v1.0. */
const TUTORIAL = {
  input: {
    files: [
      { name: 'file01', text: 'Hello World Bye World\n' },
      { name: 'file02', text: 'Hello Hadoop Goodbye Hadoop\n' },
    ],
  },
}

describe('counters have the same names and values as in Hadoop', () => {
  test('TaskCounter: the tutorial’s job with a combiner gives the values that Hadoop prints', () => {
    expect(resultOf(job({ ...TUTORIAL, combiner: true })).counters).toMatchObject({
      MAP_INPUT_RECORDS: 2,
      MAP_OUTPUT_RECORDS: 8,
      MAP_OUTPUT_BYTES: 82,
      COMBINE_INPUT_RECORDS: 8,
      COMBINE_OUTPUT_RECORDS: 6,
      REDUCE_INPUT_GROUPS: 5,
      REDUCE_INPUT_RECORDS: 6,
      REDUCE_OUTPUT_RECORDS: 5,
      REDUCE_SHUFFLE_BYTES: 85,
      DATA_LOCAL_MAPS: 2,
    })
  })

  test('IFile.java: a reducer fetches an end marker and a checksum from every map task, even if it gets no pairs', () => {
    const of = (reducers: number) => resultOf(job({ ...TUTORIAL, combiner: true, reducers })).counters
    expect(of(7).REDUCE_SHUFFLE_BYTES).toBe(85 + 6 * 2 * 6)
  })

  test('Text.java: the length prefix takes two bytes for a 128-byte key and three bytes for a 256-byte key', () => {
    const bytes = (length: number) => resultOf(job({ input: { text: 'x'.repeat(length) } })).counters.MAP_OUTPUT_BYTES
    expect([127, 128, 255, 256].map((length) => (bytes(length) ?? 0) - length - 4)).toEqual([1, 2, 2, 3])
  })

  test('SHUFFLED_BYTES from the first release is still available and counts only keys and values', () => {
    expect(resultOf(job({ ...TUTORIAL, combiner: true })).counters.SHUFFLED_BYTES).toBe(55)
  })

  test('JobCounter.DATA_LOCAL_MAPS counts launched attempts, and an attempt lost in a crash counts as killed, not failed', () => {
    const scenario = job(
      { input: { text: 'to be or not to be\n' }, workers: 2, replication: 2, heartbeat_s: 1, timeout_s: 1 },
      [{ do: 'crash', node: 'w1', at_ms: 500 }],
    )
    const { counters, status, attempts } = resultOf(scenario)
    expect([status, attempts.filter(({ task }) => task === 'm0').length]).toEqual(['done', 2])
    expect(counters).toMatchObject({ DATA_LOCAL_MAPS: 2, NUM_FAILED_MAPS: 0, NUM_KILLED_MAPS: 1 })
  })
})

describe('FileInputFormat.java: a file is split while more than 1.1 times the split size remains', () => {
  test.each([
    [130, [64, 66]],
    [70, [70]],
    [200, [64, 64, 64, 8]],
    [260, [64, 64, 64, 68]],
    [0, [0]],
  ])('a file of %i bytes with a split size of 64 gives the splits %j', (bytes, lengths) => {
    expect(inputSplitRanges(bytes, 64).map(({ length }) => length)).toEqual(lengths)
    expect(countInputSplits(bytes, 64)).toBe(lengths.length)
    const text = 'x\n'.repeat(bytes / 2)
    const scenario = job({ input: { text }, split_bytes: 64, block_bytes: 1000 })
    expect(resultOf(scenario).attempts.filter(({ task }) => task.startsWith('m'))).toHaveLength(lengths.length)
    const shape = { map: 'words', combiner: true, partitioner: 'hash', reducers: 1 } as const
    expect(countWords(Buffer.from(text), shape, 64, 1)).toMatchObject({ splits: lengths.length })
  })
})

test('LineRecordReader.java: a UTF-8 byte order mark is not part of the first word', () => {
  const { grouped, properties } = resultOf(job({ input: { text: '\ufeffto be or not to be' } }))
  expect(grouped.to).toEqual([1, 1])
  expect(properties.OutputIsDirectCount).toBe('holds')
})
