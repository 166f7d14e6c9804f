import { describe, expect, it } from 'vitest'
import { expectReadableTexts } from './figureChecks.ts'
import { expectHeadlinesShown } from './keyStepChecks.ts'
import { loadGenerator, testProblemType } from './support.ts'

interface Given {
  mapOutputs: [string, number][][]
  reducers: number
  combiner: boolean
  key: string
}

const HASHES: Record<string, number> = { a: 97, b: 98, c: 99, d: 100, e: 101, f: 102 }

function solve({ mapOutputs, reducers, combiner, key }: Given) {
  const reducerOf = (letter: string) => (HASHES[letter] as number) % reducers
  const sent = mapOutputs.flatMap((pairs) => {
    const sums = new Map<string, number>()
    for (const [letter, value] of pairs) sums.set(letter, (sums.get(letter) ?? 0) + value)
    return combiner ? [...sums] : pairs
  })
  const values = sent.flatMap(([letter, value]) => (letter === key ? [value] : [])).sort((a, b) => a - b)
  const answer = {
    reducer: reducerOf(key),
    values,
    output: values.reduce((sum, value) => sum + value),
    pairCount: sent.filter(([letter]) => reducerOf(letter) === reducerOf(key)).length,
  }
  return { answer, parts: Object.values(answer) }
}

describe('the shuffle problem', () => {
  testProblemType<Given>('mapreduce-shuffle', solve, (problem) => {
    const given = problem.given as Given
    const { values, pairCount } = solve(given).answer
    // The values are entered as a set, which cannot hold a value twice.
    expect(new Set(values).size).toBe(values.length)
    expect(pairCount).toBeGreaterThan(values.length)
    expect(solve({ ...given, combiner: !given.combiner }).answer.values).not.toEqual(values)
    expectHeadlinesShown(problem)
    expectReadableTexts(problem.draw(), `seed ${problem.seed}`)
    expectReadableTexts(problem.draw([]), `seed ${problem.seed}`)
  })

  // Worksheets and links name a problem by its seed, so these values must never change.
  it.each([
    [
      1,
      {
        mapOutputs: [
          [
            ['f', 6],
            ['b', 2],
            ['e', 8],
            ['f', 9],
          ],
          [
            ['e', 7],
            ['b', 3],
            ['e', 5],
            ['c', 3],
          ],
          [
            ['f', 5],
            ['b', 6],
            ['f', 3],
            ['b', 2],
          ],
        ],
        reducers: 2,
        combiner: true,
        key: 'e',
      },
      { reducer: 1, values: [8, 12], output: 20, pairCount: 3 },
    ],
    [
      2,
      {
        mapOutputs: [
          [
            ['f', 6],
            ['b', 6],
            ['d', 5],
            ['d', 6],
          ],
          [
            ['b', 6],
            ['a', 6],
            ['b', 3],
            ['f', 4],
          ],
          [
            ['d', 9],
            ['a', 6],
            ['d', 7],
            ['b', 8],
          ],
        ],
        reducers: 3,
        combiner: true,
        key: 'd',
      },
      { reducer: 1, values: [11, 16], output: 27, pairCount: 4 },
    ],
    [
      4821,
      {
        mapOutputs: [
          [
            ['b', 9],
            ['b', 7],
            ['b', 8],
            ['e', 5],
          ],
          [
            ['a', 7],
            ['c', 6],
            ['e', 8],
            ['a', 1],
          ],
          [
            ['b', 2],
            ['c', 5],
            ['a', 7],
            ['a', 1],
          ],
        ],
        reducers: 3,
        combiner: false,
        key: 'b',
      },
      { reducer: 2, values: [2, 7, 8, 9], output: 26, pairCount: 6 },
    ],
  ])('keeps the problem of seed %i', async (seed, given, answer) => {
    const problem = (await loadGenerator('mapreduce-shuffle'))(seed)
    expect([problem.given, problem.answer]).toEqual([given, answer])
  })
})
