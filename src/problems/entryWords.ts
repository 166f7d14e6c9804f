import type { Quantity } from './quantity.ts'

/** Words that say nothing about the meaning of a number. */
const FILLER_WORD =
  /^(?:the|an|of|for|in|at|from|up|to|least|most|only|about|approx|exactly|total|number|no|answer|ans|result)$/
/** Words that fit any part in a label before a colon or an equals sign, as in "count = 5" and "Rmin = 5". */
const NEUTRAL_LABEL = /^(?:\p{L}?(?:min|max)|count|value|index|idx|entry)$/u
/** A shorter word is a symbol, such as R or ts. An abbreviation, such as "succ", has at least this length. */
const MIN_ABBREVIATION_LENGTH = 3

const splitWords = (text: string): string[] => text.toLowerCase().match(/\p{L}+|%/gu) ?? []

const isFormOf = (word: string, nouns: readonly string[] = []): boolean =>
  nouns.some((noun) => ['', 's', 'es', 'd'].some((ending) => noun.toLowerCase() + ending === word))

/** Decides which words belong to one part of a problem. A word of another part, such as a wrong unit, does not. */
export class EntryWords {
  readonly #quantity: Quantity
  readonly #label: string
  readonly #ownWords: readonly string[]

  constructor(label: string, quantity: Quantity = {}) {
    const { names = [], units = [], labels = [] } = quantity
    this.#quantity = quantity
    this.#label = label.toLowerCase()
    this.#ownWords = splitWords([label, ...names, ...units, ...labels].join(' '))
  }

  isName(word: string): boolean {
    return isFormOf(word, this.#quantity.names)
  }

  /** Whether the part's label has this word, such as the key "e" in "Output value for key e". */
  isInLabel(word: string): boolean {
    return splitWords(this.#label).includes(word)
  }

  /** Whether the text before a colon or an equals sign describes this part, as in "finger 3" or "succ(12)". */
  isLabel(text: string): boolean {
    const name = text.replace(/\([^()]*\)|\[[^[\]]*\]/g, ' ')
    const numbers: readonly string[] = this.#label.match(/\d+/g) ?? []
    return (
      (name.match(/\d+/g) ?? []).every((number) => numbers.includes(number)) &&
      splitWords(name).every(
        (word) => word.length < MIN_ABBREVIATION_LENGTH || NEUTRAL_LABEL.test(word) || this.#isOwn(word),
      )
    )
  }

  /** Whether the text may come directly before a number. In "Owner of key 14", "key" may not: the answer is a node. */
  canPrecedeNumber(text: string): boolean {
    const words = splitWords(text)
    const last = words.at(-1)
    if (last === undefined || this.isName(last) || FILLER_WORD.test(last)) return this.isLabel(text)
    const namesGivenValue = new RegExp(`\\b${last}s? ?(?:= )?\\d|\\bthe (?:first|last) ${last}\\b`).test(this.#label)
    const isAbbreviation = !this.#quantity.units && this.#isOwn(last)
    const isOwn = this.isInLabel(last) || isFormOf(last, this.#quantity.labels) || isAbbreviation
    return isOwn && !namesGivenValue && this.isLabel(text)
  }

  /** Whether the text may follow a number. It must have the part's unit, as in "2 failed nodes". */
  canFollowNumber(text: string): boolean {
    const words = splitWords(text).filter((word) => !FILLER_WORD.test(word))
    const hasUnit = words.some((word) => isFormOf(word, this.#quantity.units))
    return words.length === 0 || (hasUnit && words.every((word) => this.#isOwn(word)))
  }

  /** Whether the text says that there is nothing, as in "none" or "no keys". */
  meansNone(text: string): boolean {
    const [, nouns] = /^no ([\p{L} ]+)$/u.exec(text) ?? []
    return nouns === undefined
      ? /^(?:none|nothing|empty(?: set| list)?)$/.test(text)
      : splitWords(nouns).every((word) => this.#isOwn(word))
  }

  #isOwn(word: string): boolean {
    const isAbbreviationOf = (own: string) => word.length >= MIN_ABBREVIATION_LENGTH && own.startsWith(word)
    return FILLER_WORD.test(word) || isFormOf(word, this.#ownWords) || this.#ownWords.some(isAbbreviationOf)
  }
}
