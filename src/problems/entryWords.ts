import { MEASURING_UNITS, type Quantity } from './quantity.ts'

/** The words that may start a value, because they leave it exact. */
const OPENING = /^(?:(?:exactly|only|just|a total of|in total|total|answer|result|the)(?: |$))*/
const CLOSING = /(?:^| )(?:in total|total|exactly|only)$/
/** The words that fit the label of any part, as in "count = 5". */
const NEUTRAL_LABEL = /^(?:answer|ans|result|total|number|count|value|index|idx|entry|it|there|#)$/
/** The words that may join the nouns of a label, as in "the owner of key 14". */
const CONNECTIVE = /^(?:the|an|of|for|in|at|from|to|my)$/
/** The name of a variable, such as R, n1, R_min or ts. */
const SYMBOL = /^(?:\p{L}(?:_?(?:\d+|min|max)|_\p{L})?|ts|vc|lc|id|rf)$/u
/**
 * The words that relate or qualify, and name nothing. A question lends its other words to the answer, so a question
 * with "not" or "at least" does not make "not 2" or "at least: 2" readable.
 */
const FUNCTION_WORDS = new Set(
  `about above after all almost also and any approx approximately are around before below between both but can circa
  could did do does each either estimate every except fewer greater guess has have how if is larger least less likely
  many max maximum may maybe might min minimum minus more most much must near nearly neither never no none nor not or
  other over per perhaps plus possible possibly probably rough roughly should smaller some than that think under unless
  until up what when whether which will without would`.split(/\s+/),
)
/** An abbreviation, such as "succ", has at least this length. */
const MIN_ABBREVIATION_LENGTH = 3

const splitWords = (text: string): string[] => text.toLowerCase().match(/\p{L}+|%/gu) ?? []

export const isContentWord = (word: string): boolean =>
  word.length > 1 && !FUNCTION_WORDS.has(word) && !CONNECTIVE.test(word)

const isFormOf = (word: string, nouns: readonly string[] = []): boolean =>
  nouns.some((noun) => ['', 's', 'es', 'd'].some((ending) => noun.toLowerCase() + ending === word))

const isFormOrAbbreviationOf = (word: string, nouns: readonly string[]): boolean =>
  isFormOf(word, nouns) ||
  (word.length >= MIN_ABBREVIATION_LENGTH && isContentWord(word) && nouns.some((noun) => noun.startsWith(word)))

/** The vocabulary of one entry. Any other word, such as a wrong unit or "maybe", makes the entry unreadable. */
export class EntryWords {
  readonly #quantity: Quantity
  readonly #label: string
  /** The nouns of the part itself. They may be next to the number. */
  readonly #ownWords: readonly string[]
  /** The words that may be in a label. */
  readonly #labelWords: readonly string[]

  constructor(label: string, quantity: Quantity) {
    const { names = [], units = [], labels = [], headline = '' } = quantity
    this.#quantity = quantity
    this.#label = `${label} ${headline}`.trim().toLowerCase()
    const listNouns = (text: string) =>
      splitWords(text).filter((word) => isContentWord(word) && !this.isOtherUnit(word))
    this.#ownWords = [...listNouns(label), ...splitWords([...names, ...units, ...labels].join(' '))]
    this.#labelWords = [...this.#ownWords, ...listNouns(headline)]
  }

  /** Whether the text names the kind of thing that is asked for, as "node" and "map tasks" can. */
  isName(text: string): boolean {
    return isFormOf(text, this.#quantity.names)
  }

  /** Whether the word is the key that the part asks about, such as "e" in "Output value for key e". */
  isKey(word: string): boolean {
    return splitWords(this.#label).some((own, i, all) => own === word && all[i - 1] === 'key')
  }

  /** Whether the part asks for the node of this key, as "Which node stores key 14?" does for "14". */
  isGivenKey(digits: string): boolean {
    const keys: readonly string[] = this.#label.match(/(?<=\b(?:key |k))\d+/g) ?? []
    return this.isName('node') && keys.includes(digits)
  }

  isSymbol(word: string): boolean {
    return SYMBOL.test(word) || isFormOrAbbreviationOf(word, this.#labelWords)
  }

  /** Whether the word is a unit of measurement, but not that of the part. */
  isOtherUnit(word: string): boolean {
    return MEASURING_UNITS.some((spellings) => isFormOf(word, spellings)) && !isFormOf(word, this.#quantity.units)
  }

  /** Whether the text describes this part, as "finger 3", "R" and "succ(12)" can. */
  isLabel(text: string): boolean {
    const name = text.replace(/(?<=[\p{L}\d]) ?[([]([\p{L}\d +^%-]+)[)\]]/gu, (whole, argument: string) =>
      splitWords(argument).every((word) => word === 'mod' || this.#isLabelWord(word)) ? '' : whole,
    )
    const tokens = name.split(' ')
    const givenNumbers: readonly string[] = this.#label.match(/\d+/g) ?? []
    const isGivenNumber = (token: string, i: number) =>
      i > 0 && givenNumbers.includes(token) && !/^\d/.test(tokens[i - 1] ?? '')
    return tokens.every(
      (token, i) =>
        this.#isLabelWord(token) || isGivenNumber(token, i) || (CONNECTIVE.test(token) && i < tokens.length - 1),
    )
  }

  /** Whether the text may come directly before a number. In "Owner of key 14", "key" may not: the answer is a node. */
  canPrecedeNumber(text: string): boolean {
    const phrase = text.trim().replace(OPENING, '')
    if (phrase === '' || this.isName(phrase)) return true
    const words = phrase.split(' ')
    const last = words.at(-1) ?? ''
    if (!words.every((word) => isFormOrAbbreviationOf(word, this.#ownWords))) return false
    if (this.isName(last)) return true
    const { units, labels = [] } = this.#quantity
    const namesGivenValue = isFormOf(last, this.#label.match(/\p{L}+(?= ?(?:= )?\d)/gu) ?? [])
    const subject = this.#ownWords.slice(0, units ? 0 : 1)
    return !namesGivenValue && isFormOrAbbreviationOf(last, [...subject, ...labels.map((one) => one.toLowerCase())])
  }

  /** Whether the text may follow a number. It must have the part's unit, as in "2 failed nodes". */
  canFollowNumber(text: string): boolean {
    const { units } = this.#quantity
    const phrase = text
      .trim()
      .replace(CLOSING, '')
      .replace(/^\((.+)\)$/, '$1')
    if (phrase === '' || isFormOf(phrase, units)) return true
    const words = phrase.split(' ')
    return words.some((word) => isFormOf(word, units)) && words.every((word) => isFormOf(word, this.#ownWords))
  }

  /** Whether the text says that there is nothing, as in "none" or "no keys". */
  meansNone(text: string): boolean {
    const [, nouns] = /^no ([\p{L} ]+)$/u.exec(text) ?? []
    return nouns === undefined
      ? /^(?:none|nothing|empty(?: set| list)?)$/.test(text)
      : nouns.split(' ').every((word) => isFormOf(word, this.#ownWords))
  }

  #isLabelWord(word: string): boolean {
    return this.isKey(word) || NEUTRAL_LABEL.test(word) || this.isSymbol(word)
  }
}
