import { compareNumbers, distinctItems } from '../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../engine/text/parsedInput.ts'
import { parsePastedIntegers } from '../engine/text/pastedList.ts'
import { normalizePastedText, parsePastedNumber } from '../engine/text/pastedNumber.ts'
import { formatCount, formatWithSeparators } from '../engine/text/plural.ts'
import { EntryWords } from './entryWords.ts'
import type { NumericPartInput, ProblemPart, ProblemPartValue } from './problem.ts'

type ParsedPartValue = ParsedInput<ProblemPartValue>

/** No right entry comes near this length, and the patterns below are slow on very long text. */
export const MAX_ENTRY_LENGTH = 500

/** Matches the equals sign of "R = 4", but not of the path "N8 => N42" or of "R >= 4". */
const EQUALS_SIGN = /(?<![<>!=]):?=(?![=>])|≈/
const ARROW = /[→⟶⇒➔➜]|[-–—=]+\s*>/g
const END_OF_LABEL = /:|\b(?:is|are)\b/
const CALCULATION =
  /[\d)][\p{L} ]*[-+*×·/÷^%][\p{L} (]*\d|\d[\p{L} ]*x ?\d|\b[a-z] ?[-+] ?\w|\b(?:mod|max|min|ceil|floor)\b/u
const UNROUNDED_NUMBER = /^(\d+\.\d+) ?(%?)$/
/** Matches a calculation that leads on to something else, as in "25 + 1 → 27". */
const CONTINUED_CALCULATION = /[→⟶⇒➔➜>:]|, /
/** Matches a key-value pair, such as "(e, 16)". */
const KEY_VALUE_PAIR = /[(<⟨[]\s*['"]?(\p{L}+)['"]?\s*[,:]\s*(\d+)\s*[)>⟩\]]/gu
const ENCLOSED = /^[([{<⟨"'“]([^()[\]]*)[)\]}>⟩"'”]$/
/** Splits "node 15" or "28 MB" into the words before the number, the number, and the words after it. */
const WORDS_AND_NUMBER =
  /^([\p{L} #~]*(?:(?<=\p{L})[-_.] ?)?)(0x[\da-f]+|[-+]?(?:(?<!\p{L})[.,])?\d(?:.*\d)?)([\p{L} %()]*)$/u
/** Matches "3-5", "up to 5" and "(3, 5]". */
const RANGE = /\d\s*[-–]\s*\p{L}*\d|\b(?:from|to|least|most)\b|^\(.*\]$|^\[.*\)$/u
const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ')
const ITEM_RANGE = { min: 0, max: Number.MAX_SAFE_INTEGER }

const accept = (value: ProblemPartValue): ParsedPartValue => ({ ok: true, value })

export const toSortedSet = (values: readonly number[]): number[] => distinctItems(values).sort(compareNumbers)

/**
 * Reads a student's entry. Only the value counts, so "49", "N49", "successor: 49" and "41 + 8 = 49" are the same answer.
 * A unit or label that does not belong to the part makes the entry unreadable.
 */
export function parseStudentAnswer(
  { label, input }: Pick<ProblemPart, 'label' | 'input'>,
  text: string,
): ParsedPartValue {
  if (text.length > MAX_ENTRY_LENGTH)
    return invalidInputResult(
      `Too long: ${formatWithSeparators(text.length)} characters, but the limit is ${MAX_ENTRY_LENGTH}.`,
    )
  const normalize = (typed: string) => normalizePastedText(typed).trim().toLowerCase()
  if (input.kind === 'choice') {
    const option = input.options.find((candidate) => normalize(candidate) === normalize(text))
    return option === undefined ? invalidInputResult('Choose an answer.') : accept(option)
  }
  const words = new EntryWords(label, input)
  const entry = normalize(text)
    .replace(/\s+/g, ' ')
    .replace(/[.,;!]$/, '')
    // The smallest value that satisfies "R ≥ 5" is 5.
    .replace(/≥|>=/, (sign) => (words.isInLabel('smallest') ? '=' : sign))
    .replace(KEY_VALUE_PAIR, (pair, key: string, value: string) => (words.isInLabel(key) ? ` ${value} ` : pair))
  const parsed = parseEquation(entry, words, (side) => {
    // In a list, an arrow separates items. Before one number, it ends a label, as in "key 14 → node 21".
    const [first = '', ...rest] = (input.kind === 'number' ? side.replace(ARROW, ':') : side).split(END_OF_LABEL)
    if (rest.length > 1) return invalidInputResult(describeNotation(input))
    if (rest.length > 0 && !words.isLabel(first)) return refuseWords(first, input)
    const value = (rest[0] ?? first).trim()
    return input.kind === 'number' ? parseNumber(value, input, words) : parseList(value, input, words)
  })
  return parsed.ok ? parsed : invalidInputResult(restoreCaseOfQuotation(parsed.error, text))
}

/** The parser works on lowercase text, but an error must quote the text as the student typed it. */
const restoreCaseOfQuotation = (error: string, typed: string): string =>
  error.replace(/(?<=^“)[^”]+/, (quoted) => {
    const start = typed.toLowerCase().indexOf(quoted)
    return start < 0 ? quoted : typed.slice(start, start + quoted.length)
  })

/** Whether the text is the value before rounding, or the fraction of a percentage, as in "0.991 = 99.1%". */
function isUnroundedValue(text: string, value: number): boolean {
  const [, digits, percent] = UNROUNDED_NUMBER.exec(text) ?? []
  return (percent ? [1] : [1, 100]).some((factor) => Math.abs(Number(digits) * factor - value) < 1)
}

/** Reads the one side of an equation that is a value. Each other side must be a calculation or a label of the part. */
function parseEquation(entry: string, words: EntryWords, parse: (side: string) => ParsedPartValue): ParsedPartValue {
  const sides = entry.split(EQUALS_SIGN).map((text) => ({ text: text.trim(), parsed: parse(text) }))
  const last = sides.at(-1) as (typeof sides)[number]
  const endsInCalculation =
    !last.parsed.ok && CALCULATION.test(last.text) && !CONTINUED_CALCULATION.test(last.text.replace(/\(.*\)/, ''))
  const result = endsInCalculation ? (sides.find(({ parsed }) => parsed.ok) ?? last) : last
  if (!result.parsed.ok) return result.parsed
  const value = String(result.parsed.value)
  const isWorking = (text: string) =>
    CALCULATION.test(text) || isUnroundedValue(text, Number(value)) || words.isLabel(text)
  const misfit = sides.find(({ text, parsed }) => !(parsed.ok && String(parsed.value) === value) && !isWorking(text))
  return misfit
    ? invalidInputResult(`${quoteUserInput(misfit.text)} does not fit here. Enter only the result.`)
    : result.parsed
}

/** Says what to type, such as "Enter the number of CPUs." */
function describeNotation({ kind, names: [name] = [], units: [unit] = [] }: NumericPartInput): string {
  if (kind !== 'number')
    return `Enter ${name ? `${name} numbers` : 'numbers'} separated by commas${kind === 'set' ? ', or “none”' : ''}.`
  if (unit !== undefined) return isUnitSymbol(unit) ? `Enter one number, in ${unit}.` : `Enter the number of ${unit}s.`
  return name ? `Enter one ${name} number.` : 'Enter one number.'
}

const refuseWords = (text: string, input: NumericPartInput): ParsedPartValue =>
  invalidInputResult(`${quoteUserInput(text.trim())} does not fit here. ${describeNotation(input)}`)

function parseNumber(text: string, input: NumericPartInput, words: EntryWords): ParsedPartValue {
  if (words.meansNone(text) && (input.units || words.isInLabel('none'))) return accept(0)
  const entry = text
    .replace(ENCLOSED, '$1')
    // A calculation may follow its result, as in "1620 (3 × 540)".
    .replace(/ \((.*)\)$/, (remark, inner: string) => (CALCULATION.test(inner) ? '' : remark))
    .replace(/^\p{L}+\b/u, (word) => (NUMBER_WORDS.includes(word) ? String(NUMBER_WORDS.indexOf(word)) : word))
    .trim()
  const [, before = '', digits = '', after = ''] = WORDS_AND_NUMBER.exec(entry) ?? []
  const parsed = parsePastedNumber(digits)
  if (!parsed.ok || (input.names && parsed.value < 0))
    return invalidInputResult(
      CALCULATION.test(entry) ? 'Enter the result of the calculation.' : describeNotation(input),
    )
  if (!words.canPrecedeNumber(before)) return refuseWords(before, input)
  if (!words.canFollowNumber(after)) return refuseWords(after, input)
  // Unless the part asks for decimals, "4,9" may be two numbers, and "1.620" may be 1620.
  const isAmbiguous = /^\d+,(?!\d{3}\b)\d+$|^[1-9]\d{0,2}\.\d{3}$/.test(digits) && !input.hasDecimals
  return isAmbiguous ? invalidInputResult(`${quoteUserInput(digits)} is ambiguous. Enter one whole number.`) : parsed
}

function parseList(text: string, input: NumericPartInput, words: EntryWords): ParsedPartValue {
  if (words.meansNone(text) || /^(?:∅|ø|[-–—]|\{\s*\}|\[\s*\]|\(\s*\))$/.test(text)) return accept([])
  // "3-5" could mean a range in a set, and "3 to 5" anywhere but in a path, which is a list of named things.
  const isPath = input.kind === 'list' && input.names !== undefined
  if ((input.kind === 'set' && RANGE.test(text)) || (!isPath && /\d to /.test(text)))
    return invalidInputResult('Write out every number, separated by commas.')
  const [, before = '', items = ''] = /^([\p{L} ]*)(.*)$/u.exec(text) ?? []
  if (!/\d/.test(items)) return invalidInputResult(describeNotation(input))
  if (!words.canPrecedeNumber(before)) return refuseWords(before, input)
  const numbers = items
    .replace(/(?<!\p{L})(\p{L}+)[ _#]*(?=\d|\p{L}+ ?\d)/gu, (whole, word: string) => (words.isName(word) ? ' ' : whole))
    .replaceAll('#', ' ')
    .replace(ARROW, ',')
    .replace(/\b(?:then|to|and)\b|(?<=\d)\s*[-–](?=\s*\d)/g, ',')
  const [unknown] = /[\p{L}\d]*\p{L}[\p{L}\d]*/u.exec(numbers.replace(/\b0x[\da-f]+\b/g, '')) ?? []
  if (unknown !== undefined) return refuseWords(unknown, input)
  // The items are small numbers, so a comma never separates thousands.
  const parsed = parsePastedIntegers(numbers.replaceAll(',', ', '), ITEM_RANGE)
  return parsed.ok && input.kind === 'set' ? accept(toSortedSet(parsed.value)) : parsed
}

const isUnitSymbol = (unit: string): boolean => unit === '%' || unit === 'MB'

/** Writes a value with its noun or unit, such as "node 15" or "28 MB", to show the student how an entry was read. */
export function formatValueWithUnit({ input }: Pick<ProblemPart, 'input'>, value: ProblemPartValue): string {
  if (input.kind === 'choice' || typeof value === 'string') return String(value)
  const { names: [name] = [], units: [unit] = [] } = input
  if (typeof value === 'number' && unit !== undefined)
    return unit === '%' ? `${value}%` : isUnitSymbol(unit) ? `${value} ${unit}` : formatCount(value, unit)
  const values = [value].flat()
  if (values.length === 0) return 'none'
  return `${name ? `${name}${values.length > 1 ? 's' : ''} ` : ''}${values.join(', ')}`
}
