import { range } from 'd3-array'
import { describe, expect, test, vi } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { describeFollowedWordEvent } from '../../../../src/labs/mapreduce/follow-word/describeWordEvent.ts'
import { summarizeWordByPhase } from '../../../../src/labs/mapreduce/follow-word/phaseSummaries.ts'
import { findEventsOfWord } from '../../../../src/labs/mapreduce/follow-word/wordEvents.ts'
import { findJobFigureBox } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { layOutReducerRows } from '../../../../src/labs/mapreduce/layout/keyRows.ts'
import { wrapTextTokensIntoLines } from '../../../../src/labs/mapreduce/layout/text/flowTokens.ts'
import type { MapReduceConfig } from '../../../../src/protocols/mapreduce/config.ts'
import { mapReduceSettingsOf } from '../../../../src/protocols/mapreduce/settings.ts'
import { numbersIn } from '../../../support/numbersIn.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { arrivalStep, jobLayoutAt, milestoneStep, type RecordedJob, recordJob, runOf } from './support.ts'

const wordCount = runOf('mapreduce-word-count')
const shapeIn = ({ config }: RecordedJob) => mapReduceSettingsOf(config).shape
const trailIn = (recorded: RecordedJob, word: string) =>
  findEventsOfWord(recorded.recording, recorded.recording.length, word, shapeIn(recorded))
const journeyIn = (recorded: RecordedJob, word: string) =>
  summarizeWordByPhase(word, trailIn(recorded, word), shapeIn(recorded))
const countsOf = (journey) => Object.fromEntries(journey.map(({ kind, count }) => [kind, count]))
const textsOf = (journey) => journey.map(({ count, label, detail }) => `${count} ${label}: ${detail}`)

const withConfig = (change: Partial<MapReduceConfig>) => {
  const scenario = publicScenario('mapreduce-word-count')
  return recordJob({ ...scenario, config: { ...(scenario.config as object), ...change } })
}

describe('the steps that process a word', () => {
  test('are map, combine, shuffle, reduce and output, each on its worker', () => {
    const trail = trailIn(wordCount, 'rose')
    expect(trail.map(({ kind, address, map, values }) => [kind, address, map, values])).toEqual([
      ['map', 'w4', 3, [1]],
      ['combine', 'w4', 3, [1]],
      ['map', 'w1', 0, [1, 1, 1]],
      ['combine', 'w1', 0, [3]],
      ['shuffle', 'w3', 0, [3]],
      ['shuffle', 'w3', 3, [1]],
      ['reduce', 'w3', undefined, [4]],
      ['output', 'w3', undefined, [4]],
    ])
    expect(
      trail.map((touch) => sentenceToText(describeFollowedWordEvent(touch, 'rose', trail, true))).slice(2),
    ).toMatchInlineSnapshot(`
      [
        "Map task 0 on worker w1 emits ("rose", 1) three times.",
        "Map task 0 on worker w1 combines its pairs for this key into ("rose", 3), for reducer 2.",
        "Reducer 2 on worker w3 fetches ("rose", 3) from map task 0 on worker w1.",
        "Reducer 2 on worker w3 fetches ("rose", 1) from map task 3 on worker w4.",
        "Reducer 2 on worker w3 computes ("rose", 4) from its input: 3 from map task 0 and 1 from map task 3.",
        "Reducer 2 on worker w3 writes ("rose", 4) to its output file. The input was 3 from map task 0 and 1 from map task 3.",
      ]
    `)
  })

  test('are extended as the run grows, and an absent word has none', () => {
    const { recording } = withConfig({})
    const shape = shapeIn(wordCount)
    const half = findEventsOfWord(recording, 125, 'rose', shape).length
    expect(findEventsOfWord(recording, recording.length, 'rose', shape).length).toBeGreaterThan(half)
    expect(trailIn(wordCount, 'ros')).toEqual([])
  })

  test.each([
    ['mapreduce-pairs', 'c', [3, 6]],
    ['mapreduce-inverted-index', 'rose', ['d1', 'd1']],
  ])('%s: the pairs that map emits for %s have their own values', (name, word, values) => {
    const trail = trailIn(runOf(name), word)
    const emitted = trail.filter(({ kind }) => kind === 'map')
    expect(emitted.map((touch) => touch.values)).toContainEqual(values)
    expect(
      emitted.map((touch) => sentenceToText(describeFollowedWordEvent(touch, word, trail, true))),
    ).toMatchSnapshot()
  })

  test('in a large text, only candidates for the word are tokenized again, and a map step’s notes tokenize only the start of its split', {
    tags: ['slow'],
  }, () => {
    const lines = ['Is it a “Rose”?', ...Array(3000).fill('It’s “so”.')]
    const recorded = withConfig({
      input: { text: lines.join('\n') },
      words: 'plain',
      split_bytes: undefined,
      block_bytes: 50_000,
    })
    const part = vi.spyOn(Intl.Segmenter.prototype, 'segment')
    const trail = trailIn(recorded, 'rose')
    expect(trail[0]?.values).toEqual([1])
    expect(part.mock.calls.length).toBeLessThan(10)
    part.mockClear()
    const mapped = recorded.recording.steps.find(({ index }) => index === trail[0]?.step)
    expect(mapped?.notes.flatMap(({ value = '' }) => numbersIn(value))).toContain(3001)
    expect(part.mock.calls.length).toBeLessThan(2 * 2100)
    part.mockRestore()
  })

  test('a map task that was rerun counts once', () => {
    const journey = journeyIn(runOf('mapreduce-worker-fails'), 'let')
    expect(countsOf(journey).map).toBe(2)
    expect(textsOf(journey)[1]).toMatchInlineSnapshot(`"2 pairs emitted: two in task 2"`)
  })
})

