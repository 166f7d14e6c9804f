import { describe, expect, test } from 'vitest'
import { encodeUtf8 } from '../../../../src/engine/input/utf8.ts'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { chooseSplitTitles } from '../../../../src/labs/mapreduce/components/boxes/InputSplitBox.tsx'
import { layOutJobMessages } from '../../../../src/labs/mapreduce/layout/capsules.ts'
import { countLinesOfJobContent } from '../../../../src/labs/mapreduce/layout/contentLines.ts'
import { findJobFigureBox, layOutJobFigure } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { layOutOutputRows } from '../../../../src/labs/mapreduce/layout/keyRows.ts'
import {
  createTokenForPair,
  monospaceCharWidth,
  tokenWidthInCharacters,
  wrapTextTokensIntoLines,
} from '../../../../src/labs/mapreduce/layout/text/flowTokens.ts'
import { layOutSplitText } from '../../../../src/labs/mapreduce/layout/text/splitText.ts'
import { textsOfSplit } from '../../../../src/labs/mapreduce/model/inputSplits.ts'
import { jobLayoutAt, jobViewModelAt, runOf } from './support.ts'

const SIZE = { width: 1366, height: 552 }
const textsOf = (tokens) => tokens.map(({ text }) => text)
const layOutSplits = (splits, layout) =>
  splits.map((split) => layOutSplitText(split, 'words', findJobFigureBox(layout, 'split', split.index), layout))

function keyStepOf(name: string, index: number, options = {}) {
  const run = runOf(`mapreduce-${name}`)
  const step = findStepNumbersOfKeySteps(run.recording, run.scenario.beats, true)[index]
  return { frame: run.recording.frame(step), ...jobLayoutAt(run, step, SIZE, options) }
}

describe('a split boundary', () => {
  test.each([
    ['inside a word', 'ab cd\nef\n', 4, { at: 4, splits: 1 }, 'd'],
    ['in a line that spans three splits', 'abcdefgh\n', 3, { at: 3, splits: 2 }, 'def'],
    ['inside a character', 'aéb\ncd\n', 2, { at: 2, splits: 1 }, 'b'],
    ['before a line ending', 'abc\nde\n', 3, undefined, ''],
    ['after a line ending', 'abc\nde\n', 4, undefined, ''],
  ])('%s', (_, text, length, borrowed, skipped) => {
    const [first, second] = [0, length].map((offset) => textsOfSplit(encodeUtf8(text), { offset, length }, false))
    expect([first.borrowed, second.skipped]).toEqual([borrowed, skipped])
  })

  test('is drawn at its byte, with labels for the borrowed and the skipped text', () => {
    const { viewModel, layout } = keyStepOf('block-boundary', 1, { hasNodes: false })
    const boxes = layOutSplits(viewModel.splits, layout)
    const word = boxes[0].words.at(-1)
    expect(boxes[0].borrowed[0].x).toBeCloseTo(word.x + 'bound'.length * monospaceCharWidth(word.fontSize))
    expect(boxes.map(({ skipped, labels }) => textsOf([...skipped, ...labels]))).toEqual([
      ['from split 1'],
      ['ary', 'skipped', 'from split 2'],
      ['once', 'skipped'],
    ])
  })

  test('keeps its labels on a phone until the first pairs are written', () => {
    const { viewModel, layout } = keyStepOf('block-boundary', 2)
    const phone = layOutJobFigure(
      { width: 390, height: 420 },
      1,
      { maps: 3, reducers: 2, hasNodes: false },
      layout.focus,
    )
    const labels = layOutSplits(viewModel.splits, phone).flatMap((box) => textsOf(box.labels))
    expect(labels).toEqual(['from split 1', 'skipped', 'from split 2', 'skipped'])
  })

  test('stays visible in a box that is too small for the whole text', () => {
    const { viewModel } = keyStepOf('block-boundary', 1)
    const layout = layOutJobFigure(SIZE, 1, { maps: 3, reducers: 2, hasNodes: false }, 'map')
    const { words, borrowed } = layOutSplitText(
      viewModel.splits[0],
      'words',
      { x: 0, y: 0, width: 130, height: 110 },
      layout,
    )
    expect(textsOf(words)).toEqual(['one', 'word', 'stands', '…', 'boundary'])
    expect(borrowed).toMatchObject([
      { y: words[4].y, width: expect.closeTo(3 * monospaceCharWidth(words[4].fontSize)) },
    ])
  })
})

test.each([1, 2, 3])('a long pair keeps its pill and its value in a box of %i lines', (maxLines) => {
  const pairs = ['I have seen roses, red and white', 'But no such roses see I'].map((key) =>
    createTokenForPair([key, 1], 'plain'),
  )
  const lines = wrapTextTokensIntoLines([pairs], 20, maxLines)
  expect(lines).toHaveLength(Math.min(2, maxLines))
  for (const [first] of lines) expect(first).toMatchObject({ pill: 'plain', text: expect.stringMatching(/…, 1$/) })
  for (const token of lines.flat()) expect(token.at + tokenWidthInCharacters(token)).toBeLessThanOrEqual(20)
})

test('a box grows into free height before it cuts its text', () => {
  const run = runOf('mapreduce-hello-world')
  const final = jobViewModelAt(run, run.recording.length)
  const job = { maps: 2, reducers: 1, hasNodes: false, lines: countLinesOfJobContent(final) }
  const [, { words }] = layOutSplits(final.splits, layOutJobFigure(SIZE, 1, job, 'map'))
  expect(textsOf(words)).toEqual(['Hello', 'Hadoop', 'Goodbye', 'Hadoop'])
})

test('the results grow into free space, and a wrong result is followed by the correct value', () => {
  const run = runOf('mapreduce-average')
  const final = jobViewModelAt(run, run.recording.length)
  const job = {
    maps: 3,
    reducers: 2,
    content: 'custom',
    hasNodes: false,
    lines: countLinesOfJobContent(final),
  } as const
  const layout = layOutJobFigure({ width: 966, height: 552 }, 1, job, 'output')
  const [{ tokens }] = layOutOutputRows(final.outputs[0], findJobFigureBox(layout, 'output', 0), layout).rows
  expect(layout.pairFontSize).toBeGreaterThanOrEqual(16)
  expect(textsOf(tokens)).toEqual(['berlin', '5.667', 'correct: 5'])
  expect(textsOf(tokens.filter(({ isWrong }) => isWrong))).toEqual(['5.667'])
})

test('all splits have the same form of title', () => {
  expect(chooseSplitTitles(keyStepOf('average', 1))[2]).toBe('Split 2: friday')
  expect(chooseSplitTitles(keyStepOf('average', 3))).toEqual(['monday', 'tuesday', 'friday'])
})

test('task assignments that are sent together share one label', () => {
  const { messages } = keyStepOf('overview', 1)
  expect(messages.filter(({ small }) => !small).map(({ label }) => label)).toEqual(['run 5 map tasks'])
})

test('the path of the key in a headline also shows the other pair of its message', () => {
  const { frame, ...shapes } = keyStepOf('word-count', 4, { hasNodes: false })
  const messages = layOutJobMessages(frame, shapes, { word: 'be', isNarrated: false }, true)
  expect(messages.filter(({ words }) => words.includes('be')).map(({ label }) => label)).toEqual(['it, 2', 'be, 2'])
})
