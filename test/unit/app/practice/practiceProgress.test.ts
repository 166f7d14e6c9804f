import { describe, expect, it } from 'vitest'
import { findLeastSimilarProblem } from '../../../../src/app/practice/NewProblemButton.tsx'
import {
  findFinalTry,
  findMockExamProgress,
  findPracticeAnswer,
  findResultsOfProblemSet,
  mergePracticeProgress,
  NO_PRACTICE_PROGRESS,
  parsePracticeProgress,
  withCorrectedResult,
  withLastOpenedProblem,
  withMockExamProgress,
  withProblemTries,
} from '../../../../src/app/practice/practiceProgress.ts'
import { parsePracticeRoute } from '../../../../src/app/practice/practiceRoute.ts'
import { EXERCISE_TYPES } from '../../../../src/problems/exerciseTypes.ts'
import { PROBLEM_TYPES } from '../../../../src/problems/problemTypes.ts'

const problem = (seed: number, type = 'a') => ({ type, seed })

const withDraftAnswer = (progress, id, entries) => withProblemTries(progress, id, { entries, isSubmitted: false })
const withSubmittedAnswer = (progress, id, entries, isCorrect) =>
  withProblemTries(progress, id, {
    entries,
    isSubmitted: true,
    secondTry: isCorrect ? undefined : { entries, isSubmitted: false },
  })

/** Submits an answer for each seed. The answers for even seeds are correct. */
const afterSubmitting = (seeds: number[]) =>
  seeds.reduce(
    (progress, seed) => withSubmittedAnswer(progress, problem(seed), ['1'], seed % 2 === 0),
    NO_PRACTICE_PROGRESS,
  )

describe('practice progress', () => {
  it('keeps a full set until the next answer starts a new set', () => {
    const full = withLastOpenedProblem(afterSubmitting([1, 2, 3, 4, 5]), problem(6))
    expect(findResultsOfProblemSet(full, problem(5)).map(({ isCorrect }) => isCorrect)).toEqual([
      false,
      true,
      false,
      true,
      false,
    ])
    expect(findResultsOfProblemSet(full, problem(6))).toEqual([])
    expect(findResultsOfProblemSet(afterSubmitting([1, 2, 3, 4, 5, 6]), problem(7))).toEqual([
      { seed: 6, isCorrect: true },
    ])
  })

  it('keeps the types apart', () => {
    const progress = afterSubmitting([1])
    expect(findResultsOfProblemSet(progress, problem(1, 'b'))).toEqual([])
    expect(findPracticeAnswer(progress, problem(1, 'b'))).toBeUndefined()
  })

  it('does not change a submitted answer', () => {
    const progress = afterSubmitting([1, 2])
    expect(withSubmittedAnswer(progress, problem(2), ['2'], false)).toEqual(progress)
    expect(withDraftAnswer(progress, problem(1), ['2'])).toEqual(progress)
  })

  it('scores only the first try, and allows no third try', () => {
    const first = afterSubmitting([1])
    expect(findFinalTry(first.answers[0])).toBeUndefined()
    const secondTry = { entries: ['2'], isSubmitted: true }
    const second = withProblemTries(first, problem(1), { entries: ['9'], isSubmitted: true, secondTry })
    expect(second).toEqual({
      types: first.types,
      answers: [{ ...problem(1), entries: ['1'], isSubmitted: true, secondTry }],
    })
    expect(findFinalTry(second.answers[0])).toEqual(secondTry)
    expect(withSubmittedAnswer(second, problem(1), ['3'], false)).toEqual(second)
  })

  it('opens an incorrect answer of an earlier release with its solution', () => {
    const stored = {
      types: [{ ...problem(1), results: [{ seed: 1, isCorrect: false }] }],
      answers: [{ ...problem(1), entries: ['1'], isSubmitted: true }],
    }
    expect(parsePracticeProgress(stored)).toEqual(stored)
    expect(findFinalTry(parsePracticeProgress(stored).answers[0])).toEqual(stored.answers[0])
  })

  it('prefers a submitted exam in an import, and keeps the other exams', () => {
    const imported = withMockExamProgress(NO_PRACTICE_PROGRESS, '/a', { entries: [['1']], isSubmitted: true })
    const local = ['/a', '/b'].reduce(
      (all, path) => withMockExamProgress(all, path, { entries: [['2']] }),
      NO_PRACTICE_PROGRESS,
    )
    const merged = mergePracticeProgress(imported, local)
    expect(['/a', '/b'].map((path) => findMockExamProgress(merged, path).entries)).toEqual([[['1']], [['2']]])
  })

  it('drops the oldest answers beyond 200', () => {
    const { answers } = afterSubmitting(Array.from({ length: 205 }, (_, seed) => seed))
    expect([answers.length, answers[0]?.seed]).toEqual([200, 5])
  })

  it('drops damaged items of the stored text and keeps the others', () => {
    const progress = withDraftAnswer(afterSubmitting([1, 2]), problem(3), ['4', ''])
    const damaged = {
      types: [null, { type: 'b', seed: -1, results: [] }, ...progress.types],
      answers: [...progress.answers, { ...problem(9), entries: [{}], isSubmitted: true }],
    }
    expect(parsePracticeProgress(damaged)).toEqual(progress)
  })

  it.each([null, '', 7, { types: {} }])('reads %j as no progress', (stored) => {
    expect(parsePracticeProgress(stored)).toEqual(NO_PRACTICE_PROGRESS)
  })
})

