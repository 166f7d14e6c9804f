import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { inputSplitRanges } from '../../../../src/engine/input/inputSplits.ts'
import {
  byteRangeOfLinesInSplit,
  isLastRecordIncomplete,
  readRecordsOfSplit,
} from '../../../../src/engine/input/recordReader.ts'
import { decodeUtf8, encodeUtf8 } from '../../../../src/engine/input/utf8.ts'
import {
  parseKeysWithValues,
  parsePairs,
  serializeKeysWithValues,
} from '../../../../src/protocols/mapreduce/data/pairs.ts'
import {
  executeMapTask,
  executeReduceTask,
  sortAndGroupByKey,
  wordCountMap,
} from '../../../../src/protocols/mapreduce/data/taskExecution.ts'

const shape = { map: 'words', combiner: true, partitioner: 'hash', reducers: 1 } as const

describe('records of a split', () => {
  const data = 'one\ntwo\nthree\n'
  const fileBytes = data.length
  const records = (offset: number, length: number, end = fileBytes) =>
    readRecordsOfSplit({ offset, length, fileBytes }, data.slice(offset, end))

  test('a line belongs to the split in which it starts, even if it ends in the next split', () => {
    expect(records(0, 6)).toEqual(['one', 'two'])
    expect(records(6, 8)).toEqual(['three'])
  })

  test('a line that starts exactly at a boundary is read only by the previous split', () => {
    expect(records(0, 4)).toEqual(['one', 'two'])
    expect(records(4, 10)).toEqual(['three'])
  })

  test('the byte range that a map task reads matches its records, for any split boundaries', async () => {
    const words = fc.constantFrom('a', 'rose\n', '\n', ' is ', '\xef\xbb\xbf')
    const texts = fc.array(words, { minLength: 1 }).map((all) => all.join(''))
    await fc.assert(
      fc.property(texts, fc.integer({ min: 1, max: 30 }), (text, splitBytes) => {
        for (const { offset, length } of inputSplitRanges(text.length, splitBytes)) {
          const records = readRecordsOfSplit({ offset, length, fileBytes: text.length }, text.slice(offset))
          const read = byteRangeOfLinesInSplit({ offset, length }, text)
          const lines = text.slice(read.offset, read.offset + read.length).split('\n')
          expect(lines.filter(Boolean)).toEqual(records.filter(Boolean))
        }
      }),
    )
  })

  test('a split within one long line has no record', () => {
    expect(records(9, 3)).toEqual([])
    expect(isLastRecordIncomplete({ offset: 9, length: 3, fileBytes }, data.slice(9, 12))).toBe(false)
  })

  test('the reader requests more data until the line or the file ends', () => {
    const split = { offset: 0, length: 6, fileBytes }
    expect(isLastRecordIncomplete(split, data.slice(0, 6))).toBe(true)
    expect(isLastRecordIncomplete(split, data.slice(0, 8))).toBe(false)
    expect(isLastRecordIncomplete({ offset: 0, length: 3, fileBytes: 3 }, 'one')).toBe(false)
  })

  test('the last line needs no line break, and a trailing line break adds no line', () => {
    expect(readRecordsOfSplit({ offset: 0, length: 3, fileBytes: 3 }, 'a\nb')).toEqual(['a', 'b'])
    expect(readRecordsOfSplit({ offset: 0, length: 2, fileBytes: 2 }, 'a\n')).toEqual(['a'])
    expect(readRecordsOfSplit({ offset: 0, length: 2, fileBytes: 2 }, '\n\n')).toEqual(['', ''])
    expect(readRecordsOfSplit({ offset: 0, length: 0, fileBytes: 0 }, '')).toEqual([])
  })

  test.each([1, 2, 3, 4])(
    'the first line is read without the UTF-8 byte order mark, even with splits of %s bytes',
    (length) => {
      const marked = encodeUtf8('\uFEFFone\ntwo')
      const split = { offset: 0, length, fileBytes: marked.length }
      expect(isLastRecordIncomplete(split, marked.slice(0, length))).toBe(true)
      expect(readRecordsOfSplit(split, marked)).toEqual(['one'])
      expect(readRecordsOfSplit({ offset: 0, length: 3, fileBytes: 3 }, marked.slice(0, 3))).toEqual([])
    },
  )
})

describe('map, combine, sort, reduce', () => {
  test('words are separated by space, tab, line feed, carriage return or form feed', () => {
    expect(wordCountMap(' a\tb\fc\rd  e,f\u000bg ', 'words').map(([word]) => word)).toEqual([
      'a',
      'b',
      'c',
      'd',
      'e,f\u000bg',
    ])
  })

  test('a no-break space and other Unicode spaces do not separate words', () => {
    const line = encodeUtf8('a\u00a0b\u3000c')
    expect(wordCountMap(line, 'words').map(([word]) => decodeUtf8(word))).toEqual(['a\u00a0b\u3000c'])
  })

  test('a combiner leaves one pair per key, and without a combiner every pair is written', () => {
    const lines = ['b a', 'a']
    expect(parsePairs(executeMapTask(lines, shape).output[0]?.data ?? '')).toEqual([
      ['a', 2],
      ['b', 1],
    ])
    const plain = executeMapTask(lines, { ...shape, combiner: false })
    expect(parsePairs(plain.output[0]?.data ?? '')).toEqual([
      ['a', 1],
      ['a', 1],
      ['b', 1],
    ])
    expect(plain.report).toMatchObject({ outputRecords: 3, combineInputRecords: 0, combineOutputRecords: 0 })
  })

  test('the size of a pair is the UTF-8 length of its key plus four bytes for its value', () => {
    const { output, report } = executeMapTask([encodeUtf8('é é')], shape)
    expect([output[0]?.bytes, report.pairBytes]).toEqual([6, 12])
  })

  test('keys are sorted by their bytes and values in ascending order, regardless of the order of arrival', () => {
    const pieces = [{ data: 'b\t2\né\t1\n' }, { data: 'Z\t4\nb\t10\nb\t1\n' }].map(({ data }) => ({
      data: encodeUtf8(data),
    }))
    const groups = sortAndGroupByKey(pieces)
    expect(groups.map(([key, values]) => [decodeUtf8(key), values])).toEqual([
      ['Z', [4]],
      ['b', [1, 2, 10]],
      ['é', [1]],
    ])
    expect(sortAndGroupByKey([...pieces].reverse())).toEqual(groups)
    expect(parseKeysWithValues(serializeKeysWithValues(groups))).toEqual(groups)
    const { output, report } = executeReduceTask(
      pieces.map((piece) => ({ ...piece, records: 2, bytes: 10, fileBytes: 15 })),
    )
    expect(output.map(([, sum]) => sum)).toEqual([4, 13, 1])
    expect(report).toEqual({
      inputGroups: 3,
      inputRecords: 4,
      outputRecords: 3,
      shuffledBytes: 30,
      pairBytes: 20,
    })
  })

  test('encodeUtf8 and decodeUtf8 are inverses, and each byte is a character from 0 to 255', () => {
    const text = `\uFEFFnaïve 漢字 👍${'x'.repeat(20_000)}é`
    const bytes = encodeUtf8(text)
    expect(bytes.split('').every((byte) => byte.charCodeAt(0) < 256)).toBe(true)
    expect(bytes.length).toBe(new TextEncoder().encode(text).length)
    expect(decodeUtf8(bytes)).toBe(text)
  })
})
