import { expect, test } from 'vitest'
import { listStudyStops, numberStudyScreen } from '../../../src/app/lecture/study/studyStops.ts'
import type { LectureDocument } from '../../../src/engine/lecture/lecture.ts'

test('the counter of a chapter advances on every screen, and counts an optional stop separately', () => {
  const sections = [{ stops: [{ beats: [{}, {}] }, { beats: [{}, {}], optional: true }] }, { stops: [{ beats: [{}] }] }]
  const lecture = { sections } as unknown as LectureDocument
  const stops = listStudyStops(lecture)
  const counters = lecture.sections
    .flatMap((section) => section.stops)
    .map((stop) => stop.beats.map((_, i) => Object.values(numberStudyScreen(stops, stop, i)).join(' of ')))
  expect(counters).toEqual([['1 of 3', '2 of 3'], ['1 of 2', '2 of 2'], ['3 of 3']])
})
