import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { inputSplitRanges } from '../../../../src/engine/input/inputSplits.ts'
import { formatSpreadsheetCsv } from '../../../../src/engine/text/csv.ts'
import {
  createChunkSearcher,
  searchTextForWord,
} from '../../../../src/labs/mapreduce/pages/word-counts/counting/wordSearch.ts'
import {
  addRanksToWordCounts,
  barChartAxisMaximum,
  filterOutputPairs,
  filterRankedWords,
  mergeWordSpellingVariants,
  sortOutputPairs,
  sortRankedWords,
} from '../../../../src/labs/mapreduce/pages/word-counts/counting/wordTables.ts'
import {
  parseWordCountInput,
  urlSegmentForJobOutput,
  urlSegmentForWordCountJob,
} from '../../../../src/labs/mapreduce/pages/word-counts/inputUrl.ts'
import { splitIntoNormalizedWords } from '../../../../src/protocols/mapreduce/data/normalizeWords.ts'
import {
  countWordsInChunks,
  createSameThreadWordCounter,
} from '../../../../src/protocols/mapreduce/data/parallelWordCount.ts'
import { publicScenario } from '../../../support/scenarios.ts'

const sourceOf = (data: Uint8Array) => ({
  size: data.length,
  isText: true,
  read: (target: Uint8Array, offset: number) => target.set(data.subarray(offset, offset + target.length)),
})

/** Wraps a worker function with delays, so that results arrive out of order. */
function withDelays<T, R>(work: (task: T) => R, pauses: readonly number[], firstTurn: number) {
  let turn = firstTurn
  return async (task: T) => {
    for (let i = pauses[turn++ % pauses.length] ?? 0; i > 0; i--) await Promise.resolve()
    return work(task)
  }
}

const words = fc.constantFrom('a', 'rose', 'Rose,', '“Rose”', 'été', '漢字', '👍', 'x'.repeat(40), 'a-rose')
const between = fc.constantFrom(' ', '\n', '\r\n', '\t', '  ', '\n\n')
const texts = fc.array(fc.tuple(words, between), { maxLength: 50 }).map((all) => all.flat().join(''))

describe('counting a text in pieces on several workers', () => {
  test.each(['asTheyStand', 'plain'] as const)(
    'equals a direct count for any text, number of workers and piece size: %s',
    { tags: ['slow'] },
    async (mode) => {
      await fc.assert(
        fc.property(
          texts,
          fc.integer({ min: 1, max: 5 }),
          fc.integer({ min: 3, max: 90 }),
          fc.integer({ min: 5, max: 200 }),
          fc.array(fc.nat(9), { maxLength: 5 }),
          fc.boolean(),
          async (text, count, pieceBytes, splitBytes, pauses, countsAll) => {
            const data = new TextEncoder().encode(text)
            const forms = text.split(/\s+/).filter(Boolean)
            const expected = mode === 'plain' ? forms.flatMap(splitIntoNormalizedWords) : forms
            const how = { splitBytes: data.length + 1, splits: 1 }
            const threads = Array.from({ length: count }, (_, i) =>
              withDelays(createSameThreadWordCounter(how), pauses, i),
            )
            const table = await countWordsInChunks(sourceOf(data), threads, undefined, pieceBytes)
            const rawCounts = table?.top(Number.POSITIVE_INFINITY) ?? []
            const counted = mode === 'plain' ? mergeWordSpellingVariants(rawCounts) : addRanksToWordCounts(rawCounts)
            expect(counted.flatMap(({ word, count }): string[] => Array(count).fill(word)).sort()).toEqual(
              expected.sort(),
            )

            const ranges = inputSplitRanges(data.length, splitBytes)
            const borders = ranges.map(({ offset }, i) => (i === 0 ? 0 : offset + 1))
            const wanted = { word: counted[0]?.word ?? 'none', mode, borders, size: data.length, countsAll }
            const readers = Array.from({ length: count }, (_, i) => {
              const find = createChunkSearcher(wanted)
              return withDelays(
                (task: Parameters<Parameters<typeof searchTextForWord>[1][0]>[0]) => ({
                  ...task,
                  ...find(task.piece),
                }),
                pauses,
                i,
              )
            })
            const found = await searchTextForWord(sourceOf(data), readers, ranges.length, () => true, pieceBytes)
            if (countsAll) expect(found?.words).toBe(expected.length)
            expect(found?.count).toBe(counted[0]?.count ?? 0)
            const lines = text.split('\n')
            for (const { line, text: around, at, length } of found?.splits.flatMap(({ hits }) => hits) ?? []) {
              expect(around.slice(at, at + length).toLowerCase()).toBe(wanted.word.toLowerCase())
              expect(lines[line - 1]).toContain(around.slice(at, at + length))
            }
          },
        ),
        { numRuns: 150 },
      )
    },
  )
})

