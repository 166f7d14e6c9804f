import { expect, test } from 'vitest'
import { findAdjacentScreen, findPartOfScreen } from '../../../src/app/lecture/lectureScreens.ts'
import { findScreenOfPath, formatScreenSuffix } from '../../../src/app/lecture/routing/screenPaths.ts'
import { listLectureScreens } from '../../../src/engine/lecture/lecture.ts'
import { normalizeList } from '../../../src/engine/lecture/nestedList.ts'
import { readLectureScreenPath } from '../../../src/loading/readLectureScreenPath.ts'
import { LECTURE_AND_CHAPTER_IDS, publicLecture, readLectureText } from '../../support/lectures.ts'

const readStop = (stop: object) =>
  readLectureText(
    JSON.stringify({
      schema: 'clusterscope-lecture/1',
      title: 'Lecture',
      sections: [{ title: 'Section', stops: [{ title: 'Stop', ...stop }] }],
    }),
  )

async function splitKeySteps(...beats: object[]) {
  const lecture = await readStop({ text: true, beats: beats.map((fields) => ({ claim: 'Headline', ...fields })) })
  return listLectureScreens(lecture).flatMap((screen) => findPartOfScreen(lecture, screen) ?? [])
}

const items = (count: number, text = 'Item') => Array.from({ length: count }, (_, i) => `${text} ${i + 1}`)
const choices = items(2, 'Choice').map((text) => ({ text, correct: true, explanation: 'Because.' }))

test.for(LECTURE_AND_CHAPTER_IDS)('every key step of %s fits on one screen', async (id) => {
  const built = await publicLecture(id)
  const sections = built.sections.map((section) => ({
    ...section,
    stops: section.stops.map((stop) => ({ ...stop, optional: false })),
  }))
  const continued = listLectureScreens({ sections }).filter(({ part }) => part !== undefined)
  expect(continued.map((screen) => formatScreenSuffix(built, screen, false))).toEqual([])
})

test('eight short items stay on one screen', async () => {
  expect(await splitKeySteps({ body: { list: items(8) } })).toHaveLength(1)
})

test('a long list continues on a further screen, and an item stays with its nested items', async () => {
  const group = ['Parent', ...items(7, '  Child')]
  const parts = await splitKeySteps({ body: { list: [...items(12), ...group] } })
  expect(parts.map(({ body }) => body?.list)).toEqual([items(12), group])
})

test('code is beside the choices only if its lines do not wrap there', async () => {
  const parts = await splitKeySteps(...[40, 100].map((length) => ({ body: { code: 'x'.repeat(length) }, choices })))
  expect(parts.map(({ layout }) => layout)).toEqual(['columns', 'rows'])
})

test('explanations that do not fit below their choices follow the answer', async () => {
  const long = items(6, 'Choice').map((text) => ({ text, correct: true, explanation: 'Because. '.repeat(33) }))
  const parts = await splitKeySteps({ choices: long }, { answer: true })
  expect(parts.slice(0, 3).map(({ hasActivity, hasExplanations }) => [hasActivity, hasExplanations])).toEqual([
    [true, false],
    [true, false],
    [false, false],
  ])
  expect(parts.flatMap(({ body }) => body?.list ?? [])).toHaveLength(6)
})

test('the arrow keys and the links reach every part, and a link to a missing part opens the first', async () => {
  const beats = ['A', 'B'].map((claim) => ({ claim, body: { code: items(50).join('\n') } }))
  const lecture = await readStop({ text: true, beats })
  const screens = listLectureScreens(lecture)
  const open = (suffix: string) => findScreenOfPath(lecture, readLectureScreenPath(`/x${suffix}`, 'x', lecture))
  expect(screens).toHaveLength(7)
  for (const [i, screen] of screens.entries()) {
    expect(findAdjacentScreen(lecture, screen, 1)).toEqual(screens[i + 1])
    expect(findAdjacentScreen(lecture, screen, -1)).toEqual(screens[i - 1])
    expect(open(formatScreenSuffix(lecture, screen, false))).toEqual(screen)
  }
  expect(open('/screen/stop/2-9')).toEqual({ section: 0, stop: 0, keyStep: 1 })
})

test.for([
  [
    ['a', ' b', '\tc', '      d', 'e'],
    ['a', '  b', '  c', '  d', 'e'],
  ],
  [
    ['- a', '  - b', '* c', '  • d'],
    ['a', '  b', 'c', '  d'],
  ],
  [
    ['  a', '  b', '    c'],
    ['a', 'b', '  c'],
  ],
  [
    ['*a* b', '-5'],
    ['*a* b', '-5'],
  ],
])('the typed list %j is read as %j', ([typed = [], expected]) => {
  expect(normalizeList(typed)).toEqual(expected)
})

test('a sign at the start of an item stays, unless every item has a bullet', () => {
  expect(normalizeList(['* matches any key', 'A name'])).toEqual(['* matches any key', 'A name'])
})
