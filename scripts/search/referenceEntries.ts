import { readdirSync, readFileSync } from 'node:fs'
import { lexer, type Token, type Tokens } from 'marked'
import { COURSE_TOPICS } from '../../src/labs/catalog.ts'
import { glossaryTermName } from '../../src/scene/glossary/terms.ts'
import { GLOSSARY_TOPICS } from '../../src/scene/glossary/topics.ts'
import { plainTextOf } from '../manual/html.ts'
import { anchorOf, type Heading } from '../manual/markdown.ts'
import { formatTitleWithTopic, type IndexedEntry } from './indexedEntry.ts'

export const listGlossaryEntries = (): IndexedEntry[] =>
  GLOSSARY_TOPICS.flatMap(({ title, terms }) =>
    Object.entries(terms).map(([spellings, text]): IndexedEntry => {
      const term = glossaryTermName(spellings)
      const topic = COURSE_TOPICS.find((one) => one.title === title)?.id
      return {
        kind: 'definition',
        topic,
        title: term.replace(/^\p{Ll}(?=[\p{Ll} -]*$)/u, (first) => first.toUpperCase()),
        name: term,
        source: topic === undefined ? title : undefined,
        target: { term: spellings },
        passages: [{ text }],
        about: spellings.split('|'),
      }
    }),
  )

/** The index has its own definitions, and students do not look for the pages about developing the app. */
const UNSEARCHED_PAGES = ['README.md', 'glossary.md', 'architecture.md', 'testing.md', 'speed.md']

const textOf = (token: Token | undefined): string =>
  plainTextOf(token && 'tokens' in token ? (token.tokens ?? []) : []).replaceAll(/\s+/g, ' ')

/** Returns the names of the controls and formats in a block: its bold text, and the first column of a table. */
const listLabels = (block: Token): string[] => [
  ...(block.raw.match(/\*\*[^*]+\*\*/g) ?? []),
  ...(block.type === 'table' ? (block as Tokens.Table).rows.map(([first]) => first?.text ?? '') : []),
]

/** Returns one entry for each heading of the manual, with the paragraph that follows it. */
export function listManualEntries(): IndexedEntry[] {
  const files = readdirSync('docs').filter((file) => file.endsWith('.md') && !UNSEARCHED_PAGES.includes(file))
  return files.flatMap((file) => {
    const manual = file.replace('.md', '')
    const blocks = lexer(readFileSync(`docs/${file}`, 'utf8')).filter(({ type }) => type !== 'space')
    const headings: Heading[] = []
    return blocks.flatMap((block, i): IndexedEntry | [] => {
      if (block.type !== 'heading') return []
      const name = textOf(block)
      const anchor = anchorOf(name, headings)
      headings.push({ depth: block.depth, id: anchor, text: name })
      const text = blocks[i + 1]?.type === 'paragraph' ? textOf(blocks[i + 1]) : ''
      const end = blocks.findIndex(({ type }, j) => j > i && type === 'heading')
      const section = blocks.slice(i + 1, end < 0 ? undefined : end)
      return {
        kind: 'manual',
        about: section.flatMap(listLabels),
        topic: COURSE_TOPICS.find((topic) => (topic.manual ?? topic.id) === manual)?.id,
        title: formatTitleWithTopic(headings[0]?.text ?? '', name),
        name,
        target: { manual, anchor: block.depth === 1 ? undefined : anchor },
        passages: text === '' ? [] : [{ text }],
      }
    })
  })
}
