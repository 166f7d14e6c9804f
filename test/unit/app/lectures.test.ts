import { describe, expect, test } from 'vitest'
import {
  findAdjacentScreen,
  findScreenOutsideCurrentStop,
  withLectureStopIncluded,
} from '../../../src/app/lecture/lectureScreens.ts'
import { PREPARED_LECTURES } from '../../../src/app/lecture/lectureTitles.ts'
import { loadLabsWithContents } from '../../../src/app/shell/labLoaders.ts'
import { listLectureScreens } from '../../../src/engine/lecture/lecture.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../src/page-models/resultCalculators.ts'
import { LECTURE_IDS, publicLecture } from '../../support/lectures.ts'

/** The figure codes of the two lectures, as listed in docs/lectures.md. */
const FIGURES = {
  'lecture-1': 'Q1 Q2 Q3 Q4 D1 D2 D3 D4 D5 C1 C2 C3 C4 C5 C6 C7 M1 M2 M3 M4 M5 M6 M7 M8 M9 M10 S1 S2'.split(' '),
  'lecture-2': 'K1 K2 K3 K4 K5 K6 K7 K8 R1 R2 R3 R4 R5 R6 R7 H1 H2 H3 H4'.split(' '),
}

const lectures = await Promise.all(LECTURE_IDS.map(publicLecture))
const labs = await loadLabsWithContents(LABS)
const defaultStops = ({ sections }) => sections.flatMap(({ stops }) => stops).filter(({ optional }) => !optional)

describe('the built-in lectures', () => {
  test.each(lectures)('the default stops of $title cover every figure of its slides', (lecture) => {
    const shown = new Set(defaultStops(lecture).flatMap(({ figures = [] }) => figures))
    expect(shown).toEqual(new Set(FIGURES[lecture.id]))
  })

  test('the default stops of lecture 1 are in slide order', () => {
    const numbers = defaultStops(lectures[0]).flatMap(({ slides = '' }) => /^slides? (\d+)/.exec(slides)?.[1] ?? [])
    expect(numbers.length).toBeGreaterThan(15)
    expect(numbers).toEqual(numbers.toSorted((a, b) => a - b))
  })

  test.each(lectures)('in $title, a checked screen shows the answer to each question with choices', (lecture) => {
    const keySteps = defaultStops(lecture).flatMap(({ beats }) => beats)
    const answers = keySteps.filter((_, i) => keySteps[i - 1]?.choices)
    expect(answers.length).toBeGreaterThanOrEqual(2)
    expect(answers.filter(({ answer, check }) => !answer || check.length === 0)).toEqual([])
  })

  test('the Lectures menu has the titles of the files', () => {
    expect(PREPARED_LECTURES).toEqual(lectures.map(({ id, title }) => ({ id, title })))
  })

  test('every page that a lecture can show exists and has a thumbnail', () => {
    const drawn = labs.flatMap(({ id, pages }) =>
      pages.flatMap((page) => (page.loadThumbnail || page.isLive ? `${id}/${page.id}` : [])),
    )
    expect(drawn).toEqual(expect.arrayContaining(Object.keys(PAGE_RESULTS_CALCULATOR_LOADERS)))
  })
})

describe('moving through a lecture', () => {
  const stop = (count: number, optional = false) => ({ title: '', optional, beats: Array(count).fill({ at: 'start' }) })
  const lecture = {
    sections: [{ stops: [stop(2), stop(2, true), stop(1)] }, { stops: [stop(1, true)] }, { stops: [stop(2)] }],
  }
  const at = (section: number, stop: number, keyStep: number) => ({ section, stop, keyStep })

  test('both directions visit exactly the listed screens', () => {
    const screens = listLectureScreens(lecture)
    expect(screens.map((screen) => findAdjacentScreen(lecture, screen, 1))).toEqual([...screens.slice(1), undefined])
    expect(screens.map((screen) => findAdjacentScreen(lecture, screen, -1))).toEqual([
      undefined,
      ...screens.slice(0, -1),
    ])
  })

  test('an optional stop is shown to its end, and then the default screens continue', () => {
    expect(findAdjacentScreen(lecture, at(0, 1, 0), 1)).toEqual(at(0, 1, 1))
    expect(findAdjacentScreen(lecture, at(0, 1, 1), 1)).toEqual(at(0, 2, 0))
    expect(findAdjacentScreen(lecture, at(0, 1, 0), -1)).toEqual(at(0, 0, 1))
    expect(findAdjacentScreen(lecture, at(1, 0, 0), 1)).toEqual({ section: 2 })
  })

  test('leaving a stop skips its remaining key steps', () => {
    expect(findScreenOutsideCurrentStop(lecture, at(0, 0, 0), 1)).toEqual(at(0, 2, 0))
    expect(findScreenOutsideCurrentStop(lecture, at(2, 0, 1), -1)).toEqual({ section: 2 })
  })

  test('ticking the only stop of a section also adds the title screen', () => {
    const screens = listLectureScreens(withLectureStopIncluded(lecture, 1, 0, true))
    expect(screens.filter(({ section }) => section === 1)).toEqual([{ section: 1 }, at(1, 0, 0)])
  })
})