describe('parsePracticeRoute', () => {
  const type = PROBLEM_TYPES.find(({ id }) => id === 'chord-fingers')

  it.each([
    ['', { ok: true }],
    ['/', { ok: true }],
    ['/chord-fingers', { ok: true, type }],
    ['/chord-fingers/0', { ok: true, type, seed: 0 }],
    ['/finger-table/4821', { ok: true, type, seed: 4821 }],
  ])('reads %j', (rest, route) => expect(parsePracticeRoute(rest, [type])).toEqual(route))

  it('opens the exercise of a type that has no generated problems', () => {
    expect(parsePracticeRoute('/clocks-vectors', EXERCISE_TYPES)).toMatchObject({ ok: true, ownValuesQuery: '' })
  })

  it.each(['-1', '1.5', 'abc', '1/2', '99999999999999999999'])('names the invalid seed %s', (seed) => {
    expect(parsePracticeRoute(`/chord-fingers/${seed}`, [type])).toMatchObject({
      ok: false,
      type,
      title: expect.stringContaining(seed),
    })
  })

  it('suggests a similar type', () => {
    expect(parsePracticeRoute('/chord-finger/1', [type])).toMatchObject({
      ok: false,
      advice: expect.stringContaining('chord-fingers'),
    })
  })
})

it('stores that a second try was correct, and still counts the first try as incorrect', () => {
  const missed = [1, 2].reduce(
    (all, seed) => withSubmittedAnswer(all, problem(seed), ['0'], false),
    NO_PRACTICE_PROGRESS,
  )
  expect(findResultsOfProblemSet(parsePracticeProgress(withCorrectedResult(missed, problem(2))), problem(2))).toEqual([
    { seed: 1, isCorrect: false },
    { seed: 2, isCorrect: false, isCorrected: true },
  ])
})

it('follows a shuffle with a combiner by a shuffle without a combiner, and the reverse', async () => {
  const generate = await PROBLEM_TYPES.find(({ id }) => id === 'mapreduce-shuffle').load()
  const problems = [7, 8, 9, 10, 11, 12].map((seed) => generate(seed))
  const hasCombiner = ({ headline }) => headline.includes('with a combiner')
  for (const previous of problems)
    expect(hasCombiner(findLeastSimilarProblem(previous, problems))).toBe(!hasCombiner(previous))
})

it('fills the DRF bars with the tasks that the student types, and reveals no answer', async () => {
  const drf = (await PROBLEM_TYPES.find(({ id }) => id === 'mesos-drf').load())(1)
  const drawnWith = (tasks: number) =>
    JSON.stringify(
      drf.draw(
        undefined,
        drf.parts.map(() => tasks),
      ),
    )
  expect(drawnWith(0)).toBe(JSON.stringify(drf.draw()))
  expect(drawnWith(1)).toContain(' left')
  expect(drawnWith(99)).toContain('too many')
  expect(drawnWith(99)).not.toContain('you answered')
})
