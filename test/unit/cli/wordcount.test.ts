/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import * as fc from 'fast-check'
import { describe, expect, inject, test } from 'vitest'
import { countInputSplits } from '../../../src/engine/input/inputSplits.ts'
import {
  countWordsInChunks,
  createSameThreadWordCounter,
} from '../../../src/protocols/mapreduce/data/parallelWordCount.ts'
import type { WordCountTable } from '../../../src/protocols/mapreduce/data/wordCountTable.ts'
import { countWords } from '../../support/referenceWordCount.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const declaration = fileURLToPath(new URL('../../../public/texts/declaration.txt', import.meta.url))

function wordcount(args: readonly string[], input = '', program = [inject('cli')]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...program, 'wordcount', ...args], {
    cwd: root,
    input,
    encoding: 'utf8',
  })
  return { status, stdout, stderr }
}

/** Counts the words of a text without MapReduce. Sorts by descending count, then by bytes. */
function countDirectly(text: string): [string, number][] {
  const counts = new Map<string, number>()
  for (const word of text.split(/[ \t\n\r\f]+/)) if (word !== '') counts.set(word, (counts.get(word) ?? 0) + 1)
  const bytes = (word: string) => Buffer.from(word).toString('latin1')
  return [...counts].sort((a, b) => b[1] - a[1] || (bytes(a[0]) < bytes(b[0]) ? -1 : 1))
}

const shape = { map: 'words', combiner: true, partitioner: 'hash', reducers: 3 } as const

