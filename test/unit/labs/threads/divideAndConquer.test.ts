import { expect, test } from 'vitest'
import {
  countLetterInParts,
  SAMPLE_TEXT_FOR_LETTER_COUNT,
} from '../../../../src/page-models/threads/divide-and-conquer/letterCount.ts'
import { computeDivideAndConquerPageResults } from '../../../../src/page-models/threads/divide-and-conquer/pageResults.ts'

test('K7: three workers each count in two lines, and each result appears only after its phase', async () => {
  expect(await computeDivideAndConquerPageResults('phase=partition')).toMatchObject({
    lines: [2, 2, 2],
    counts: null,
    total: null,
  })
  expect(await computeDivideAndConquerPageResults('phase=compute')).toMatchObject({ counts: [5, 5, 7], total: null })
  expect(await computeDivideAndConquerPageResults('phase=combine')).toMatchObject({ counts: [5, 5, 7], total: 17 })
})

test.each([1, 2, 3, 4, 7])(
  'K7: with %i workers, the parts cover the text and the result equals a direct count',
  (workers) => {
    const { parts, total } = countLetterInParts(SAMPLE_TEXT_FOR_LETTER_COUNT, 'i', workers)
    expect(parts.flatMap(({ lines }) => lines)).toEqual(SAMPLE_TEXT_FOR_LETTER_COUNT)
    expect(total).toBe(SAMPLE_TEXT_FOR_LETTER_COUNT.join(' ').match(/i/gi).length)
  },
)
