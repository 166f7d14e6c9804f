import { readFileSync } from 'node:fs'
import { beforeEach, describe, expect, test } from 'vitest'
import { findQuestionOfScreen } from '../../../src/app/lecture/activity/questionState.ts'
import { findKeyStepOfScreen } from '../../../src/app/lecture/lectureScreens.ts'
import { useLecture } from '../../../src/app/lecture/lectureStore.ts'
import { findScreenOfPath, formatScreenPath, parseLectureName } from '../../../src/app/lecture/routing/screenPaths.ts'
import { findUnseenQuestionScreen } from '../../../src/app/lecture/study/protectAnswers.ts'
import { updateLectureStudyProgress } from '../../../src/app/progress/lectureProgress.ts'
import { fnv1aHash } from '../../../src/engine/text/fnv1aHash.ts'
import { readLectureScreenPath } from '../../../src/loading/readLectureScreenPath.ts'
import { unsavedDrafts } from '../../../src/store/drafts/DraftStore.ts'
import { MAX_LINK_LENGTH } from '../../../src/store/url/link.ts'
import { repairLinkPath } from '../../../src/store/url/repairLinkPath.ts'
import releasedPositions from '../../../src/upgrade/releasedLecturePositions.json'
import { LECTURE_AND_CHAPTER_IDS, publicLecture } from '../../support/lectures.ts'

const lectures = await Promise.all(LECTURE_AND_CHAPTER_IDS.map(publicLecture))
const [chord, firstLecture] = ['chapter-chord', 'lecture-1'].map((id) => lectures.find((other) => other.id === id))

/** Includes the screens of optional stops. */
const allScreens = ({ sections }) =>
  sections.flatMap(({ stops }, section) => [
    { section },
    ...stops.flatMap(({ beats }, stop) => beats.map((_, keyStep) => ({ section, stop, keyStep }))),
  ])

/** Returns the screen that the app shows for a path. */
function openPath(lecture, path: string) {
  const repaired = repairLinkPath(path)
  const name = parseLectureName(repaired)
  const parsed = readLectureScreenPath(repaired, name, lecture)
  useLecture.setState({ id: name, lecture, isStudying: parsed.isStudying })
  const screen = findScreenOfPath(lecture, parsed)
  return screen && (findUnseenQuestionScreen(screen) ?? screen)
}

const titleOf = (lecture, { section, stop }) =>
  (lecture.sections[section].stops[stop] ?? lecture.sections[section]).title

// Node.js has no storage, so the progress stays in memory.
beforeEach(() => unsavedDrafts.clear())

describe.each(lectures)('$id', (lecture) => {
  const { id } = lecture
  const screens = allScreens(lecture)
  const pathOf = (screen, isStudying: boolean) => formatScreenPath({ id, lecture, isStudying }, screen)

  test.each([false, true])('each screen has a short path that opens it again (self-study: %s)', (isStudying) => {
    const seenQuestions = screens.flatMap((screen) => findQuestionOfScreen(lecture, screen)?.id ?? [])
    updateLectureStudyProgress({ isBuiltIn: true, lecture }, () => ({ seenQuestions }))
    const paths = screens.map((screen) => pathOf(screen, isStudying))
    expect(paths.map((path) => openPath(lecture, path))).toEqual(screens)
    expect(paths.filter(({ length }) => length > 80)).toEqual([])
  })

  test('in self-study, the path of an answer opens its question until the question was seen', () => {
    const answers = screens.filter((screen) => findKeyStepOfScreen(lecture, screen)?.kind === 'answer')
    expect(answers).not.toEqual([])
    const opened = answers.map((screen) => openPath(lecture, pathOf(screen, true)))
    expect(opened).toEqual(answers.map((screen) => findQuestionOfScreen(lecture, screen).screen))
    expect(opened.filter((screen) => !findKeyStepOfScreen(lecture, screen).choices)).toEqual([])
    expect(answers.map((screen) => openPath(lecture, pathOf(screen, false)))).toEqual(answers)
  })

  test('the file has every ID, so that rewording changes no link and no progress', () => {
    const file = JSON.parse(readFileSync(`public/lectures/${id}.json`, 'utf8'))
    const stops = file.sections.flatMap(({ stops }) => stops)
    const items = stops.flatMap(({ beats = [] }) => beats).filter(({ choices, task }) => choices || task)
    expect([file, ...file.sections, ...stops, ...items].filter((item) => item.id === undefined)).toEqual([])
  })

  test('every released position still names a section or stop', () => {
    const paths = releasedPositions[id].flatMap(({ stops }, i) => [
      `/${id}/section-${i + 1}`,
      ...stops.map((_, j) => `/${id}/section-${i + 1}.${j + 1}.1`),
    ])
    expect(paths.filter((path) => openPath(lecture, path) === undefined)).toEqual([])
  })

  test('the position of the correct choice carries no information', () => {
    const questions = screens.flatMap((screen) =>
      findKeyStepOfScreen(lecture, screen)?.choices ? [findKeyStepOfScreen(lecture, screen).choices] : [],
    )
    for (const position of [0, 1, 2, -1]) {
      const hits = questions.filter((choices) => choices.at(position)?.correct).length
      const expectedByChance = questions.reduce((sum, { length }) => sum + 1 / length, 0)
      expect(Math.abs(hits - expectedByChance), `position ${position}`).toBeLessThanOrEqual(1.25)
    }
  })
})