describe('the counts along a word’s path', () => {
  test('R3: "rose" occurs 4 times in the text, leaves the map tasks as 3 and 1, and is one line of the output', () => {
    const journey = journeyIn(wordCount, 'rose')
    expect(countsOf(journey)).toEqual({ text: 4, map: 4, combine: 2, shuffle: 2, output: 1 })
    expect(journey.map(({ detail }) => numbersIn(detail))).toEqual([
      [0, 3],
      [0, 3],
      [3, 1],
      [16, 32],
      [2, 4],
    ])
    expect(textsOf(journey)).toMatchInlineSnapshot(`
      [
        "4 times in the text: splits 0 and 3",
        "4 pairs emitted: three in task 0, one in task 3",
        "2 combined pairs: 3 and 1",
        "2 pairs shuffled: 16 B, down from 32 B",
        "1 line in the output: file 2: ("rose", 4)",
      ]
    `)
  })

  test('R2: without a combiner, every pair is shuffled', () => {
    const journey = journeyIn(withConfig({ combiner: false }), 'rose')
    expect(countsOf(journey)).toMatchObject({ combine: 4, shuffle: 4 })
    expect(numbersIn(journey[3].detail)).toEqual([32])
    expect(textsOf(journey).slice(2, 4)).toMatchInlineSnapshot(`
      [
        "4 pairs on local disks: three in task 0, one in task 3",
        "4 pairs shuffled: 32 B",
      ]
    `)
    expect(journeyIn(runOf('mapreduce-pairs'), 'c').at(-1)).toMatchObject({
      count: 1,
      detail: expect.stringContaining('("c", 19)'),
    })
  })

  test('Chinese words and words without case and punctuation are traced', () => {
    const input = { text: '漢字 是 漢字\n漢字' }
    expect(journeyIn(withConfig({ input }), '漢字').at(-1).detail).toContain('("漢字", 3)')
    const plainly = withConfig({ input: { text: 'A rose.\nRose!' }, words: 'plain' })
    expect(countsOf(journeyIn(plainly, 'rose')).text).toBe(2)
  })
})

describe('the marked word in the figure', () => {
  test('marks the lanes from both of its map tasks to its reducer', () => {
    const { shuffle } = jobLayoutAt(wordCount, wordCount.recording.length, undefined, { markedKey: 'rose' })
    expect(shuffle.filter(({ hasMarkedKey }) => hasMarkedKey)).toMatchObject([
      { map: 0, reducer: 2 },
      { map: 3, reducer: 2 },
    ])
  })

  test('has lanes that meet in its row during the shuffle', { tags: ['slow'] }, () => {
    const layoutAt = (step) => jobLayoutAt(wordCount, step, undefined, { markedKey: 'be' })
    const step = range(wordCount.recording.length).findLast((step) => layoutAt(step).layout.focus === 'shuffle')
    const { shuffle, layout, viewModel } = layoutAt(step)
    const { rows } = layOutReducerRows(viewModel.reduces[0].rows, findJobFigureBox(layout, 'reduce', 0), layout, 'be')
    const rowAt = (y) => rows.find((row) => row.y <= y && y <= row.y + row.height)?.row.word
    expect(shuffle.filter(({ hasMarkedKey }) => hasMarkedKey).map(({ curve }) => rowAt(curve.to.y))).toEqual([
      'be',
      'be',
    ])
  })

  test('comes first in a partition that is too long to show whole', () => {
    const many = withConfig({ input: { text: 'a b c d e f g h i j k l m n o p\n' }, reducers: 1 })
    const { partitionRows } = jobLayoutAt(many, milestoneStep(many, 'mapsDone()'), undefined, { markedKey: 'p' })
    expect(partitionRows[0][0].tokens[0].text).toBe('p, 1')
  })

  test('is named by a message with many pairs', () => {
    const many = withConfig({ input: { text: 'a b c d e\n'.repeat(3) }, reducers: 1, block_bytes: 10 })
    const { messages } = jobLayoutAt(many, arrivalStep(many, 'piece') - 1, undefined, { markedKey: 'e' })
    expect(messages.flatMap(({ words }) => words ?? [])).toContain('e')
  })
})

test('words that do not fit are replaced by an ellipsis that keeps their keys', () => {
  const token = (text: string) => ({ text, keys: [text] })
  const lines = wrapTextTokensIntoLines([['one', 'two'].map(token), ['three', 'four'].map(token)], 9, 1)
  expect(lines[0]?.map(({ text }) => text)).toEqual(['one', 'two', '…'])
  expect(lines[0]?.at(-1)?.keys).toEqual(['three', 'four'])
  expect(wrapTextTokensIntoLines([[token('漢字漢字')]], 4, 3)[0]?.[0]?.text).toBe('漢字')
  expect(wrapTextTokensIntoLines([[token('abcdefgh')]], 4, 1)[0]?.map(({ text, at }) => [text, at])).toEqual([
    ['abc', 0],
    ['…', 3],
  ])
})
