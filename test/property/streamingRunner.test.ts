/** @module-tag slow */

import * as fc from 'fast-check'
import { beforeEach, expect, test } from 'vitest'
import { runStreamingJob } from '../../src/cli/streaming/runStreamingJob.ts'
import { inputSplitRanges } from '../../src/engine/input/inputSplits.ts'
import { readRecordsOfSplit } from '../../src/engine/input/recordReader.ts'
import { createKeyComparator } from '../../src/protocols/mapreduce/hadoop/keyComparator.ts'
import { createPartitioner } from '../../src/protocols/mapreduce/hadoop/keyPartitioner.ts'
import type { StreamingJob } from '../../src/protocols/mapreduce/streaming/streamingJob.ts'
import { requirePosix } from '../support/platform.ts'
import { splitKeyValueLine } from '../support/referenceKeyValueSplit.ts'
import { commandOf, createJobFolder, readJobOutput, streamingJobWith } from '../support/streamingRunner.ts'

beforeEach(requirePosix)

const CAT = commandOf('cat')
const PIECES = ['a', 'b', 'ab', '1', '10', '-', '.', '::', '\t', '\t', '\n', '\n', '\n', '\r', '\r\n', '\0', '\xff']

const textOf = (pieces: readonly string[], maxLength: number) =>
  fc
    .tuple(fc.constantFrom('', '\xef\xbb\xbf'), fc.array(fc.constantFrom(...pieces), { maxLength, size: 'max' }))
    .map(([mark, parts]) => mark + parts.join(''))
const optional = <T>(...values: T[]) => fc.constantFrom(undefined, ...values)
const keyFields = (...options: string[]) => optional(...options.map((text) => ({ options: text, separator: '.' })))

const jobs = (reducers: fc.Arbitrary<number>) =>
  fc
    .record({
      mapper: optional(CAT),
      combiner: optional(CAT, undefined),
      reducer: optional(CAT),
      reducers,
      format: fc.record({ separator: fc.constantFrom('\t', '::'), keyFields: fc.integer({ min: 1, max: 2 }) }),
      partitioner: keyFields('-k1,1'),
      comparator: keyFields('-k1,1nr', '-k2 -k1,1r'),
      maps: fc.integer({ min: 1, max: 4 }),
    })
    .map(({ format, maps, ...job }) =>
      streamingJobWith({
        ...job,
        // The combiner's output is divided again, which changes a key that has too few fields.
        combiner: format.keyFields === 1 && format.separator === '\t' ? job.combiner : undefined,
        mapOutput: format,
        reduceOutput: format,
        reduceInputSeparator: format.separator,
        outputSeparator: '=',
        splits: { maps, minBytes: 1, blockBytes: 2 ** 27 },
      }),
    )

/** Computes a job whose commands are all `cat`, with strings and `Array.sort`. */
function computeDirectly(job: StreamingJob, texts: readonly string[]) {
  const splitBytes = Math.max(1, Math.floor(texts.join('').length / job.splits.maps))
  const mapInputs = texts.flatMap((text) =>
    inputSplitRanges(text.length, splitBytes).map((range) =>
      readRecordsOfSplit({ ...range, fileBytes: text.length }, text.slice(range.offset)),
    ),
  )
  const mapOutputs = mapInputs.map((lines) => lines.map((line) => splitKeyValueLine(line, job.mapOutput)))
  const reducerOf = createPartitioner(job.partitioner, job.reducers)
  const { compare } = createKeyComparator(job.comparator)
  const sorted = mapOutputs.flat().sort(([a], [b]) => compare(a, b) || Number(a > b) - Number(a < b))
  const reduceInputs = Array.from({ length: job.reducers }, (_, i) => sorted.filter(([key]) => reducerOf(key) === i))
  const reduce = (pair: string[]) =>
    job.reducer === undefined ? pair : splitKeyValueLine(pair.join(job.reduceInputSeparator), job.reduceOutput)
  const parts = job.reducers === 0 ? mapOutputs : reduceInputs.map((pairs) => pairs.map(reduce))
  const groups = job.reducers === 0 ? undefined : new Set(sorted.map(([key]) => key)).size
  const files = parts.map((pairs) => pairs.map((pair) => `${pair.join('=')}\n`).join(''))
  return { mapInputs, mapOutputs, reduceInputs, groups, files }
}

async function expectDirectResult(job: StreamingJob, texts: string[], resources: object): Promise<void> {
  const folder = createJobFolder(Object.fromEntries(texts.map((text, i) => [`in/${i}`, text])))
  const { counters, recording } = await runStreamingJob(job, { folder, resources, record: { maxBytes: 1e8 } })
  if (typeof recording !== 'object') throw new Error('The job was not recorded.')
  expect({
    mapInputs: recording.maps.map(({ input }) => input),
    mapOutputs: recording.maps.map(({ output }) => output),
    reduceInputs: recording.reduces.map(({ input }) => input),
    groups: counters.REDUCE_INPUT_GROUPS,
    files: Object.values(readJobOutput(folder)).slice(1),
  }).toEqual(computeDirectly(job, texts))
}

test('a streaming job equals a direct computation, whatever the size of its buffers', { tags: ['slow'] }, async () => {
  const resources = fc.record({
    parallelTasks: fc.integer({ min: 1, max: 3 }),
    sortBufferBytes: fc.constantFrom(1, 40, 10_000),
    sortBufferLines: fc.constantFrom(1, 5, 1000),
    mergeFactor: fc.integer({ min: 2, max: 5 }),
  })
  const texts = fc.array(textOf(PIECES, 500), { minLength: 1, maxLength: 2 })
  const property = fc.property(jobs(fc.integer({ min: 0, max: 3 })), texts, resources, expectDirectResult)
  await fc.assert(property, { seed: 35, numRuns: 80, endOnFailure: true })
})

test('lines and groups that are larger than the read buffers stay intact', { tags: ['slow'] }, async () => {
  const pieces = [...PIECES, 'x'.repeat(70_000), `key\t${'v'.repeat(500)}\r\n`.repeat(200)]
  const texts = fc.array(textOf(pieces, 60), { minLength: 1, maxLength: 2 })
  const resources = fc.constant({ sortBufferBytes: 150_000, sortBufferLines: 1000, mergeFactor: 2 })
  const property = fc.property(jobs(fc.integer({ min: 0, max: 2 })), texts, resources, expectDirectResult)
  await fc.assert(property, { seed: 35, numRuns: 12, endOnFailure: true })
})

test('repeated lines stay in the order of the input', { tags: ['slow'] }, async () => {
  const text = ['a\t1\n'.repeat(30_000), 'a\t2\nb\t1\n'.repeat(7), 'a\t1\na\t\na\na\t11\n'].join('')
  await expectDirectResult(streamingJobWith({ outputSeparator: '=' }), [text], {})
})

test('more than 256 reducers get the right keys', { tags: ['slow'] }, async () => {
  const text = Array.from({ length: 2000 }, (_, i) => `${i % 900}\t${i}\n`).join('')
  await expectDirectResult(streamingJobWith({ reducers: 300, outputSeparator: '=' }), [text], {})
})
