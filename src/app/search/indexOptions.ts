import type { Options } from 'minisearch'
import type { SearchDocument } from './searchEntry.ts'
import { listStems } from './searchTerms.ts'

/** The build writes the index with these options, and the page must read it with the same options. */
export const SEARCH_INDEX_OPTIONS: Options<SearchDocument> = {
  fields: ['name', 'context', 'about', 'text'],
  storeFields: ['name'],
  tokenize: listStems,
  processTerm: (stem) => stem,
  // A query is already split into stems.
  searchOptions: { tokenize: (stem) => [stem], boost: { name: 2.2, context: 1.1, about: 1.2 } },
}
