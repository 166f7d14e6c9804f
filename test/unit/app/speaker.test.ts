import { describe, expect, test } from 'vitest'
import {
  buildSpeakerOutline,
  findNextKeyStepOrLectureItem,
  type PresentationState,
} from '../../../src/app/lecture/speaker/presentationState.ts'
import {
  computeKeyStepProgress,
  computeTimeAheadOfSchedule,
  formatElapsedTime,
  formatTimeAheadOfSchedule,
} from '../../../src/app/lecture/speaker/schedule.ts'

const keyStep = (step: number, claim: string) => ({ step, beat: { at: claim, claim, check: [] } })
const stops = ['one', 'two', 'three'].map((name) => ({ path: `/chord/${name}`, question: `${name}?` }))

const shown = (cursor: number, lecture?: PresentationState['lecture']): PresentationState => ({
  title: 'join(50)',
  link: undefined,
  ahead: undefined,
  isQrFullScreen: false,
  pace: 'beats',
  cursor,
  beats: [
    keyStep(0, '[50] wants to join.'),
    keyStep(7, '50 has its successor: *58*.'),
    keyStep(9, 'The ring is whole.'),
  ],
  claim: undefined,
  lecture,
})
const inLecture = (at: number) => ({ lecture: 'lecture-1', stops, at, beat: 0 })

describe('the preview in the speaker window', () => {
  test.each([
    [0, inLecture(0), { kind: 'beat', words: '50 has its successor: *58*.' }],
    [8, inLecture(0), { kind: 'beat', words: 'The ring is whole.' }],
    [9, inLecture(0), { kind: 'stop', words: 'two?' }],
    [9, inLecture(2), undefined],
    [9, undefined, undefined],
  ])('shows the next item at step %i', (cursor, lecture, next) => {
    expect(findNextKeyStepOrLectureItem(shown(cursor, lecture))).toEqual(next)
  })

  test('the outline lists short names of the key steps, followed by the next stop', () => {
    expect(buildSpeakerOutline(shown(8, inLecture(0))).map(({ name, tense }) => [name, tense])).toEqual([
      ['50 wants to join', 'past'],
      ['50 has its successor', 'now'],
      ['The ring is whole', 'future'],
      ['two?', 'future'],
    ])
  })
})

describe('the schedule', () => {
  const keyStepCountAt = (path: string) => ({ '/chord/one': 5, '/chord/two': 3 })[path] ?? 0

  test('a stop without key steps counts as one step, and the current key step is not yet done', () => {
    expect(computeKeyStepProgress(shown(0, inLecture(1)), keyStepCountAt)).toEqual({ done: 5, all: 9 })
    expect(computeKeyStepProgress(shown(9, inLecture(1)), keyStepCountAt)).toEqual({ done: 7, all: 9 })
    expect(computeKeyStepProgress(shown(9), keyStepCountAt)).toBeUndefined()
  })

  const minutes = (count: number) => count * 60_000
  test.each([
    { after: 45, done: 50, first: 0, ahead: 0 },
    { after: 40, done: 50, first: 0, ahead: 5 },
    { after: 46, done: 50, first: 0, ahead: -1 },
    // A lecture that starts halfway has the full time for its second half.
    { after: 45, done: 75, first: 50, ahead: 0 },
    { after: 0, done: 100, first: 100, ahead: 0 },
  ])(
    '$done of 100 key steps after $after of 90 minutes, starting at $first, is $ahead minutes ahead',
    ({ after, done, first, ahead }) => {
      expect(computeTimeAheadOfSchedule(minutes(after), minutes(90), { done, all: 100 }, first)).toBe(minutes(ahead))
    },
  )

  test('the text gives whole minutes, and distinguishes ahead from behind', () => {
    const texts = [0, 5, -1, 1].map(minutes).map(formatTimeAheadOfSchedule)
    expect(texts.map((text) => text.match(/\d+/)?.[0])).toEqual([undefined, '5', '1', '1'])
    expect(new Set(texts).size).toBe(4)
    expect(texts).toMatchInlineSnapshot(`
      [
        "On schedule",
        "5 minutes ahead of schedule",
        "1 minute behind schedule",
        "1 minute ahead of schedule",
      ]
    `)
  })
})

test('the stopwatch keeps counting in minutes after one hour', () => {
  expect([0, 59_999, 4_854_000].map(formatElapsedTime)).toEqual(['0:00', '0:59', '80:54'])
})
