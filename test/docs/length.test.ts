import { expect, test } from 'vitest'
import { fillRegions, regionNames } from '../../scripts/field-tables/pages.ts'
import { PAGE_PATHS, readPage } from './support/pages.ts'

const MAX_WORDS = 50_000

/** A word is a run of characters between spaces that has a letter or a digit, so a table's `|` is not a word. */
function countWrittenWords(markdown: string): number {
  const emptyRegions = new Map(regionNames(markdown).map((name) => [name, '']))
  const written = fillRegions(markdown, emptyRegions).replace(/<!--.*?-->/g, '')
  return written.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length
}

test('the count includes tables and code, but no generated text', () => {
  const generated = '<!-- generated: config chord -->\nnot counted\n<!-- end generated -->'
  expect(countWrittenWords(`# One\n\n| two | 3 |\n| --- | --- |\n\n${generated}\n\n\`four()\``)).toBe(4)
})

test('the README and the manual have at most 50,000 words together', () => {
  const paths = PAGE_PATHS.filter((path) => path === 'README.md' || path.startsWith('docs/'))
  const total = paths.reduce((sum, path) => sum + countWrittenWords(readPage(path).text), 0)
  expect(total).toBeLessThanOrEqual(MAX_WORDS)
})
