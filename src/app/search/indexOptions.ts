import type { Options } from 'minisearch'
import type { SearchDocument } from './searchEntry.ts'
import { listStems } from './searchTerms.ts'

/** A long lesson explains a word at least as well as a short one, so length counts less than by default. */
const BM25 = { k: 1.2, b: 0.35, d: 0.5 }

/** The build writes the index with these options, and the page must read it with the same options. */
export const SEARCH_INDEX_OPTIONS: Options<SearchDocument> = {
  fields: ['name', 'question', 'context', 'about', 'text'],
  storeFields: ['name'],
  tokenize: listStems,
  processTerm: (stem) => stem,
  // A query is already split into stems.
  searchOptions: { tokenize: (stem) => [stem], boost: { name: 1.8, question: 1.5, about: 1.1 }, bm25: BM25 },
}
