import { describe, expect, it } from 'vitest'
import type { ProblemFigure } from '../../../src/problems/figure.ts'
import type { PracticeProblem } from '../../../src/problems/problem.ts'
import { changesOfJoin, fingersOf, ownerOf, pathOf, type Ring } from './directChord.ts'
import { expectReadableTexts, textsOf } from './figureChecks.ts'
import { expectHeadlinesShown } from './keyStepChecks.ts'
import { loadGenerator, testProblemType, wrongValuesFor } from './support.ts'

type FingerGiven = Ring & { node: number }
type OwnerGiven = Ring & { keys: number[] }
type LookupGiven = Ring & { from: number; key: number }
type JoinGiven = Ring & { keys: number[]; joining: number }

/** Checks the figures, and that the unsubmitted figure shows only the nodes, the tick at ID 0 and `givenKeys`. */
function checkFigures(problem: PracticeProblem, givenKeys: number[] = []): void {
  const name = `seed ${problem.seed}`
  const { nodes } = problem.given as Ring
  const numbers = textsOf(problem.draw()).flatMap(({ text }) => (/\d/.test(text) ? [Number(text)] : []))
  expect(new Set([0, ...numbers]), name).toEqual(new Set([0, ...nodes, ...givenKeys]))
  expectReadableTexts(problem.draw(), name)
  expectReadableTexts(problem.draw(problem.parts.map((part) => wrongValuesFor(part)[0])), name)
  problem.parts.forEach((_, wrong) => {
    const values = problem.parts.map(({ expected }, i) => (i === wrong ? nodes[problem.seed % nodes.length] : expected))
    expectReadableTexts(problem.draw(values), name)
  })
}

/** Counts the labels beside the ring. A label without a free position would be missing. */
function countLabels(figure: ProblemFigure): number {
  return textsOf(figure).filter(({ text, anchor }) => anchor === 'middle' && Number.isNaN(Number(text))).length
}

