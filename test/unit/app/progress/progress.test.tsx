/** @module-tag slow */
import { CORE_TOPICS } from '../../../../src/labs/topics.ts'
import '../../../support/loadApp.ts'
import { renderHook, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { chooseLectureToStudy, computeLectureStudyStatus } from '../../../../src/app/home/lectureStudyStatus.ts'
import { computePracticeScores } from '../../../../src/app/home/practiceScores.ts'
import { withMockExamProgress, withProblemTries } from '../../../../src/app/practice/practiceProgress.ts'
import {
  practiceProgressStore,
  resetPracticeProgress,
  restartMockExam,
} from '../../../../src/app/practice/practiceStore.ts'
import { updateLectureStudyProgress } from '../../../../src/app/progress/lectureProgress.ts'
import { importProgress, isProgressUnsaved, resetAllProgress } from '../../../../src/app/progress/progressFile.ts'
import { markLessonFinished, studyProgressStore } from '../../../../src/app/progress/studyProgress.ts'
import { useMarkLessonFinished } from '../../../../src/app/progress/useMarkLessonFinished.ts'
import { unsavedDrafts } from '../../../../src/store/drafts/DraftStore.ts'
import { useNotices } from '../../../../src/store/notices.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { dismissAllNotices, opened, scenarioOf } from '../testLab.ts'

const studied = (id: string, current: string, finished: string[] = [], answers = []) => ({
  id,
  current,
  finished,
  answers,
})
const scored = (type: string, ...results: boolean[]) => ({
  type,
  seed: 1,
  results: results.map((isCorrect, seed) => ({ seed, isCorrect })),
})
const fileText = ({ lectures = [], lessons = [], types = [], answers = [], schema = 'clusterscope-progress/1' }) =>
  JSON.stringify({ schema, study: { lectures, lessons }, practice: { types, answers } })
const openStop = (id: string, title: string) =>
  updateLectureStudyProgress(
    { isBuiltIn: true, lecture: { id, title: id, sections: [{ title: 'S', stops: [{ id: 'stop', title }] }] } },
    () => ({ current: 'stop' }),
  )
const lectureIds = () => studyProgressStore.read().lectures.map(({ id }) => id)

beforeEach(() => {
  localStorage.clear()
  unsavedDrafts.clear()
  dismissAllNotices()
})
afterEach(() => vi.unstubAllGlobals())

describe('the stored progress', () => {
  test('a damaged item does not lose the other items', () => {
    const lectures = [null, { id: 'a' }, studied('b', 'x')]
    localStorage.setItem('clusterscope.progress', JSON.stringify({ lectures, lessons: [7, 'raft-election'] }))
    expect(studyProgressStore.read()).toEqual({ lectures: [studied('b', 'x')], lessons: ['raft-election'] })
  })

  test('a refused change is reported, and is later saved together with the work of another tab', () => {
    const setItem = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
    vi.stubGlobal('localStorage', { getItem: () => null, setItem })
    markLessonFinished('refused')
    expect(useNotices.getState().notices).toMatchObject([{ title: 'The browser cannot store your progress' }])
    vi.unstubAllGlobals()
    localStorage.setItem('clusterscope.progress', JSON.stringify({ lectures: [], lessons: ['other tab'] }))
    markLessonFinished('later')
    expect(studyProgressStore.read().lessons).toEqual(['other tab', 'refused', 'later'])
  })

  test('a change keeps what another tab has stored', () => {
    markLessonFinished('a')
    localStorage.setItem('clusterscope.progress', JSON.stringify({ lectures: [], lessons: ['a', 'b'] }))
    markLessonFinished('c')
    expect(studyProgressStore.read().lessons).toEqual(['a', 'b', 'c'])
  })

  test('refused storage keeps the progress in memory, and warns once', () => {
    vi.stubGlobal('localStorage', undefined)
    openStop('a', 'x')
    expect(useNotices.getState().notices).toHaveLength(1)
    dismissAllNotices()
    openStop('b', 'x')
    expect([lectureIds(), isProgressUnsaved(), useNotices.getState().notices]).toEqual([['a', 'b'], true, []])
  })

  test('the least recent lectures are dropped when the progress grows too large', () => {
    for (const id of 'abac') openStop(id, 'x'.repeat(100_000))
    expect(lectureIds()).toEqual(['a', 'c'])
  })
})

describe('importing', () => {
  test('keeps the stops, answers, lessons and scores of both sides, and can be repeated', () => {
    const [mine, theirs] = ['p', 'q'].map((question) => ({ question, choice: 'yes' }))
    const answer = { type: 'mesos-drf', seed: 0, entries: ['1'], isSubmitted: true }
    studyProgressStore.update((all) => ({ ...all, lectures: [studied('a', '1', ['9'], [mine])] }))
    markLessonFinished('one')
    practiceProgressStore.update(() => ({
      types: [{ ...scored('mesos-drf'), results: [{ seed: 7, isCorrect: false }] }],
      answers: [{ ...answer, isSubmitted: false }],
    }))
    const text = fileText({
      lectures: [studied('a', '3', ['1', '2'], [theirs]), studied('b', '1')],
      lessons: ['two'],
      types: [scored('mesos-drf', true)],
      answers: [answer],
    })
    expect([importProgress(text), importProgress(text)]).toEqual([[], []])
    expect(studyProgressStore.read()).toEqual({
      lectures: [studied('b', '1'), studied('a', '3', ['1', '2', '9'], [theirs, mine])],
      lessons: ['two', 'one'],
    })
    const { types, answers } = practiceProgressStore.read()
    expect([types[0].results.map(({ seed }) => seed), answers]).toEqual([[0, 7], [answer]])
  })

  test('names the cause when it refuses a file, and changes nothing', () => {
    const texts = [
      '{"schema": "clusterscope/1"}',
      '{"schema": "clusterscope-progress/1"}',
      fileText({ lessons: ['a'] }).slice(0, -9),
      fileText({ schema: 'clusterscope-progress/2' }),
      fileText({ lessons: ['a', 7] }),
      fileText({ lessons: ['x'.repeat(600_000)] }),
      fileText({ lessons: ['x'.repeat(2_500_000)] }),
    ]
    expect(texts.flatMap(importProgress)).toMatchInlineSnapshot(`
      [
        "This is not a progress file. Choose a file that “Export progress” saved.",
        "The field study is missing.",
        "invalid JSON: line 1, column 100: this text has no closing quote on its line",
        "The file is from another version of Clusterscope. This version reads "clusterscope-progress/1".",
        "study.lessons[1]: expected text, got 7",
        "The file has more progress than the browser can store.",
        "the progress file has 2.5 million characters, but the limit is 2 million",
      ]
    `)
    expect(localStorage).toHaveLength(0)
  })

  test('names curly quotes as the cause, even if they hide the schema', () => {
    const text = fileText({}).replace(/"([^"]*)"/g, '“$1”')
    expect(importProgress(text)).toEqual([expect.stringMatching(/line 1, column 2: .*Replace the curly quote/)])
    expect(importProgress('Some notes')).toEqual([expect.stringContaining('not a progress file')])
  })

  test.each([
    ['a restart of an exam', () => restartMockExam('exam')],
    ['a reset of the practice', resetPracticeProgress],
  ])('Undo after %s keeps the answer and the score from another tab', (_, deleteExam) => {
    const exam = { path: 'exam', entries: [['7']], isSubmitted: true }
    practiceProgressStore.update((progress) => withMockExamProgress(progress, 'exam', exam))
    deleteExam()
    const tries = { entries: ['1'], isSubmitted: true }
    const ofOtherTab = withProblemTries(practiceProgressStore.read(), { type: 'a', seed: 1 }, tries)
    localStorage.setItem('clusterscope.practice', JSON.stringify(ofOtherTab))
    useNotices.getState().notices.at(-1).action.run()
    expect(practiceProgressStore.read()).toEqual({ ...ofOtherTab, exams: [exam] })
  })

  test('Undo after a reset also keeps the progress made since the reset', () => {
    markLessonFinished('before')
    resetAllProgress()
    expect(studyProgressStore.read().lessons).toEqual([])
    markLessonFinished('after')
    useNotices.getState().notices.at(-1).action.run()
    expect(studyProgressStore.read().lessons).toEqual(['before', 'after'])
  })
})

