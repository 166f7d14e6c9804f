import { withoutAmbiguousPoint } from '../engine/lecture/questionEntry.ts'
import { distinctItems } from '../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../engine/text/parsedInput.ts'
import { normalizePastedText } from '../engine/text/pastedNumber.ts'
import { formatCount, formatWithSeparators } from '../engine/text/plural.ts'
import { type NumericValue, readEntry, toPercent } from './entryGrammar.ts'
import { findLastAmbiguousNumber, type NumberNotation, replaceAmbiguousNumber } from './entryNumbers.ts'
import { normalizeCurrency, toLowerCaseExceptOtherUnits } from './entryUnits.ts'
import { EntryWords } from './entryWords.ts'
import type { NumericPartInput, ProblemPart, ProblemPartValue } from './problem.ts'
import { withPrefixOfPart } from './problem.ts'
import { isPercentage, isUnitSymbol } from './quantity.ts'

/** One meaning of an ambiguous number. */
export interface EntryReading {
  /** The ambiguous digits in a spelling that has only this meaning. */
  readonly label: string
  /** The whole entry with that spelling. */
  readonly text: string
}

/** An entry with an ambiguous number is unreadable, and has the `readings` from which the student can choose. */
export type ParsedEntry = ParsedInput<ProblemPartValue> & { readonly readings?: readonly EntryReading[] }

/** No right entry comes near this length, and the grammar's patterns are slow on very long text. */
export const MAX_ENTRY_LENGTH = 500

