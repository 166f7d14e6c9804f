import { describe, expect, test } from 'vitest'
import {
  buildSpeakerOutline,
  describeNextScreen,
  type PresentationState,
} from '../../../src/app/lecture/speaker/presentationState.ts'
import {
  computeProgressInScreens,
  computeTimeAheadOfSchedule,
  estimateLectureMinutes,
  formatElapsedTime,
  formatTimeAheadOfSchedule,
} from '../../../src/app/lecture/speaker/schedule.ts'

const keyStep = (step: number, claim: string) => ({ step, definition: { at: claim, claim, check: [] } })
const stop = (title: string, count: number, optional = false) => ({
  title,
  optional,
  beats: Array.from({ length: count }, (_, i) => ({ at: 'start', claim: `${title} ${i}`, check: [] })),
})
const lecture = {
  title: 'Lecture',
  sections: [
    { title: 'A', stops: [stop('one', 3), stop('extra', 2, true), stop('two', 2)] },
    { title: 'B', stops: [stop('three', 1)] },
  ],
}

const shown = (cursor: number, position?: PresentationState['position']): PresentationState => ({
  title: 'join(50)',
  link: undefined,
  ahead: undefined,
  isQrFullScreen: false,
  pace: 'keySteps',
  cursor,
  keySteps: [
    keyStep(0, '[50] wants to join.'),
    keyStep(7, '50 has its successor: *58*.'),
    keyStep(9, 'The ring is whole.'),
  ],
  claim: undefined,
  position,
})
const followedBy = (next) => ({ id: 'lecture', screen: { section: 0, stop: 0, keyStep: 1 }, next })

describe('the preview in the speaker window', () => {
  test.each([
    ['a run', shown(0), '50 has its successor: *58*.'],
    ['a run between key steps', shown(8), 'The ring is whole.'],
    ['the end of a run', shown(9), undefined],
    ['a lecture', shown(9, followedBy({ section: 0, stop: 2, keyStep: 0 })), 'two 0'],
    ['the end of a section', shown(9, followedBy({ section: 1 })), expect.stringMatching(/B$/)],
    ['the end of a lecture', shown(0, followedBy(undefined)), undefined],
    ['a changed run in a lecture', { ...shown(8, followedBy({ section: 1 })), ahead: 'link' }, 'The ring is whole.'],
  ])('describes the next screen in %s', (_, state, next) => {
    expect(describeNextScreen(state, lecture)).toEqual(next)
  })

  test('the outline lists short names of the key steps, followed by the next default stop', () => {
    expect(
      buildSpeakerOutline(shown(8, followedBy(undefined)), lecture).map(({ name, tense }) => [name, tense]),
    ).toEqual([
      ['50 wants to join', 'past'],
      ['50 has its successor', 'now'],
      ['The ring is whole', 'future'],
      ['two', 'future'],
    ])
  })
})

describe('the schedule', () => {
  test('the progress counts the default screens before the current one', () => {
    expect(computeProgressInScreens(lecture, { section: 0 })).toEqual({ done: 0, all: 8 })
    expect(computeProgressInScreens(lecture, { section: 0, stop: 1, keyStep: 1 })).toEqual({ done: 4, all: 8 })
    expect(computeProgressInScreens(lecture, { section: 1, stop: 0, keyStep: 0 })).toEqual({ done: 7, all: 8 })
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
    '$done of 100 screens after $after of 90 minutes, starting at $first, is $ahead minutes ahead',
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

test('the estimated duration counts title screens and skips optional stops, like the schedule', () => {
  expect(estimateLectureMinutes(lecture.sections)).toBe(8)
  expect(estimateLectureMinutes(lecture.sections.slice(1))).toBe(2)
})
