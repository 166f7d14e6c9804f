import { expect, it } from 'vitest'
import { gradeProblemAnswers } from '../../../src/problems/marking.ts'
import type { PracticeProblem } from '../../../src/problems/problem.ts'
import { expectReadableTexts, textsOf } from './figureChecks.ts'
import { expectHeadlinesShown, splitProblemByRun } from './keyStepChecks.ts'
import { loadGenerator, testProblemType } from './support.ts'
import { solveTyped } from './typedValues.ts'

const TYPE = 'mapreduce-network'

/** Map task i and reducer i share a worker. */
function solve({ mapOutputs, reducers }: { mapOutputs: [string, number][][]; reducers: number }) {
  const reducerOf = (key: string) => (reducers === 2 ? ['n'] : ['j', 'r']).filter((start) => key >= start).length
  const count = (lists: string[][]) => ({
    received: lists.flat().length,
    remote: lists.flatMap((keys, map) => keys.filter((key) => reducerOf(key) !== map)).length,
  })
  const keys = mapOutputs.map((pairs) => pairs.map(([key]) => key))
  const answer = { withoutCombiner: count(keys), withCombiner: count(keys.map((list) => [...new Set(list)])) }
  return { answer, parts: Object.values(answer).flatMap(({ received, remote }) => [received, remote]) }
}

const expectedOf = ({ parts }: PracticeProblem) => parts.map(({ expected }) => expected as number)

function expectClearProblem(problem: PracticeProblem): void {
  for (const ofOneRun of splitProblemByRun(problem)) expectHeadlinesShown(ofOneRun)
  for (const figure of [problem.draw(), problem.draw([])]) expectReadableTexts(figure, problem.prompt)
  const [, plain, , combined] = expectedOf(problem)
  const countMarks = (mark: RegExp) =>
    [problem.draw(), problem.draw([])].map((figure) => textsOf(figure).filter(({ text }) => mark.test(text)).length)
  expect(countMarks(/→\)?$/)).toEqual([0, plain])
  expect(countMarks(/→$/)).toEqual([0, combined])
}

testProblemType(TYPE, solve, (problem) => {
  expectClearProblem(problem)
  expect(new Set(expectedOf(problem)).size).toBe(4)
})

it.each([
  ['one worker', { maps: 'a a z', reducers: '3' }, [3, 0, 2, 0]],
  ['one reducer', { maps: 'a a\na b b\nc', reducers: '1' }, [6, 4, 4, 3]],
  ['only local pairs', { maps: 'a a\nz', reducers: '2' }, [3, 0, 2, 0]],
  ['own ranges', { maps: '(a, 2) (c, 3) (c, 4)\n(a, 1) (c, 1)', reducers: '2', boundaries: 'b' }, [5, 3, 4, 2]],
  ['eight map tasks', { maps: 'abcdefghijklmnop zoo zoo\n'.repeat(8), reducers: '6' }, [24, 21, 16, 14]],
])('solves a typed job with %s', async (_, texts, expected) => {
  const problem = await solveTyped(TYPE, { partitioner: 'firstLetter', ...texts })
  expect(expectedOf(problem)).toEqual(expected)
  expectClearProblem(problem)
})

it('gives each usual mistake its own reason', async () => {
  const problem = await solveTyped(TYPE, { maps: 'a a z z z\na a a z', reducers: '2', partitioner: 'firstLetter' })
  expect(expectedOf(problem)).toEqual([9, 6, 4, 2])
  const diagnoses = gradeProblemAnswers(problem, [4, 9, 2, 6]).parts.map(({ diagnosis }) => diagnosis)
  expect(diagnoses).toEqual(
    ['sends every pair', 'on the same worker does not count', 'add up the counts', 'before the combiner runs'].map(
      (text) => expect.stringContaining(text),
    ),
  )
})

it.each([1, 2, 4821])('keeps the problem of seed %i', async (seed) => {
  const { prompt, answer } = (await loadGenerator(TYPE))(seed)
  expect({ prompt, answer }).toMatchSnapshot()
})
