import { stemmer } from 'stemmer'
import { FILLER_WORDS, SYNONYM_GROUPS } from './vocabulary.ts'

const OPERAND = String.raw`(?:\b[a-z]\b|\b\d+\b)`
/** Matches "W + R > N" with any spacing. */
const FORMULA = new RegExp(String.raw`${OPERAND}(?:\s*(?:[<>]=|[+<>=≤≥])\s*${OPERAND})+`, 'g')
/** A slide's number means nothing without its noun. */
const NUMBERED_ITEM = /\b(slide|lecture)s?\s*(\d+)/g
/** The field writes these names as one word. */
const SPLIT_NAMES = /\b(name|data|chunk|look|map|power|hand)[\s-](node|server|up|reduce|point|in)(?=s?\b)/g
const WORD = /[\p{L}\p{N}]+/gu

/** A formula is found by each of its sums and comparisons, so "W + R > N" is also a part of "R + W > N + 1". */
function listTermsOfFormula(formula: string): string[] {
  const compact = formula.replaceAll(/\s/g, '').replaceAll('<=', '≤').replaceAll('>=', '≥')
  const parts = compact.split(/([<>=≤≥])/).map((part) => part.split('+').sort().reverse().join('+'))
  const sums = parts.filter((part) => part.includes('+'))
  return parts.length > 1 ? [...sums, parts.join('')] : sums
}

/** Splits a text into its formulas and meaningful words, in lower case and without accents. */
export function splitIntoWords(text: string): string[] {
  const plain = text
    .normalize('NFD')
    .replaceAll(/\p{M}|['’]/gu, '')
    .toLowerCase()
    .replaceAll(NUMBERED_ITEM, '$1$2')
    .replaceAll(/\blook(?:s|ed|ing)(?= up\b)/g, 'look')
    .replaceAll(SPLIT_NAMES, '$1$2')
  const formulas = (plain.match(FORMULA) ?? []).flatMap(listTermsOfFormula)
  return [...formulas, ...(plain.replaceAll(FORMULA, ' ').match(WORD) ?? []).filter((word) => !FILLER_WORDS.has(word))]
}

/** The index and the query are converted alike, so a rule may also change a word that is not British. */
const toAmericanSpelling = (word: string): string =>
  word
    .replace(/(?<=\p{L}{3}[iy])s(?=(e[ds]?|ing|ations?|ab\p{L}+)$)/u, 'z')
    .replace(/(?<=\p{L}{3})our/u, 'or')
    .replace(/(?<=\p{L}{2}t)re(?=s?$)/u, 'er')

export const stemWord = (word: string): string => (/^\p{L}+$/u.test(word) ? stemmer(toAmericanSpelling(word)) : word)

const SYNONYMS_BY_STEM = new Map(
  SYNONYM_GROUPS.flatMap((group) => {
    const stems = [...new Set(group.map(stemWord))]
    return stems.map((stem) => [stem, stems.filter((other) => other !== stem)] as const)
  }),
)

export const listSynonymStems = (stem: string): readonly string[] => SYNONYMS_BY_STEM.get(stem) ?? []

export const listStems = (text: string): string[] => splitIntoWords(text).map(stemWord)
