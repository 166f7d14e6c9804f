import { describe, expect, it } from 'vitest'
import {
  findPracticeAnswer,
  findResultsOfProblemSet,
  NO_PRACTICE_PROGRESS,
  parsePracticeProgress,
  withDraftAnswer,
  withLastOpenedProblem,
  withSubmittedAnswer,
} from '../../../../src/app/practice/practiceProgress.ts'
import { parsePracticeRoute } from '../../../../src/app/practice/practiceRoute.ts'
import type { ProblemType } from '../../../../src/problems/problem.ts'

const problem = (seed: number, type = 'a') => ({ type, seed })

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
    const progress = afterSubmitting([1])
    expect(withSubmittedAnswer(progress, problem(1), ['2'], true)).toEqual(progress)
    expect(withDraftAnswer(progress, problem(1), ['2'])).toEqual(progress)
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
  const type = { id: 'chord-fingers' } as ProblemType

  it.each([
    ['', { ok: true }],
    ['/', { ok: true }],
    ['/chord-fingers', { ok: true, type }],
    ['/chord-fingers/0', { ok: true, type, seed: 0 }],
    ['/finger-table/4821', { ok: true, type, seed: 4821 }],
  ])('reads %j', (rest, route) => expect(parsePracticeRoute(rest, [type])).toEqual(route))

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