describe('a challenge', () => {
  const name = 'quorum-challenge-stale'

  test('is finished by an own solution, but not by its end or by the sample solution', { tags: ['slow'] }, async () => {
    await mainSession.getState().open(scenarioOf(name), { builtIn: name })
    const { rerender } = renderHook(useMarkLessonFinished, { initialProps: { ...opened(), cursor: opened().length } })
    const [action, ...later] = opened().scenario.solution
    mainSession.getState().addBranch({ parent: 0, action, later })
    rerender(opened())
    await vi.dynamicImportSettled()
    expect(studyProgressStore.read().lessons).toEqual([])

    await mainSession.getState().open(scenarioOf(name), { builtIn: name })
    mainSession.getState().addBranch({ parent: 0, action: { ...action }, later })
    rerender(opened())
    await waitFor(() => expect(studyProgressStore.read().lessons).toEqual([name]))
  })
})

describe('the home page', () => {
  const stops = ['1', 'extra', '2', '3'].map((title) => ({ id: `stop-${title}`, title, optional: title === 'extra' }))
  const statusOf = (id: string, ...lectures) =>
    computeLectureStudyStatus({ id, title: id, sections: [{ title: 'S', stops }] }, { lectures, lessons: [] })

  test.each([
    ['a new chapter starts', [], 'Start', 0, '#/a/study'],
    ['a chapter continues at its stored stop', [studied('a', 'S/3', ['S/1'])], 'Continue', 2, '#/a/study'],
    ['a renamed stop is replaced', [studied('a', 'S/old', ['S/1'])], 'Continue', 1, '#/a/study/stop-2'],
    ['a review begins at stop 1', [studied('a', 'S/3', ['S/1', 'S/2', 'S/3'])], 'Review', 0, '#/a/study/stop-1'],
  ])('%s', (_, lectures, action, current, url) => {
    expect(statusOf('a', ...lectures)).toMatchObject({ action, current, url })
  })

  test('suggests the last unfinished chapter, and then the first new chapter', () => {
    const finished = studied('a', 'S/3', ['S/1', 'S/2', 'S/3'])
    const suggest = (...lectures) =>
      chooseLectureToStudy(['a', 'b', 'c', 'd'].map((id) => statusOf(id, ...lectures))).lecture.id
    expect(suggest(studied('c', 'S/1'), studied('d', 'S/1'), finished)).toBe('d')
    expect(suggest(finished)).toBe('b')
  })

  test('the weakest topic has the lowest share of correct answers', () => {
    const practiceOf = (...types) => computePracticeScores({ types, answers: [] })
    const mixed = practiceOf(
      scored('chord-owner', true, true, false),
      scored('hdfs-placement', true),
      scored('mapreduce-shuffle', false, false),
    )
    expect(mixed.weakest.id).toBe('mapreduce-shuffle')
    expect(mixed.topics.map(({ results }) => results.length)).toEqual([3, 3, 0, 0])
    expect(practiceOf(scored('chord-owner', true))).toMatchObject({ weakest: undefined, next: { id: 'chord-fingers' } })
  })

  test('the menus have the title of every chapter file', () => {
    const files = import.meta.glob('../../../../public/lectures/*.json', {
      query: '?raw',
      import: 'default',
      eager: true,
    })
    const ids = Object.entries(files)
      .filter(([path]) => path.includes('/chapter-'))
      .map(([, text]) => JSON.parse(text).id)
    const listed = CORE_TOPICS.map(({ chapter }) => chapter.id)
    expect(listed).toEqual(expect.arrayContaining(ids))
  })
})
