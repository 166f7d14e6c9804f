import { expect, test } from 'vitest'
import { divideAndConquerFacts } from '../../../../src/page-models/threads/divide-and-conquer/facts.ts'
import {
  countLetterInParts,
  LETTER_COUNT_LINES,
} from '../../../../src/page-models/threads/divide-and-conquer/letterCount.ts'

test('K7: three workers each count in two lines, and each result appears only after its phase', async () => {
  expect(await divideAndConquerFacts('phase=partition')).toMatchObject({ lines: [2, 2, 2], counts: null, total: null })
  expect(await divideAndConquerFacts('phase=compute')).toMatchObject({ counts: [5, 5, 7], total: null })
  expect(await divideAndConquerFacts('phase=combine')).toMatchObject({ counts: [5, 5, 7], total: 17 })
})

test.each([1, 2, 3, 4, 7])(
  'K7: with %i workers, the parts cover the text and the result equals a direct count',
  (workers) => {
    const { parts, total } = countLetterInParts(LETTER_COUNT_LINES, 'i', workers)
    expect(parts.flatMap(({ lines }) => lines)).toEqual(LETTER_COUNT_LINES)
    expect(total).toBe(LETTER_COUNT_LINES.join(' ').match(/i/gi).length)
  },
)
