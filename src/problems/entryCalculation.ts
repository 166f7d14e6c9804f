// The grammar of the calculation that a student may write beside a result:
//
//   sum     = product (("+" | "-" | "mod") product)*
//   product = power (("*" | "/") power)*
//   power   = operand ["^" power]
//   operand = ["-"] (number ["%" | noun] | symbol | [function] "(" sum ("," sum)* ")")

import { type NumberNotation, readNumber } from './entryNumbers.ts'
import { type EntryWords, isContentWord } from './entryWords.ts'

/** NaN represents a value that the text alone does not determine, such as that of "N - W + 1" or of a vector. */
type Value = number

const FUNCTIONS: Readonly<Record<string, (...values: Value[]) => Value>> = {
  max: Math.max,
  min: Math.min,
  ceil: Math.ceil,
  floor: Math.floor,
  round: Math.round,
  sqrt: Math.sqrt,
  log2: Math.log2,
  log10: Math.log10,
  ln: Math.log,
  log: () => Number.NaN,
}
const BRACKETS: Readonly<Record<string, readonly [closing: RegExp, apply: (value: Value) => Value]>> = {
  '(': [/\)/y, Number],
  '[': [/\]/y, Number],
  '⌈': [/⌉/y, Math.ceil],
  '⌊': [/⌋/y, Math.floor],
}
const NUMBER = /0x[\da-f]+|\.?\d+(?:[.,'’]\d+| \d{3}(?!\d))*(?:e[-+]?\d+)?/y
/** Between the brackets of a function or a vector, a comma separates values. */
const NUMBER_IN_LIST = /\.?\d+(?:\.\d+)?(?:e[-+]?\d+)?/y
const TIMES = /[*×·⋅]|x(?= ?[\d(])|(?<=[\d)])(?=\()/y
const MODULO = /mod(?!\p{L})|%/uy
const PERCENT = /%(?! ?[\d(])/y
const NOUN = /(?!mod(?!\p{L})|x ?[\d(])\p{L}+/uy

class CalculationReader {
  readonly #text: string
  readonly #words: EntryWords
  readonly #notation: NumberNotation
  #position = 0
  #isValid = true
  #hasOperation = false

  constructor(text: string, words: EntryWords, notation: NumberNotation) {
    this.#text = text
    this.#words = words
    this.#notation = notation
  }

  read(): Value | undefined {
    const value = this.#sum(NUMBER)
    return this.#isValid && this.#hasOperation && this.#take(/$/y) !== undefined ? value : undefined
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#position + Number(this.#text[this.#position] === ' ')
    const [token] = pattern.exec(this.#text) ?? []
    if (token !== undefined) this.#position = pattern.lastIndex
    return token
  }

  #takeOperator(pattern: RegExp): boolean {
    const isFound = this.#isValid && this.#take(pattern) !== undefined
    this.#hasOperation ||= isFound
    return isFound
  }

  #refuse(): Value {
    this.#isValid = false
    return Number.NaN
  }

  #sum(number: RegExp): Value {
    let value = this.#product(number)
    while (true) {
      if (this.#takeOperator(/\+/y)) value += this.#product(number)
      else if (this.#takeOperator(/[-–]/y)) value -= this.#product(number)
      // On paper, "5 + 4 mod 8" is the remainder of the sum.
      else if (this.#takeOperator(MODULO)) value = modulo(value, this.#product(number))
      else return value
    }
  }

  #product(number: RegExp): Value {
    let value = this.#power(number)
    while (true) {
      if (this.#takeOperator(TIMES)) value *= this.#power(number)
      else if (this.#takeOperator(/\/\//y)) value = Math.floor(value / this.#power(number))
      else if (this.#takeOperator(/[/⁄÷]/y)) value /= this.#power(number)
      else return value
    }
  }

  #power(number: RegExp): Value {
    const sign = this.#take(/-(?!-)/y) ? -1 : 1
    const base = this.#operand(number)
    return sign * (this.#takeOperator(/\^|\*\*/y) ? base ** this.#power(number) : base)
  }

  #operand(number: RegExp): Value {
    const digits = this.#take(number)
    if (digits !== undefined) return this.#withUnit(readNumber(digits, this.#notation) ?? this.#refuse())
    const name = this.#take(/\p{L}[\p{L}\d_]*/uy)
    const apply = name !== undefined && Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name] : undefined
    if (name !== undefined && apply === undefined && !this.#isVariable(name)) return this.#refuse()
    const bracket = BRACKETS[this.#take(/[([⌈⌊]/y) ?? '']
    if (bracket === undefined && apply && name?.startsWith('log')) {
      this.#hasOperation = true
      return apply(this.#operand(number))
    }
    if (bracket === undefined) return name === undefined || apply ? this.#refuse() : Number.NaN
    const isList = name === 'max' || name === 'min' || /^\d+(?:, ?\d+)+[)\]]/.test(this.#text.slice(this.#position))
    const values = [this.#sum(isList ? NUMBER_IN_LIST : number)]
    while (isList && this.#isValid && this.#take(/,/y)) values.push(this.#sum(NUMBER_IN_LIST))
    const [closing, round] = bracket
    if (this.#take(closing) === undefined) return this.#refuse()
    this.#hasOperation ||= apply !== undefined || round !== Number
    if (apply) return apply(...values)
    return name === undefined && values.length === 1 ? round(values[0] as Value) : Number.NaN
  }

  /** A hyphen between two other words is no minus sign, as in "best-case". */
  #isVariable(name: string): boolean {
    return this.#words.isSymbol(name) || (isContentWord(name) && !/\p{L}-\p{L}/u.test(this.#text))
  }

  #withUnit(value: Value): Value {
    if (this.#take(PERCENT)) return value / 100
    const noun = this.#take(NOUN)
    if (noun === undefined) return value
    // The noun of "2 shuffles + 1" does not change the value, but the "f" of "2f + 1" and the "GB" of "3 × 1 GB" do.
    if (noun.length === 1 || this.#words.isOtherUnit(noun)) return Number.NaN
    return isContentWord(noun) ? value : this.#refuse()
  }
}

const modulo = (value: Value, divisor: Value): Value => ((value % divisor) + divisor) % divisor

/** Returns undefined unless the text is a calculation, and NaN if the calculation has symbols or vectors. */
export const evaluateCalculation = (text: string, words: EntryWords, notation: NumberNotation): Value | undefined =>
  new CalculationReader(text, words, notation).read()
