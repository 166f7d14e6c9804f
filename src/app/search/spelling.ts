import SearchableMap from 'minisearch/SearchableMap'
import { splitIntoWords } from './searchTerms.ts'

/** How often each word occurs. It holds whole words, because a typo in a word's ending changes its stem. */
export type Vocabulary = SearchableMap<number>

const MAX_COMPLETIONS = 4
/** A shorter word with one typo is usually another word. */
const MIN_LENGTH_FOR_ONE_TYPO = 5
const MIN_LENGTH_FOR_TWO_TYPOS = 8

export const createVocabulary = (counts: Iterable<[string, number]> = []): Vocabulary => SearchableMap.from(counts)

export function addToVocabulary(vocabulary: Vocabulary, text: string): void {
  for (const word of splitIntoWords(text)) if (/^\p{L}+$/u.test(word)) vocabulary.update(word, (count = 0) => count + 1)
}

/** Returns the most frequent words that start with these letters. */
export const completeWord = (vocabulary: Vocabulary, start: string): string[] =>
  [...vocabulary.atPrefix(start)]
    .sort(([, a], [, b]) => b - a)
    .slice(0, MAX_COMPLETIONS)
    .map(([word]) => word)

const sortLetters = (word: string): string => word.split('').sort().join('')

/** Returns the nearest words. People rarely mistype the first letter, and swapped letters count as one typo. */
export function correctWord(vocabulary: Vocabulary, typed: string): string[] {
  const allowed = Number(typed.length >= MIN_LENGTH_FOR_ONE_TYPO) + Number(typed.length >= MIN_LENGTH_FOR_TWO_TYPOS)
  if (allowed === 0) return []
  const candidates = [...vocabulary.fuzzyGet(typed, 2)]
    .filter(([word]) => word[0] === typed[0])
    .map(([word, [, distance]]) => ({ word, typos: sortLetters(word) === sortLetters(typed) ? 1 : distance }))
  const fewest = Math.min(allowed, ...candidates.map(({ typos }) => typos))
  return candidates.filter(({ typos }) => typos === fewest).map(({ word }) => word)
}
