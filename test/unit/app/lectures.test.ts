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
    expect(answers.filter(({ kind, check }) => kind !== 'answer' || check.length === 0)).toEqual([])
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

const projectedText = ({ claim, body }) =>
  [claim, body?.paragraph, ...(body?.list ?? [])].join(' ').replace(/[*[\]]/g, '')

/** Returns the projected text of a figure's default screens, without the notes, and the values that they check. */
function readFigure(figure: string) {
  const stops = lectures.flatMap(defaultStops).filter(({ figures }) => figures?.includes(figure))
  const screens = stops.flatMap(({ beats }) => beats)
  return { text: screens.map(projectedText).join(' '), checks: screens.flatMap(({ check }) => check) }
}

// The command `lecture` verifies each check against the engine, in test/unit/cli/lecture.test.ts.
describe('the projected screens', () => {
  test.each([
    [
      'Q1',
      'CS162 slide 24.3',
      ['Every write quorum overlaps every read quorum'],
      { 'operations.0.acks': ['N1', 'N2'], 'operations.4.acks': ['N1', 'N3'] },
    ],
    [
      'Q3',
      'CS162 slide 24.5',
      ['N1 and N3', 'N3 and N4', 'only N3'],
      { 'operations.2.answers.0.value': null, 'operations.2.answers.1.value': 'V14' },
    ],
    ['Q4', 'CS162 slide 24.3', ['W + R > N + 1', 'latency and availability'], { 'operations.0.status': 'unavailable' }],
    [
      'D3',
      'CS162 slide 24.10',
      ['8: keys 5 to 8', '15: keys 9 to 15', '20: keys 16 to 20', '4 owns keys 59 to 4'],
      { 'nodes.8.predecessor': 4, 'nodes.20.predecessor': 15 },
    ],
    [
      'D5',
      'CS162 slide 24.12',
      ['In CAN', 'In Pastry', 'Tapestry also routes', 'In Kademlia', 'hops in Chord'],
      {
        'chord.mean.hops': 5,
        'can.mean.hops': 13,
        'pastry.mean.hops': 4,
        'tapestry.mean.hops': 4,
        'kademlia.mean.hops': 2,
      },
    ],
    ['K3', 'Extreme Computing, on caches', ['Memcached', 'Dynamo', 'BigTable', 'shards', 'replicas'], {}],
    [
      'H1',
      'Extreme Computing, on the design of GFS',
      ['64 MB', 'three replicas', 'One master', 'No data caching', 'Simple API', 'record append'],
      { block_sizes_mb: [64, 64, 42] },
    ],
    [
      'H3',
      'Extreme Computing, on the namenode',
      ['namespace', 'permissions', 'heartbeats', 're-replication', 'Rebalancing', 'Garbage collection'],
      {},
    ],
  ])('show all of figure %s (%s)', (figure, _source, phrases, values) => {
    const { text, checks } = readFigure(figure)
    expect(phrases.filter((phrase) => !text.includes(phrase))).toEqual([])
    for (const [path, equals] of Object.entries(values)) expect(checks).toContainEqual({ path, equals })
  })

  test.each([
    ['M7', 'dominant share is its largest fraction'],
    ['K5', 'term (its period as leader)'],
    ['K6', 'vector clock counts the writes'],
    ['H2', '64 bytes, not 64 MB'],
  ])('explain a label of figure %s: %s', (figure, explanation) => {
    expect(readFigure(figure).text).toContain(explanation)
  })

  test.each(lectures)('of the summary of $title use no term that only an extended stop introduces', (lecture) => {
    const textOf = (stops) =>
      stops
        .flatMap(({ beats }) => beats.map(projectedText))
        .join(' ')
        .toLowerCase()
    const summary = textOf(lecture.sections.at(-1).stops)
    const stops = defaultStops({ sections: lecture.sections.slice(0, -1) })
    const core = textOf(stops.filter(({ extended }) => !extended)) + lecture.sections.map((section) => section.summary)
    const terms = stops.flatMap(({ beats }) =>
      beats.flatMap(({ claim }) => claim.toLowerCase().match(/(?<=\*)\w[^*]*\w(?=\*)/g) ?? []),
    )
    expect(terms.filter((term) => summary.includes(term) && !core.includes(term))).toEqual([])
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
