// The grammar of an entry. Whatever it does not describe is unreadable, so it needs no list of hedges.
//
//   entry  = side (sign side)*      All values and calculations must agree, and a label comes before the result.
//   sign   = "=" | "≈" | ":" | "is" | "→"
//   side   = label | calculation | number | list
//   number = [name] digits [unit] ["(" calculation ")"]
//   list   = item (separator item)*, perhaps in one pair of brackets
//   item   = [name] digits | calculation "=" digits

import { compareNumbers, distinctItems } from '../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../engine/text/parsedInput.ts'
import { removeListMarkers } from '../engine/text/pastedList.ts'
import { evaluateCalculation } from './entryCalculation.ts'
import { type NumberNotation, readNumber, roundsTo } from './entryNumbers.ts'
import type { EntryWords } from './entryWords.ts'
import type { NumericPartInput } from './problem.ts'
import { isPercentage, isUnitSymbol } from './quantity.ts'

export type NumericValue = number | readonly number[]

/** `bareDigits` holds the result as it was typed, if that is one number without a % sign. */
type ParsedValue<Value> = ParsedInput<Value> & { readonly bareDigits?: string }

/** Everything that decides how a text is read. */
export interface EntryContext {
  readonly input: NumericPartInput
  readonly words: EntryWords
  readonly notation: NumberNotation
}

