import { expect, test } from 'vitest'
import { truncateLongWords } from '../../../src/ui/narration/truncateLongWords.ts'

test.for([
  ['the RDD “squares_of_all_numbers”, because', 'the RDD “squares_of_all…”, because'],
  ['the RDD “squares_of_all_numbers” again', 'the RDD “squares_of_all…” again'],
  ['Read https://example.org/a/b.', 'Read https://example….'],
])('a truncated word keeps the punctuation after it: %s', ([text, expected]) => {
  expect(truncateLongWords(text)).toBe(expected)
})