describe('released positions', () => {
  test('the table is frozen at 33e3bca4', () => {
    expect(fnv1aHash(JSON.stringify(releasedPositions))).toMatchInlineSnapshot(`146430568`)
  })

  test('open the same stop after stops and sections were inserted', () => {
    const added = { id: 'added', title: 'Added', text: true, beats: [{ at: '', claim: 'New', check: [] }] }
    const grow = (lecture) => ({
      ...lecture,
      sections: [
        { id: 'section-added', title: 'Added', stops: [] },
        ...lecture.sections.map((section) => ({ ...section, stops: [added, ...section.stops] })),
      ],
    })
    const open = (lecture, path) => titleOf(lecture, openPath(lecture, path))
    for (const change of [(lecture) => lecture, grow]) {
      expect(open(change(chord), '/chapter-chord/study/7')).toBe('A lookup with fingers')
      expect(open(change(chord), '/chapter-chord/section-2.3.1')).toBe('A lookup with fingers')
      expect(open(change(firstLecture), '/lecture-1/section-3')).toBe('Chord')
    }
  })

  test('count the stops of the user’s own lecture as they are', () => {
    expect(openPath(chord, '/lecture/~abc/study/5')).toEqual({ section: 1, stop: 0, keyStep: 0 })
  })
})

describe('a path', () => {
  const screen = { section: 0, stop: 2, keyStep: 1 }

  test.each(['study/nothing', 'study/a-ring/9', 'study/a-ring/0', 'study/99', 'section-9', 'other'])(
    'that ends with %s names a screen that does not exist',
    (end) => {
      expect(readLectureScreenPath(`/chapter-chord/${end}`, chord.id, chord).target).toBeDefined()
      expect(openPath(chord, `/chapter-chord/${end}`)).toBeUndefined()
    },
  )

  test('to a later screen of a stop opens an unseen question, even if the stop counts as finished', () => {
    updateLectureStudyProgress({ isBuiltIn: true, lecture: chord }, () => ({ finished: ['a-node-joins'] }))
    expect(openPath(chord, '/chapter-chord/study/a-node-joins/7')).toMatchObject({ keyStep: 4 })
  })

  test('holds a changed run after the screen', () => {
    const path = formatScreenPath({ id: chord.id, lecture: chord, isStudying: true }, screen, '/chord/with/5')
    expect(path).toBe('/chapter-chord/study/a-ring/2/with/chord/with/5')
    expect(readLectureScreenPath(path, chord.id, chord)).toMatchObject({
      target: 'a-ring',
      keyStep: 1,
      changedView: '/chord/with/5',
    })
  })

  test('leaves out the user’s lecture only if it would be too long', () => {
    const pathWith = (data: string) =>
      formatScreenPath({ id: `lecture/~${data}`, lecture: chord, isStudying: false }, screen)
    expect(pathWith('abc')).toBe('/lecture/~abc/screen/a-ring/2')
    expect(pathWith('a'.repeat(MAX_LINK_LENGTH - 12))).toBe('/lecture/screen/a-ring/2')
  })
})