const OUTSIDE_BRACKETS = String.raw`(?![^(]*\))`
/** Matches the equals sign of "R = 4", but not of the path "N8 => N42" or of "R >= 4". */
const SIGNS = String.raw`(?<![<>!=]):?==?(?![=>])|≈|:|\b(?:is|are|equals|takes|needs)\b`
const SIGN_BEFORE_LIST = new RegExp(`(${SIGNS})${OUTSIDE_BRACKETS}`)
/** In a list, an arrow separates items. Before one number, it is a sign, as in "key 14 → node 21". */
const SIGN_BEFORE_NUMBER = new RegExp(`(${SIGNS}|[→⟶⇒➔➜]|[-–—]+>)${OUTSIDE_BRACKETS}`)
const BRACKET_PAIRS = ['()', '[]', '{}', '<>', '⟨⟩', '〈〉', '""', "''", '“”', '‘’', '„“']
/** Splits "node 15" or "28 MB" into the words before the number, the number, and the rest. "N-1" is a calculation. */
const WORDS_AND_NUMBER =
  /^([\p{L} ]*?)(?:#|(?<=\p{L})_|(?<=\p{L}{2})-|(?<!\p{L})|(?=\d))(0x[\da-f]+|[-+]?[.,]?\d(?:[.,'’_ ]?\d)*(?:e[-+]?\d+|\^-?\d+)?)(.*)$/u
const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ')
const EMPTY_LIST = /^(?:∅|ø|[-–—]|\{ ?\}|\[ ?\]|\( ?\))$/
const ITEM = /(0x[\da-f]+|\d+)/
/** Splits the text before an item into a separator and the item's name. */
const SEPARATOR_AND_NAME =
  /^ ?((?:[,;、|&] ?)?(?:and then |and |then |to )?|[→⟶⇒➔➜] ?|[-–—=]* ?> ?|[-–] ?)([\p{L} ]*)[#_]?$/u
const ORDERED_SEPARATOR = /[→⟶⇒➔➜>]|then/
/** These separators also write a range, as in "3-5" and "3 to 5". */
const RANGE_SEPARATOR = /^[-–]$|to$/

export const toSortedSet = (values: readonly number[]): number[] => distinctItems(values).sort(compareNumbers)

/** Rounding keeps 0.07 from becoming 7.000000000000001%. */
export const toPercent = (fraction: number): number => Number((100 * fraction).toPrecision(15))

/** Says what to type, such as "Enter the number of CPUs." */
function describeNotation({ kind, names: [name] = [], units: [unit] = [] }: NumericPartInput): string {
  if (kind !== 'number')
    return `Enter ${name ? `${name} numbers` : 'numbers'} separated by commas${kind === 'set' ? ', or “none”' : ''}.`
  if (unit !== undefined) return isUnitSymbol(unit) ? `Enter one number, in ${unit}.` : `Enter the number of ${unit}s.`
  return name ? `Enter one ${name} number.` : 'Enter one number.'
}

const refuse = (text: string, { input }: EntryContext): ParsedInput<never> =>
  invalidInputResult(
    `${text.trim() && `${quoteUserInput(text.trim())} does not fit here. `}${input.advice ?? describeNotation(input)}`,
  )

const WRONG_CALCULATION = invalidInputResult('The calculation does not give this result. Enter only the result.')

const removeBrackets = (text: string): string =>
  BRACKET_PAIRS.includes(`${text[0]}${text.at(-1)}`) ? text.slice(1, -1).trim() : text

const calculate = (text: string, { words, notation }: EntryContext): number | undefined =>
  evaluateCalculation(text, words, notation)

/** A percentage may be the result of its fraction, as in "1/3 ≈ 33.3%". */
const givesResult = (exact: number, result: NumericValue, { input }: EntryContext): boolean =>
  typeof result === 'number' && (roundsTo(exact, result) || (isPercentage(input) && roundsTo(100 * exact, result)))

/** Reads a normalized entry in one notation. */
export function readEntry(entry: string, context: EntryContext): ParsedValue<NumericValue> {
  const { input, words } = context
  const isNumber = input.kind === 'number'
  const pieces = isNumber
    ? entry.split(SIGN_BEFORE_NUMBER)
    : replaceCalculatedItems(entry, context).split(SIGN_BEFORE_LIST)
  const sides = pieces.flatMap((piece, i) => {
    if (i % 2 === 1) return []
    const text = piece.trim()
    const parsed: ParsedValue<NumericValue> = isNumber ? readOneNumber(text, context) : readList(text, context)
    return { text, parsed, nextSign: pieces[i + 1], calculated: parsed.ok ? undefined : calculate(text, context) }
  })
  const last = sides.at(-1) as (typeof sides)[number]
  if (!last.parsed.ok && last.calculated === undefined) return last.parsed
  const result = sides.findLast(({ parsed }) => parsed.ok)
  if (!result?.parsed.ok) return isNumber ? invalidInputResult('Enter the result of the calculation.') : last.parsed
  const { value } = result.parsed
  // Where decimals are an answer, "4.2 ≈ 4" offers two answers.
  const isRounded = !input.hasDecimals || input.significantDigits !== undefined
  for (const [i, { text, parsed, nextSign, calculated }] of sides.entries()) {
    if (text === result.text) continue
    if (calculated !== undefined) {
      if (!Number.isNaN(calculated) && !givesResult(calculated, value, context)) return WRONG_CALCULATION
    } else if (parsed.ok) {
      // In "14 → 21", the key of the question labels its node.
      if (isNumber && i === 0 && words.isGivenKey(text) && /^:$|[→⟶⇒➔➜>]/.test(nextSign ?? '')) continue
      const isItsFraction =
        isPercentage(input) &&
        parsed.bareDigits !== undefined &&
        result.parsed.bareDigits === undefined &&
        toPercent(Number(parsed.value)) === value
      const isUnrounded =
        isRounded && !Number.isInteger(parsed.value) && givesResult(Number(parsed.value), value, context)
      const isSame = String(parsed.value) === String(value) || isUnrounded || isItsFraction
      if (!isSame || !/[=≈]/.test(nextSign ?? ''))
        return invalidInputResult('The entry has more than one answer. Enter only the result.')
    } else {
      const isLabel = i < sides.indexOf(result) && (text === '' ? i === 0 : words.isLabel(text))
      if (!isLabel) return refuse(text, context)
      // After a calculation, "≈" means rounding. After a label, it means "about".
      if (nextSign === '≈') return refuse(nextSign, context)
    }
  }
  return result.parsed
}

function readOneNumber(text: string, context: EntryContext): ParsedValue<number> {
  const { input, words, notation } = context
  if (words.meansNone(text) && (input.units || input.canBeNone)) return { ok: true, value: 0 }
  const entry = removeBrackets(text).replace(/\p{L}+/u, (word) =>
    NUMBER_WORDS.includes(word) ? String(NUMBER_WORDS.indexOf(word)) : word,
  )
  const [, before = '', digits = '', rest = ''] = WORDS_AND_NUMBER.exec(entry) ?? []
  const value = readNumber(digits, notation)
  if (value === undefined || (value < 0 && (before.trim() !== '' || !input.hasDecimals) && input.names))
    return refuse(digits, context)
  if (!words.canPrecedeNumber(before)) return refuse(before, context)
  // A calculation may follow its result, as in "1620 (3 × 540)".
  const [, unit = '', remark = ''] = /^( ?\(\p{L}+\)|[^(]*) \(=? ?(.*)\)$/u.exec(rest) ?? []
  const calculated = calculate(remark, context)
  const after = calculated === undefined || Number.isNaN(calculated) ? rest : unit
  if (!words.canFollowNumber(after)) return refuse(after, context)
  if (after !== rest && !givesResult(calculated as number, value, context)) return WRONG_CALCULATION
  return { ok: true, value, bareDigits: /%|percent/.test(after) ? undefined : digits }
}

/** Turns "8 + 1 = 9, 8 + 2 = 10" into "9, 10". A calculation that does not give its result stays. */
const replaceCalculatedItems = (entry: string, context: EntryContext): string =>
  entry.replace(/(?<=^|[,;:])([^,;:=]+)= ?(\d+) ?(?=$|[,;])/g, (whole, calculation: string, result: string) =>
    calculate(calculation.trim(), context) === Number(result) ? ` ${result}` : whole,
  )

/** Mixed separators make groups, as in the two lists "1, 2; 1, 3" and the pairs "9 → 14, 12 → 21". */
function isOneSequence(separators: readonly string[]): boolean {
  const isStep = (separator: string) => ORDERED_SEPARATOR.test(separator) || RANGE_SEPARATOR.test(separator)
  const inner = /(?:and|&)$/.test(separators.at(-1) ?? '') ? separators.slice(0, -1) : separators
  return separators.every(isStep) || distinctItems(inner).length <= 1
}

function readList(text: string, context: EntryContext): ParsedInput<readonly number[]> {
  const { input, words } = context
  if (words.meansNone(text) || EMPTY_LIST.test(text)) return { ok: true, value: [] }
  const [, opening = '', rest = ''] =
    /^((?:\p{L}+ )*)(.*)$/u.exec(removeListMarkers(text).replace(/ +/g, ' ').trim()) ?? []
  const pieces = removeBrackets(rest).split(ITEM)
  const values = pieces.filter((_, i) => i % 2 === 1).map(Number)
  const [first = '', ...gaps] = pieces.filter((_, i) => i % 2 === 0)
  const end = gaps.pop()
  if (end === undefined || !values.every(Number.isSafeInteger)) return refuse('', context)
  const start = (opening + first).replace(/[#_]$/, '')
  if (!words.canPrecedeNumber(input.isPath ? start.replace(/^from /, '') : start)) return refuse(start, context)
  const separators: string[] = []
  for (const [i, gap] of gaps.entries()) {
    const [, separator, name = ''] = SEPARATOR_AND_NAME.exec(gap) ?? []
    // A name needs a separator before it, because the "n" of "2n3" is no name.
    if (separator === undefined || (name.trim() !== '' && (!words.isName(name.trim()) || /^\p{L}/u.test(gap))))
      return refuse(/^\p{L}/u.test(gap) ? values[i] + gap.replace(/\P{L}.*/u, '') : gap.replace(/^ ?[,;]/, ''), context)
    separators.push(separator.trim())
  }
  if (end !== '') return refuse(end, context)
  if (!isOneSequence(separators)) return invalidInputResult('Write one list, with commas between all its numbers.')
  const isSet = input.kind === 'set'
  const isChain = separators.length > 1 && separators.every((separator) => RANGE_SEPARATOR.test(separator))
  const mayBeRange =
    separators.some((separator) => RANGE_SEPARATOR.test(separator)) && !input.isPath && (isSet || !isChain)
  const isPair = values.length === 2 && first === '' && /^[([]/.test(rest)
  const isWholeInterval = rest.startsWith('[') && values[1] === Number(values[0]) + 1
  // A set of nodes or keys is often an interval of the ring.
  const mayBeInterval = isSet && input.names !== undefined && !input.isNeverInterval && isPair && !isWholeInterval
  if (mayBeRange || (isSet && separators.some((separator) => ORDERED_SEPARATOR.test(separator))))
    return invalidInputResult('Write out every number, separated by commas.')
  if (mayBeInterval)
    return invalidInputResult(`${quoteUserInput(rest)} could be an interval. Write out every number, without brackets.`)
  return { ok: true, value: isSet ? toSortedSet(values) : values }
}
