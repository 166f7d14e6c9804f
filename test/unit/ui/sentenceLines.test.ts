import { expect, test } from 'vitest'
import { planSentenceLines } from '../../../src/ui/narration/sentenceLines.ts'

const FIRST = 'A read from any two replicas returns V14.'
const SECOND = 'At least one of the two has the update.'

test.each([
  ['both sentences fit into one line', 50, { maxCount: 1, breaks: [false] }],
  ['each sentence fits into a line', 25, { maxCount: 2, breaks: [true] }],
  ['a break would add a line', 15, { maxCount: 3, breaks: [false] }],
])('the second sentence starts a line only if the paragraph gets no taller: %s', (_, width_em, lines) => {
  expect(planSentenceLines([`${FIRST} ${SECOND}`], width_em)).toEqual(lines)
})

test('only the first mention of a node has the width of a chip', () => {
  const countLines = (nodes) =>
    planSentenceLines(
      nodes.flatMap((node) => [{ node }, ' ']),
      6,
    ).maxCount
  expect([countLines([1, 1, 1, 1, 1, 1]), countLines([1, 2, 3, 4, 5, 6])]).toEqual([1, 2])
})