describe('the Chord problems', () => {
  testProblemType<OwnerGiven>(
    'chord-owner',
    (given) => {
      const owners = given.keys.map((key) => ownerOf(given, key))
      return { answer: owners, parts: owners }
    },
    (problem) => {
      const { nodes, keys } = problem.given as OwnerGiven
      expect(new Set(problem.answer as number[]).size).toBe(5)
      expect(Math.max(...keys)).toBeGreaterThan(Math.max(...nodes))
      expect(keys.some((key) => nodes.includes(key))).toBe(true)
      expect(problem.scenario.beats).toMatchObject(Array(6).fill({ show: { fingers: false } }))
      expectHeadlinesShown(problem)
      checkFigures(problem)
    },
  )

  testProblemType<FingerGiven>(
    'chord-fingers',
    (given) => ({ answer: fingersOf(given, given.node), parts: fingersOf(given, given.node) }),
    (problem) => {
      const { bits, node } = problem.given as FingerGiven
      const differentFingers = new Set(problem.answer as number[]).size
      expect(differentFingers).toBeGreaterThanOrEqual(3)
      expect(node + 2 ** (bits - 1)).toBeGreaterThanOrEqual(2 ** bits)
      for (let wrong = 0; wrong < bits; wrong++) {
        const figure = problem.draw((problem.answer as number[]).with(wrong, node))
        // Each finger has a label, and so has the start of the wrong finger.
        expect(countLabels(figure), `seed ${problem.seed}`).toBe(differentFingers + 1)
      }
      expectHeadlinesShown(problem)
      checkFigures(problem)
    },
  )

  testProblemType<LookupGiven>(
    'chord-lookup',
    (given) => {
      const path = pathOf(given, given.from, given.key)
      return { answer: path, parts: [path[1] as number, ownerOf(given, given.key), path] }
    },
    (problem) => {
      const { from, key } = problem.given as LookupGiven
      const hops = (problem.answer as number[]).length - 1
      expect(hops).toBeGreaterThanOrEqual(3)
      expect(key).toBeLessThan(from)
      expectHeadlinesShown(problem)
      checkFigures(problem, [key])
      const path = problem.answer as number[]
      const [, ...hopSteps] = problem.scenario.beats as { at: string }[]
      for (let hop = 0; hop < hops; hop++)
        expect(problem.parts[2]?.findStepOfMistake?.(path.with(hop + 1, from))).toBe(hopSteps[hop]?.at)
    },
  )

  testProblemType<JoinGiven>(
    'chord-join',
    (given) => {
      const answer = changesOfJoin(given, given.keys, given.joining)
      return { answer, parts: Object.values(answer) }
    },
    (problem) => {
      const { nodes, keys } = problem.given as JoinGiven
      const { movedKeys, changedTables } = problem.answer as ReturnType<typeof changesOfJoin>
      expect(Math.min(movedKeys.length, changedTables.length, nodes.length - changedTables.length)).toBeGreaterThan(1)
      expectHeadlinesShown(problem)
      checkFigures(problem, keys)
    },
  )

  // Worksheets and links name a problem by its seed, so these values must never change.
  it.each([
    [
      'chord-owner',
      1,
      { bits: 6, nodes: [2, 6, 19, 35, 46, 50, 54, 60], keys: [56, 53, 35, 62, 15] },
      [60, 54, 35, 2, 19],
    ],
    [
      'chord-owner',
      2,
      { bits: 6, nodes: [1, 5, 15, 26, 37, 42, 54, 61], keys: [63, 5, 43, 41, 19] },
      [1, 5, 54, 42, 26],
    ],
    ['chord-owner', 4821, { bits: 5, nodes: [2, 6, 11, 15, 17, 27], keys: [13, 30, 27, 3, 7] }, [15, 2, 27, 6, 11]],
    ['chord-fingers', 1, { bits: 5, nodes: [3, 9, 13, 15, 17, 23, 27, 29], node: 23 }, [27, 27, 27, 3, 9]],
    ['chord-fingers', 2, { bits: 6, nodes: [9, 19, 37, 40, 43, 58], node: 58 }, [9, 9, 9, 9, 19, 37]],
    ['chord-fingers', 4821, { bits: 5, nodes: [1, 3, 10, 20, 22, 25, 27, 30], node: 22 }, [25, 25, 27, 30, 10]],
    [
      'chord-lookup',
      1,
      { bits: 6, nodes: [2, 5, 14, 22, 26, 29, 36, 39, 45, 54], from: 54, key: 27 },
      [54, 22, 26, 29],
    ],
    ['chord-lookup', 2, { bits: 6, nodes: [2, 11, 14, 25, 35, 38, 47, 51, 61], from: 35, key: 22 }, [35, 11, 14, 25]],
    ['chord-lookup', 4821, { bits: 6, nodes: [4, 17, 32, 36, 43, 52, 57, 60, 63], from: 43, key: 10 }, [43, 60, 4, 17]],
    [
      'chord-join',
      1,
      { bits: 5, nodes: [1, 3, 17, 19, 22, 31], keys: [1, 5, 7, 9, 12, 16, 20, 29], joining: 9 },
      { successor: 17, predecessor: 3, movedKeys: [5, 7, 9], changedTables: [1, 3, 22, 31] },
    ],
    [
      'chord-join',
      2,
      { bits: 5, nodes: [3, 12, 14, 17, 20, 28], keys: [4, 9, 11, 16, 19, 21, 29, 31], joining: 10 },
      { successor: 12, predecessor: 3, movedKeys: [4, 9], changedTables: [3, 20, 28] },
    ],
    [
      'chord-join',
      4821,
      { bits: 5, nodes: [5, 7, 12, 22, 27, 29, 31], keys: [2, 5, 12, 14, 17, 19, 21, 28], joining: 17 },
      { successor: 22, predecessor: 12, movedKeys: [14, 17], changedTables: [5, 7, 12, 29, 31] },
    ],
  ])('%s keeps the problem of seed %i', async (type, seed, given, answer) => {
    const problem = (await loadGenerator(type))(seed)
    expect([problem.given, problem.answer]).toEqual([given, answer])
  })
})
