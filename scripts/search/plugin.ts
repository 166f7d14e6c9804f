import MiniSearch from 'minisearch'
import type { Plugin } from 'vite'
import { SEARCH_INDEX_OPTIONS } from '../../src/app/search/indexOptions.ts'
import { SEARCH_KIND_LABELS, type SearchDocument } from '../../src/app/search/searchEntry.ts'
import { addToVocabulary, createVocabulary } from '../../src/app/search/spelling.ts'
import { SYNONYM_GROUPS } from '../../src/app/search/vocabulary.ts'
import { findById } from '../../src/engine/text/collections.ts'
import { COURSE_TOPICS } from '../../src/labs/catalog.ts'
import { readLectures } from '../lectureOutlinesPlugin.ts'
import type { IndexedEntry } from './indexedEntry.ts'
import { listLectureEntries } from './lectureEntries.ts'
import { listGlossaryEntries, listManualEntries } from './referenceEntries.ts'
import { numberSharedContent } from './sharedContent.ts'
import { listTopicEntries } from './topicEntries.ts'

const MODULE_ID = 'virtual:search-index'

function toDocument(
  { kind, topic, title, name, question = '', section, about = [], passages }: IndexedEntry,
  id: number,
): SearchDocument {
  const context = new Set([
    findById(COURSE_TOPICS, topic)?.title,
    title.replace(name, ''),
    section,
    SEARCH_KIND_LABELS[kind],
  ])
  return {
    id,
    name,
    context: [...context].join(' '),
    question,
    about: about.join(' '),
    text: passages.map(({ text }) => text).join(' '),
  }
}

async function generateSearchModule(): Promise<string> {
  const indexed = [
    ...(await Promise.all(COURSE_TOPICS.map(listTopicEntries))).flat(),
    ...readLectures().flatMap(listLectureEntries),
    ...listGlossaryEntries(),
    ...listManualEntries(),
  ]
  const index = new MiniSearch(SEARCH_INDEX_OPTIONS)
  const documents = indexed.map(toDocument)
  index.addAll(documents)
  const vocabulary = createVocabulary()
  for (const text of [...documents.flatMap(Object.values), ...SYNONYM_GROUPS]) addToVocabulary(vocabulary, String(text))
  const contents = numberSharedContent(indexed)
  const entries = indexed.map(({ name: _name, section: _section, about: _about, shows: _shows, ...entry }, i) => ({
    ...entry,
    content: contents[i],
  }))
  // A browser parses JSON faster than the same data as JavaScript.
  const toLiteral = (value: unknown) => JSON.stringify(JSON.stringify(value))
  return [
    `export const entries = JSON.parse(${toLiteral(entries)})`,
    `export const wordCounts = JSON.parse(${toLiteral([...vocabulary])})`,
    `export const indexJson = ${toLiteral(index)}`,
  ].join('\n')
}

/** A Vite plugin that builds the search index from the lessons, the lectures, the glossary and the manual. */
export const searchIndexPlugin = (): Plugin => ({
  name: 'search-index',
  resolveId: (id) => (id === MODULE_ID ? `\0${id}` : undefined),
  load: (id) => (id === `\0${MODULE_ID}` ? generateSearchModule() : undefined),
})
