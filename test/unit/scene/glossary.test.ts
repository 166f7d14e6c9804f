import { expect, test } from 'vitest'
import { glossaryTermName } from '../../../src/scene/glossary/terms.ts'
import { GLOSSARY_TOPICS } from '../../../src/scene/glossary/topics.ts'

test('no spelling of a term has two definitions', () => {
  const spellings = GLOSSARY_TOPICS.flatMap(({ terms }) => Object.keys(terms))
    .flatMap((term) => term.split('|'))
    .map((spelling) => spelling.toLowerCase())
  expect(spellings.length).toBeGreaterThan(100)
  expect(spellings.filter((spelling, i) => spellings.indexOf(spelling) !== i)).toEqual([])
})

test('the manual has the same glossary as the page', async () => {
  const sections = GLOSSARY_TOPICS.map(({ title, terms }) => {
    const entries = Object.entries(terms).map(([term, meaning]) => `- **${glossaryTermName(term)}**: ${meaning}`)
    return `## ${title}\n\n${entries.join('\n')}\n`
  })
  const header =
    '# Glossary\n\n<!-- Edit src/scene/glossary/, then run: npx vitest run test/unit/scene/glossary.test.ts -u -->\n'
  await expect([header, ...sections].join('\n')).toMatchFileSnapshot('../../../docs/glossary.md')
})
