import { indexJson } from 'virtual:search-index'
import MiniSearch from 'minisearch'
import { SEARCH_INDEX_OPTIONS } from './indexOptions.ts'
import type { SearchDocument } from './searchEntry.ts'

export const index: MiniSearch<SearchDocument> = MiniSearch.loadJSON(indexJson, SEARCH_INDEX_OPTIONS)