describe('wordcount FILE (docs/command-line.md)', { timeout: 0 }, () => {
  test('prints the top words, the counters and MB/s as one JSON object', () => {
    const { status, stdout, stderr } = wordcount([declaration, '--reducers', '4', '--top', '3'])
    expect([status, stderr, stdout.split('\n').length]).toEqual([0, '', 2])
    const text = readFileSync(declaration, 'utf8')
    const expected = countDirectly(text)
    const result = JSON.parse(stdout) as Record<string, unknown>
    expect(result.top).toEqual(expected.slice(0, 3))
    const words = expected.reduce((sum, [, count]) => sum + count, 0)
    expect(result).toMatchObject({
      reducers: 4,
      splits: 1,
      bytes: text.length,
      counters: { MAP_OUTPUT_RECORDS: words, REDUCE_INPUT_GROUPS: expected.length },
    })
    expect(result.MB_per_s).toBeGreaterThanOrEqual(0)
  })

  test.each([1, 7, 100, 4096])('splits of %i bytes give the same counts', (splitBytes) => {
    const text = `${'un été à Où\n'.repeat(20)}${'x '.repeat(3000)}\n漢字 👍 no line break at the end`
    const { top, counters } = countWords(Buffer.from(text), shape, splitBytes, 100)
    expect(top).toEqual(countDirectly(text))
    expect(counters.MAP_INPUT_RECORDS).toBe(text.split('\n').length)
  })

  test.each(['hash', 'text', 'firstLetter'] as const)(
    'the partitioner %s does not change the counts',
    (partitioner) => {
      const text = readFileSync(declaration, 'utf8')
      const { top } = countWords(Buffer.from(text), { ...shape, partitioner }, 1000, 10_000)
      expect(top).toEqual(countDirectly(text))
    },
  )

  test('reads standard input, which may be empty', () => {
    const { status, stdout } = wordcount(['-'])
    expect(status).toBe(0)
    expect(JSON.parse(stdout)).toMatchObject({ bytes: 0, splits: 1, top: [] })
  })

  test('bytes that are not valid UTF-8 are counted as ordinary words', () => {
    const { top, counters } = countWords(Buffer.from([0xff, 0x20, 0xff, 0x0a, 0xfe]), shape, 100, 10)
    expect(counters.REDUCE_INPUT_GROUPS).toBe(2)
    expect(top.map(([, count]) => count)).toEqual([2, 1])
  })

  test.each([
    ['--reducers', '0'],
    ['--top', 'ten'],
    ['--partitioner', 'md5'],
  ])('%s %s is rejected with exit status 2 and nothing on standard output', (option, value) => {
    const { status, stdout, stderr } = wordcount([declaration, option, value])
    expect([status, stdout, stderr.split('\n').length]).toEqual([2, '', 2])
    expect(stderr).toContain(option)
    expect(stderr).toContain(`"${value}"`)
    expect(stderr).toMatchSnapshot()
  })

  test('an unknown option and a missing file are rejected', () => {
    expect(wordcount([declaration, '--fast']).status).toBe(2)
    expect(wordcount(['no-such-file'])).toMatchObject({ status: 2, stdout: '' })
  })

  async function expectSameAsLab(words, map, numRuns) {
    const word = fc.oneof(
      fc.constantFrom(
        'a',
        'rose',
        'Rose',
        '“Rose,”',
        'a-rose_a',
        'été',
        '漢字',
        '👍',
        '\u00a0',
        '\ufeff',
        '\v',
        'x'.repeat(130),
      ),
      fc.string({ maxLength: 12, unit: 'binary' }),
      fc.nat(3000).map((length) => 'long'.repeat(length / 4)),
    )
    const between = fc.constantFrom(' ', '\n', '\r\n', '\t', '\f', '  ', '\n\n', '')
    const texts = fc.oneof(
      fc.array(fc.tuple(word, between), { maxLength: 60 }).map((all) => Buffer.from(all.flat().join(''))),
      fc.uint8Array({ maxLength: 300 }).map((bytes) => Buffer.from(bytes)),
    )
    const [sizes, reducers] = [fc.integer({ min: 3, max: 500 }), fc.integer({ min: 1, max: 5 })]
    await fc.assert(
      fc.property(texts, sizes, sizes, reducers, fc.nat(20), async (data, pieceBytes, splitBytes, reducers, top) => {
        const splits = countInputSplits(data.length, splitBytes)
        const read = (target: Uint8Array, offset: number) => target.set(data.subarray(offset, offset + target.length))
        const source = { size: data.length, isText: true, read }
        const here = createSameThreadWordCounter({ splitBytes, splits, words })
        const table = (await countWordsInChunks(source, [here], undefined, pieceBytes)) as WordCountTable
        expect({
          bytes: data.length,
          splits,
          top: table.top(top),
          counters: table.counters(splits, reducers),
        }).toEqual(countWords(data, { ...shape, map, reducers }, splitBytes, top))
      }),
      { numRuns },
    )
  }

  describe.each([
    ['asTheyStand', 'words'],
    ['plain', 'plainWords'],
  ])("counting a random text in pieces of any size matches the lab's result: %s", (words, map) => {
    test('30 texts', () => expectSameAsLab(words, map, 30))
    test('400 texts', { tags: ['slow'] }, () => expectSameAsLab(words, map, 400))
  })

  test('a text of many megabytes is counted by several workers, in any supported encoding', {
    tags: ['slow'],
  }, () => {
    const folder = mkdtempSync(join(tmpdir(), 'wordcount-'))
    try {
      const text = `${readFileSync(declaration, 'utf8')}\n`.repeat(1200)
      const late = Buffer.from(`${text}caf\xe9 caf\xe9`, 'latin1')
      const expected = countWords(Buffer.from(text), { ...shape, reducers: 1 }, 1e6, 5)
      const file = join(folder, 'text.txt')
      for (const data of [text, `\ufeff${text}`, Buffer.from(`\ufeff${text}`, 'utf16le')]) {
        writeFileSync(file, data)
        // Also run from the sources, which start their workers differently from the package.
        const program = data === text ? ['src/cli/main.ts'] : undefined
        const { status, stdout, stderr } = wordcount([file, '--top', '5', '--split-bytes', '1000000'], '', program)
        expect(status, stderr).toBe(0)
        expect(JSON.parse(stdout)).toMatchObject(expected)
      }
      for (const data of [late, late.subarray(-100_000)]) {
        writeFileSync(file, data)
        for (const refused of [wordcount([file], ''), wordcount(['-'], data)])
          expect(refused).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining('UTF-8') })
      }
    } finally {
      rmSync(folder, { recursive: true })
    }
  })
})
