import { describe, expect, it } from 'vitest'
import { gradeProblemAnswers } from '../../../src/problems/marking.ts'
import type { ProblemPart } from '../../../src/problems/problem.ts'
import { createProblemRandomGenerator } from '../../../src/problems/problemRandom.ts'

describe('gradeProblemAnswers', () => {
  const common = { label: '', explanation: '', at: 'end' }
  const parts: ProblemPart[] = [
    { ...common, input: { kind: 'number' }, expected: 17, diagnose: (value) => (value === 6 ? 'before' : undefined) },
    { ...common, input: { kind: 'list' }, expected: [8, 42] },
    { ...common, input: { kind: 'set' }, expected: [8, 42] },
  ]

  it('ignores the order of a set', () => {
    expect(gradeProblemAnswers({ parts }, [17, [8, 42], [42, 8]])).toMatchObject({ isCorrect: true, correctCount: 3 })
  })

  it('marks each part separately and diagnoses a usual mistake', () => {
    expect(gradeProblemAnswers({ parts }, [6, [42, 8], [8, 42]])).toEqual({
      parts: [{ isCorrect: false, diagnosis: 'before' }, { isCorrect: false }, { isCorrect: true }],
      correctCount: 1,
      isCorrect: false,
    })
  })
})

describe('createProblemRandomGenerator', () => {
  const draw = (type: string, seed: number) => createProblemRandomGenerator(type, seed).distinctIntegers(6, 0, 63)

  it('depends on the type and the seed, and on nothing else', () => {
    expect(draw('a', 1)).toEqual(draw('a', 1))
    expect(draw('a', 1)).not.toEqual(draw('a', 2))
    expect(draw('a', 1)).not.toEqual(draw('b', 1))
  })

  it('includes both ends of a range, and shuffles without losing an item', () => {
    const random = createProblemRandomGenerator('a', 1)
    expect(random.distinctIntegers(3, 4, 6)).toEqual([4, 5, 6])
    expect(random.shuffle([1, 2, 3, 4, 5]).sort((a, b) => a - b)).toEqual([1, 2, 3, 4, 5])
  })
})
