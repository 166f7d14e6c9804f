import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { inputSplitRanges } from '../../../../src/engine/input/inputSplits.ts'
import {
  byteRangeOfLinesInSplit,
  findLineStart,
  isLastRecordIncomplete,
  readRecordsOfSplit,
} from '../../../../src/engine/input/recordReader.ts'
import {
  createChunkSearcher,
  searchTextForWord,
} from '../../../../src/labs/mapreduce/pages/word-counts/counting/wordSearch.ts'
import {
  countWordsInChunks,
  createSameThreadWordCounter,
} from '../../../../src/protocols/mapreduce/data/parallelWordCount.ts'
import { loadMapReduceSandbox } from '../../../../src/protocols/mapreduce/user-functions/sandbox.ts'
import { job, outputPairs, resultOf } from './support.ts'

const TEXT = 'a b\r\nb\rc a\n\r\n\r\ra\n\rb b\r'
const LINES = ['a b', 'b', 'c a', '', '', '', 'a', '', 'b b']

/** Returns the lines of each split, reading past the split's end one byte at a time. */
function linesBySplit(text: string, splitBytes: number): string[][] {
  return inputSplitRanges(text.length, splitBytes).map((range) => {
    const split = { ...range, fileBytes: text.length }
    let end = range.offset + range.length
    while (isLastRecordIncomplete(split, text.slice(range.offset, end))) end++
    return readRecordsOfSplit(split, text.slice(range.offset, end))
  })
}

function sourceOf(text: string) {
  const data = new TextEncoder().encode(text)
  const read = (target: Uint8Array, offset: number) => target.set(data.subarray(offset, offset + target.length))
  return { size: data.length, isText: true, read }
}

describe('a line ends at CR, LF or CRLF', () => {
  test('splits of every size read each line once', () => {
    for (let size = 1; size <= TEXT.length; size++) expect(linesBySplit(TEXT, size).flat()).toEqual(LINES)
  })

  test('a CRLF across a split boundary is one line ending', () => {
    expect(linesBySplit('abc\r\nde\n', 4)).toEqual([['abc'], ['de']])
    expect(byteRangeOfLinesInSplit({ offset: 4, length: 4 }, 'abc\r\ndef\r\n')).toEqual({ offset: 5, length: 3 })
    expect([3, 4, 5].map((at) => findLineStart('abc\r\nde\n', at))).toEqual([0, 0, 5])
  })

  test('a line that starts at a split boundary after a CR belongs to the previous split', () => {
    expect(linesBySplit('abc\rde\rf', 4)).toEqual([['abc', 'de'], ['f']])
  })

  test('grep finds the same line with and without a CRLF', async () => {
    await loadMapReduceSandbox()
    const functions = {
      map: '(file, line) => /rose/i.test(line) ? [[line, 1]] : []',
      reduce: '(key, values) => values.reduce((sum, value) => sum + value, 0)',
    }
    const result = resultOf(job({ input: { text: 'a rose\r\nno\r\na rose' }, job: functions }))
    expect(outputPairs(result)).toEqual([['a rose', 2]])
    expect(result.properties.OutputIsDirectCount).toBe('holds')
  })

  test('a CR in the key of an input pair stays part of the key', () => {
    const result = resultOf(
      job({
        input: {
          pairs: [
            [
              ['a\rb', 2],
              ['c', 1],
            ],
          ],
        },
        split_bytes: 3,
      }),
    )
    expect(outputPairs(result)).toEqual([
      ['a\rb', 2],
      ['c', 1],
    ])
  })

  test.each(['asTheyStand', 'plain'] as const)(
    'counting in chunks gives the same counters as counting by split: %s',
    { tags: ['slow'] },
    async (words) => {
      const texts = fc.string({
        unit: fc.constantFrom('a', 'b', ' ', '\r', '\n'),
        minLength: 1,
        maxLength: 40,
        size: 'max',
      })
      const sizes = fc.integer({ min: 1, max: 12 })
      await fc.assert(
        fc.property(texts, sizes, sizes, async (text, splitBytes, pieceBytes) => {
          const splits = linesBySplit(text, splitBytes)
          const worker = createSameThreadWordCounter({ splitBytes, splits: splits.length, words })
          const table = await countWordsInChunks(sourceOf(text), [worker], undefined, pieceBytes)
          const distinctWords = splits.flatMap((lines) => [...new Set(lines.join(' ').match(/\S+/g))])
          expect(table?.counters(splits.length, 1)).toMatchObject({
            MAP_INPUT_RECORDS: splits.flat().length,
            COMBINE_OUTPUT_RECORDS: distinctWords.length,
          })
        }),
        { numRuns: 40 },
      )
    },
  )

  test.each([2, 3, 4, 100])('a search in chunks of %i bytes reports the right line numbers', async (pieceBytes) => {
    const find = createChunkSearcher({
      word: 'a',
      mode: 'asTheyStand',
      borders: [0],
      size: TEXT.length,
      countsAll: false,
    })
    const worker = async (task) => ({ ...task, ...find(task.piece) })
    const found = await searchTextForWord(sourceOf(TEXT), [worker], 1, () => true, pieceBytes)
    expect(found?.splits[0]?.hits.map(({ line }) => line)).toEqual([1, 3, 7])
  })
})
