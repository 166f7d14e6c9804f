import { expect, it } from 'vitest'
import { explainWrongShufflePairCount } from '../../../src/problems/mapreduce/shuffleMistakes.ts'
import { gradeProblemAnswers } from '../../../src/problems/marking.ts'
import type { ProblemPartValue } from '../../../src/problems/problem.ts'
import { loadGenerator } from './support.ts'

type Mistakes = Record<string, [part: number, value: ProblemPartValue]>

// The given values of these seeds are pinned in chord.test.ts and shuffle.test.ts.
const CASES: [type: string, seed: number, mistakes: Mistakes][] = [
  [
    'chord-owner',
    1,
    {
      'nearest node': [0, 54],
      predecessor: [1, 50],
      'skips a node at the key': [2, 46],
      'no wrap-around': [3, 60],
      'the key itself': [4, 15],
    },
  ],
  [
    'chord-fingers',
    1,
    {
      'skips a node at the start': [2, 29],
      'no wrap-around to the first node': [3, 29],
      'numbered from 1': [3, 27],
      'one power of two too many': [3, 9],
      'sum without modulo': [4, 39],
      'highest node for a sum beyond the ring': [4, 29],
      'start instead of node': [4, 7],
      'predecessor, or numbered from 1': [4, 3],
    },
  ],
  [
    'chord-lookup',
    1,
    {
      'successor instead of finger': [0, 2],
      'finger that is not the farthest': [0, 14],
      'node that is no finger': [0, 26],
      'predecessor as owner': [1, 26],
      'no starting node': [2, [22, 26, 29]],
      'stops at the predecessor': [2, [54, 22, 26]],
      'stops early': [2, [54, 22]],
      'passes the key': [2, [54, 22, 36]],
      'includes the reply': [2, [54, 22, 26, 29, 54]],
    },
  ],
  ['chord-lookup', 4821, { 'skips the owner': [2, [43, 60, 4, 32]] }],
  [
    'chord-join',
    1,
    {
      'predecessor as successor': [0, 3],
      'successor as predecessor': [1, 17],
      'keys after the new node': [2, [12, 16]],
      'omits the key at the new node': [2, [5, 7]],
      'key of another node': [2, [1, 5, 7, 9]],
      'every ID of the range': [2, [4, 5, 6, 7, 8, 9]],
      'only the predecessor’s table': [3, [3]],
      'no wrap-around': [3, [1, 3]],
      'the successor’s table': [3, [1, 3, 17, 22, 31]],
      'the new node’s table': [3, [1, 3, 9, 22, 31]],
      'an unchanged table': [3, [1, 3, 19, 22, 31]],
    },
  ],
  [
    'mapreduce-shuffle',
    2,
    {
      'reducers numbered from 1': [0, 2],
      'hash without modulo': [0, 100],
      'ignores the combiner': [1, [5, 6, 7, 9]],
      'combines across map tasks': [1, [27]],
      'values of one map task': [1, [11]],
      'counts the values': [2, 2],
      'sum of one map task': [2, 16],
      'pairs before the combiner': [3, 6],
      'pairs of one key, or the number of keys': [3, 2],
    },
  ],
  [
    'mapreduce-shuffle',
    4821,
    {
      'assumes a combiner for the values': [1, [2, 24]],
      'values of all keys': [1, [2, 5, 7, 8, 9]],
      'counts the keys': [3, 2],
      'pairs of one key, or assumes a combiner': [3, 4],
    },
  ],
]

it.each(CASES)('%s, seed %i, gives each usual mistake its own reason', async (type, seed, mistakes) => {
  const problem = (await loadGenerator(type))(seed)
  const reasons = Object.entries(mistakes).map(([name, [part, value]]) => {
    const values = problem.parts.map(({ expected }) => expected).with(part, value)
    return [name, gradeProblemAnswers(problem, values).parts[part]?.diagnosis]
  })
  expect(reasons.filter(([, reason]) => reason === undefined)).toEqual([])
  expect(new Set(reasons.map(([, reason]) => reason)).size).toBe(reasons.length)
  expect(Object.fromEntries(reasons)).toMatchSnapshot()
})

it('names the pairs of one key as the mistake if no other mistake gives that number', () => {
  const pairs = ['a', 'a', 'a', 'b', 'b'].map((key) => [key, 1] as const)
  const task = { mapOutputs: [pairs], reducers: 1, combiner: false, key: 'a' }
  const answer = { reducer: 0, values: [1, 1, 1], output: 3, pairCount: 5 }
  expect(explainWrongShufflePairCount(task, answer, 3)).toContain('only the pairs with key a')
})
