import type MiniSearch from 'minisearch'
import type { SearchResult } from 'minisearch'
import { descendingBy, distinctItems } from '../../engine/text/collections.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import type { SearchDocument } from './searchEntry.ts'
import { listStems, listSynonymStems, splitIntoWords, stemWord } from './searchTerms.ts'
import { completeWord, correctWord, type Vocabulary } from './spelling.ts'

export type SearchIndex = MiniSearch<SearchDocument>

const SYNONYM_WEIGHT = 0.7
const MAX_LENGTH_OF_UNFINISHED_WORD = 3
/** A result must match this share of the query, in which a rare word counts more than a common word. */
const MIN_MATCHED_SHARE = 0.45

/** One word of a query, and the documents that contain it or its synonyms. */
export interface QueryWord {
  readonly hits: ReadonlyMap<SearchDocument['id'], SearchResult>
  /** The stems in the index that match the word. */
  readonly stems: ReadonlySet<string>
  readonly rarity: number
}

function lookUpWord(index: SearchIndex, vocabulary: Vocabulary, word: string, isBeingTyped: boolean): QueryWord {
  const find = (stem: string, weight: number) => index.search(stem, { boostTerm: () => weight })
  const findWithSynonyms = (stem: string) => [
    ...find(stem, 1),
    ...listSynonymStems(stem).flatMap((other) => find(other, SYNONYM_WEIGHT)),
  ]
  const found = findWithSynonyms(stemWord(word))
  const isUnknown = found.length === 0
  // A known word is meant as it is, unless it is so short that the user is probably still typing.
  if (word.length > 1 && (isUnknown || (isBeingTyped && word.length <= MAX_LENGTH_OF_UNFINISHED_WORD))) {
    const toStems = (words: readonly string[]) => distinctItems(words.map(stemWord))
    found.push(...toStems(completeWord(vocabulary, word)).flatMap((stem) => find(stem, isUnknown ? 1 : 0.4)))
    if (isUnknown) found.push(...toStems(correctWord(vocabulary, word)).flatMap(findWithSynonyms))
  }
  // The best match of each document comes last, and so stays in the map.
  const hits = new Map(found.sort((a, b) => a.score - b.score).map((hit) => [hit.id, hit]))
  // A word that no document has still counts, but it must not hide the matches of the other words.
  const rarity = hits.size === 0 ? 2 : Math.log(1 + index.documentCount / hits.size)
  return { hits, stems: new Set(found.flatMap(({ terms }) => terms)), rarity }
}

/** Returns a function that looks up the words of a query. It remembers them, because a key changes only one word. */
export function createQueryReader(index: SearchIndex, vocabulary: Vocabulary): (query: string) => QueryWord[] {
  const known = new Map<string, QueryWord>()
  return (query) =>
    distinctItems(splitIntoWords(query)).map((word) => {
      const isBeingTyped = query.toLowerCase().endsWith(word)
      const key = `${word} ${isBeingTyped}`
      const result = known.get(key) ?? lookUpWord(index, vocabulary, word, isBeingTyped)
      known.set(key, result)
      return result
    })
}

const stemsOfTexts = new Map<string, readonly string[]>()

/** The same titles and sentences are read again after every key. */
export const listStemsOfKnownText = (text: string): readonly string[] =>
  getOrCompute(stemsOfTexts, text, () => listStems(text))

/** Returns the rarity of the query's words that a text contains. */
export function weighMatchedWords(text: string, words: readonly QueryWord[]): number {
  const stems = listStemsOfKnownText(text)
  return words.reduce((sum, word) => sum + (stems.some((stem) => word.stems.has(stem)) ? word.rarity : 0), 0)
}

export interface RankedDocument {
  readonly id: SearchDocument['id']
  readonly score: number
  /** The share of the query that the document matches, from 0 to 1. */
  readonly share: number
  /** Whether the document matches enough of the query to be listed. */
  readonly isMatch: boolean
}

/** Only the best documents can gain a place by their titles, and reading a title takes time. */
const MAX_CANDIDATES = 40

/** Orders the documents that contain any of the words. `weightOf` says how much a document is preferred. */
export function rankDocuments(
  words: readonly QueryWord[],
  weightOf: (id: SearchDocument['id']) => number,
): RankedDocument[] {
  const totalRarity = words.reduce((sum, { rarity }) => sum + rarity, 0)
  const sums = new Map<SearchDocument['id'], { name: string; score: number; rarity: number }>()
  for (const { hits, rarity } of words) {
    for (const [id, { name, score }] of hits) {
      const sum = sums.get(id) ?? { name, score: 0, rarity: 0 }
      sums.set(id, { name, score: sum.score + score, rarity: sum.rarity + rarity })
    }
  }
  const shareOfName = (name: string) => {
    const stems = listStemsOfKnownText(name)
    return stems.filter((stem) => words.some((word) => word.stems.has(stem))).length / Math.max(1, stems.length)
  }
  return [...sums]
    .map(([id, { name, score, rarity }]) => {
      const share = rarity / totalRarity
      return { id, name, score: score * share ** 2 * weightOf(id), share, isMatch: share >= MIN_MATCHED_SHARE }
    })
    .sort(descendingBy('score'))
    .slice(0, MAX_CANDIDATES)
    .map(({ name, ...ranked }) => {
      const isNamed = shareOfName(name) ** 2 * (weighMatchedWords(name, words) / totalRarity)
      return { ...ranked, score: ranked.score * (1 + isNamed) }
    })
    .sort(descendingBy('score'))
}