/** Matches a key-value pair, such as "(e, 16)". */
const KEY_VALUE_PAIR = /[(<⟨[]\s*['"]?(\p{L}+)['"]?\s*[,:]\s*(\d+)\s*[)>⟩\]]/gu
/**
 * Match the part of a list that could also be one number, such as "1,536" or "1 536". In "1,12,123", the first comma
 * shows what the others mean, but nobody writes an item as "024".
 */
const GROUPED_DIGITS = [
  /(?<![\d\p{L}]|\d,)[1-9]\d{0,2}(?:,\d{3})+(?!,?\d)/u,
  /(?<![\d\p{L}]|\d )[1-9]\d{0,2}(?: \d{3})+(?! ?\d)/u,
  /(?<![\d\p{L}])[1-9]\d{0,2}[, ]0\d\d(?!\d)/u,
]

const normalize = (text: string): string => normalizePastedText(text).replace(/\s+/g, ' ').trim()

function listNotations({ kind, hasDecimals = false, significantDigits, names }: NumericPartInput): NumberNotation[] {
  // A percentage is below 1,000, and "12,123" where a node is asked for names two nodes.
  const hasThousands = kind === 'number' && significantDigits === undefined && (hasDecimals || names === undefined)
  const separators = hasThousands ? ([',', '.'] as const) : [undefined]
  return separators.map((thousands) => ({ thousands, hasDecimalComma: hasDecimals }))
}

/** A growth of 1,250% or 12,500% occurs, but nobody gives such a percentage to five digits, as in 99,875%. */
const isImplausiblePercentage = (value: NumericValue): boolean =>
  typeof value === 'number' && Math.abs(value) > 10_000 && value % 10 !== 0

const askWhichIsMeant = (digits: string, readings: readonly EntryReading[]): ParsedEntry => ({
  ok: false,
  error: `${quoteUserInput(digits)} is ambiguous. Do you mean ${readings.map(({ label }) => `“${label}”`).join(' or ')}?`,
  readings,
})

/**
 * Reads a student's entry if it has exactly one reading. Only the value counts, so "49", "N49", "successor: 49" and
 * "41 + 8 = 49" are the same answer. The reading never depends on the correct answer.
 */
export function parseStudentAnswer({ label, input }: Pick<ProblemPart, 'label' | 'input'>, text: string): ParsedEntry {
  if (text.length > MAX_ENTRY_LENGTH)
    return invalidInputResult(
      `Too long: ${formatWithSeparators(text.length)} characters, but the limit is ${MAX_ENTRY_LENGTH}.`,
    )
  const typed = normalize(text)
  if (input.kind === 'choice') {
    const value = input.options.find((option) => normalize(option).toLowerCase() === typed.toLowerCase())
    return value === undefined ? invalidInputResult('Choose an answer.') : { ok: true, value }
  }
  const ambiguity = input.kind === 'number' ? undefined : findAmbiguityInList(typed)
  if (ambiguity) return ambiguity
  const words = new EntryWords(label, input)
  const copiedLabel = `${normalize(label).toLowerCase()}:`
  const entry = normalizeCurrency(toLowerCaseExceptOtherUnits(typed, input.units), input.units)
    .slice(typed.toLowerCase().startsWith(copiedLabel) ? copiedLabel.length : 0)
    // "3!" could be a factorial.
    .replace(/[.,;]$|(?<![\d)])!$/, '')
    .replace(KEY_VALUE_PAIR, (pair, key: string, value: string) => (words.isKey(key) ? value : pair))
  const results = listNotations(input).map((notation) => readEntry(entry, { input, words, notation }))
  const readable = results.filter((result) => result.ok)
  const plausible = readable.filter(({ value }) => !(isPercentage(input) && isImplausiblePercentage(value)))
  const candidates = plausible.length > 0 ? plausible : readable
  const [parsed = results[0] as (typeof results)[number]] = candidates
  if (!parsed.ok) return invalidInputResult(restoreCaseOfQuotation(parsed.error, typed))
  if (distinctItems(candidates.map(({ value }) => String(value))).length === 1) {
    const { value, bareDigits } = parsed
    const isFraction = typeof value === 'number' && value !== 0 && Math.abs(value) <= 1
    return input.mayBeFraction && isFraction && bareDigits !== undefined
      ? askWhichPercentageIsMeant(typed, bareDigits, value)
      : { ok: true, value }
  }
  const digits = findLastAmbiguousNumber(typed.toLowerCase()) ?? typed
  const spellings = [digits.replace(/[.,]/, ''), `${digits.replace(',', '.')}0`]
  return askWhichIsMeant(
    digits,
    spellings.map((spelling) => ({ label: spelling, text: replaceAmbiguousNumber(typed, digits, spelling) })),
  )
}

function askWhichPercentageIsMeant(typed: string, digits: string, value: number): ParsedEntry {
  // A label or a calculation before the number stays in the entry.
  const start = typed.endsWith(digits) ? typed.slice(0, -digits.length) : ''
  return askWhichIsMeant(
    digits,
    [value, toPercent(value)].map((percent) => ({
      label: `${percent}%`,
      text: `${start}${withoutAmbiguousPoint(String(percent))}%`,
    })),
  )
}

function findAmbiguityInList(typed: string): ParsedEntry | undefined {
  const match = GROUPED_DIGITS.map((pattern) => pattern.exec(typed)).find(Boolean)
  if (!match) return undefined
  const { 0: digits, index } = match
  const spellings = ['', ', '].map((separator) => digits.replace(/\D/g, separator))
  return askWhichIsMeant(
    digits,
    spellings.map((label) => ({ label, text: typed.slice(0, index) + label + typed.slice(index + digits.length) })),
  )
}

/** The grammar works on lowercase text, but an error must quote the text as the student typed it. */
const restoreCaseOfQuotation = (error: string, typed: string): string =>
  error.replace(/(?<=^“)[^”]+/, (quoted) => {
    const start = typed.toLowerCase().indexOf(quoted)
    return start < 0 ? quoted : typed.slice(start, start + quoted.length)
  })

/** Writes a value with its noun or unit, such as "node 15" or "28 MB", to show the student how an entry was read. */
export function formatValueWithUnit({ input }: Pick<ProblemPart, 'input'>, value: ProblemPartValue): string {
  if (input.kind === 'choice' || typeof value === 'string') return String(value)
  const { names: [name] = [], units: [unit] = [] } = input
  if (typeof value === 'number' && unit !== undefined)
    return unit === '%' ? `${value}%` : isUnitSymbol(unit) ? `${value} ${unit}` : formatCount(value, unit)
  const values = [value].flat()
  if (values.length === 0) return 'none'
  return `${name ? `${name}${values.length > 1 ? 's' : ''} ` : ''}${withPrefixOfPart({ input }, values.join(', '))}`
}
