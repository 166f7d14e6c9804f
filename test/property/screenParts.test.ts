import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { findTextLayout, TEXT_AREAS } from '../../src/engine/lecture/screenTextLayout.ts'
import { splitScreenText } from '../../src/engine/lecture/splitScreenText.ts'
import { createKeyStepArbitrary, listGeneratedWords } from './textScreenArbitraries.ts'

const areas = fc.constantFrom(...Object.values(TEXT_AREAS))

test('the parts of a body have all its words in order, and each part fits', async () => {
  await fc.assert(
    fc.asyncProperty(createKeyStepArbitrary(), areas, async ({ body }, area) => {
      const parts = splitScreenText(body, area)
      const inOrder = ({ paragraph, list, code }: (typeof parts)[number]) => listGeneratedWords([paragraph, list, code])
      expect(parts.flatMap(inOrder)).toEqual(inOrder(body))
      expect(parts.filter((part) => findTextLayout(part, area) === undefined)).toEqual([])
      expect(parts.filter(({ image }) => image)).toHaveLength(body.image ? 1 : 0)
    }),
    { numRuns: 15 },
  )
})

test.for([
  ['a text without spaces', '节点'.repeat(300)],
  ['many short lines', 'a\n'.repeat(300)],
  ['formulas', '$WWWWWWWW + WWWWWWWW$ '.repeat(27)],
])('a paragraph with %s is divided without a loss, and never inside a formula', ([, paragraph = '']) => {
  const pieces = splitScreenText({ paragraph }, TEXT_AREAS.page).map((part) => part.paragraph ?? '')
  expect(pieces.length).toBeGreaterThan(1)
  expect(pieces.join('').replace(/\s/g, '')).toBe(paragraph.replace(/\s/g, ''))
  expect(pieces.filter((piece) => piece.split('$').length % 2 === 0)).toEqual([])
})
