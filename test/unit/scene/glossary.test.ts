import { expect, test } from 'vitest'
import { GLOSSARY_TOPICS } from '../../../src/scene/glossary/topics.ts'

test('no spelling of a term has two definitions', () => {
  const spellings = GLOSSARY_TOPICS.flatMap(({ terms }) => Object.keys(terms))
    .flatMap((term) => term.split('|'))
    .map((spelling) => spelling.toLowerCase())
  expect(spellings.length).toBeGreaterThan(100)
  expect(spellings.filter((spelling, i) => spellings.indexOf(spelling) !== i)).toEqual([])
})