test('later pieces wait for a slow piece instead of filling the memory', async () => {
  const data = new TextEncoder().encode('word '.repeat(1000))
  let begun = 0
  let end = () => {}
  const held = new Promise<void>((resolve) => {
    end = resolve
  })
  const work = createSameThreadWordCounter({ splitBytes: data.length, splits: 1 })
  const thread = async (task: Parameters<typeof work>[0]) => {
    begun++
    if (task.index === 0) await held
    return work(task)
  }
  const counting = countWordsInChunks(sourceOf(data), [thread, thread], undefined, 20)
  // Counting uses only microtasks, so it has gone as far as it can by the next macrotask.
  await new Promise((resolve) => setImmediate(resolve))
  expect(begun).toBeGreaterThan(1)
  expect(begun).toBeLessThanOrEqual(4)
  end()
  expect((await counting)?.top(1)).toEqual([['word', 1000]])
})

describe('words without case and punctuation', () => {
  const js = `function f(a,b){return a.b+"can't"*3.14;}`
  const chinese = '人人生而平等，造物者赋予他们若干不可剥夺的权利。3，000人'

  test.each([js, chinese, 'alpha,beta,12,13,gamma;'])('are the same in a long text without spaces: %s', (text) => {
    const long = text.repeat(100)
    const whole = [...new Intl.Segmenter('en', { granularity: 'word' }).segment(long)]
      .filter(({ isWordLike }) => isWordLike)
      .map(({ segment }) => segment.toLowerCase())
    expect(splitIntoNormalizedWords(long)).toEqual(whole)
  })

  test('are found in 400,000 characters without a space', { tags: ['slow'], timeout: 60_000 }, () => {
    expect(splitIntoNormalizedWords('ab+c'.repeat(100_000))).toHaveLength(100_001)
  })
})

describe('the words of a text', () => {
  const rawCounts = [
    ['the', 5],
    ['rose', 3],
    ['Rose,', 2],
    ['=1+1', 1],
    ['rose-rose', 1],
  ] as const

  test('forms that differ in case or punctuation count as one word, with a count for each form', () => {
    expect(mergeWordSpellingVariants(rawCounts).slice(0, 2)).toEqual([
      {
        word: 'rose',
        count: 7,
        exactCount: 3,
        rank: 1,
        forms: [
          [1, 3],
          [2, 2],
          [4, 2],
        ],
      },
      { word: 'the', count: 5, exactCount: 5, rank: 2, forms: [[0, 5]] },
    ])
  })

  test('can be searched and sorted alphabetically', () => {
    const counted = addRanksToWordCounts([
      ['rose', 5],
      ['Prose', 3],
      ['arose', 2],
      ['the', 1],
    ])
    expect(filterRankedWords(sortRankedWords(counted, 'alphabet'), ' ROSE').map(({ word }) => word)).toEqual([
      'arose',
      'Prose',
      'rose',
    ])
    expect(filterRankedWords(sortRankedWords(counted, 'count'), '')).toBe(counted)
  })

  test('the pairs of other jobs can also be searched and sorted', () => {
    const pairs = [
      [0, 'rose', 'd1, d2'],
      [0, 'is', 3],
      [1, 'be', 12],
    ] as const
    const keys = (found: readonly (readonly [number, string, unknown])[]) => found.map(([, key]) => key)
    expect(keys(sortOutputPairs(pairs, 'key'))).toEqual(['be', 'is', 'rose'])
    expect(keys(sortOutputPairs(pairs, 'value'))).toEqual(['be', 'is', 'rose'])
    expect(keys(filterOutputPairs(pairs, 'D2'))).toEqual(['rose'])
  })

  test('are escaped in CSV, so that a spreadsheet does not run them as formulas', () => {
    const rows = [
      ['=1+1', -2],
      ['a,"b"', 1],
      ['-', 1],
    ] as const
    const lines = formatSpreadsheetCsv([['word', 'count'], ...rows]).split('\r\n')
    expect(lines).toEqual(['\ufeffword,count', "'=1+1,-2", '"a,""b""",1', "'-,1", ''])
  })

  test('have bars on a rounded scale that fits the largest count', () => {
    for (const count of [1, 7, 76, 100, 12_151]) {
      expect(barChartAxisMaximum(count)).toBeGreaterThanOrEqual(count)
      expect(barChartAxisMaximum(count)).toBeLessThan(1.4 * count)
    }
  })
})

describe('the URL of a counted text', () => {
  test('contains the input of a job, and reopens it', () => {
    const scenario = publicScenario('mapreduce-word-count')
    const opened = parseWordCountInput(urlSegmentForWordCountJob(scenario))
    expect(opened).toMatchObject({
      kind: 'job',
      name: scenario.title,
      job: { reducers: 3, partitioner: 'firstLetter' },
    })
  })

  test('contains the output of another kind of job', () => {
    const pairs = [
      [0, 'is', 'd1, d2'],
      [1, 'rose', 3],
    ] as const
    expect(parseWordCountInput(urlSegmentForJobOutput('Inverted index', pairs))).toEqual({
      kind: 'written',
      name: 'Inverted index',
      pairs,
    })
  })

  test.each(['kept-9', '~x', '~', 'nothing'])('%s gives an error message', (urlState) => {
    expect(parseWordCountInput(urlState)).toMatch(/\.$/)
  })
})
