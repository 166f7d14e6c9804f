// Reads and marks the typed answer to a teacher's own question.

import {
  describeEntryNotation,
  formatNumberList,
  formatNumberWithUnit,
  listAcceptedTexts,
  type QuestionEntry,
} from '../engine/lecture/questionEntry.ts'
import { invalidInputResult, type ParsedInput } from '../engine/text/parsedInput.ts'
import { normalizePastedText } from '../engine/text/pastedNumber.ts'
import { isExpectedValue } from './marking.ts'
import { MAX_ENTRY_LENGTH, parseStudentAnswer } from './parseEntry.ts'
import type { ProblemPartValue } from './problem.ts'

/** An own question does not say what its numbers name, so the usual nouns of the course may precede them. */
const NAMES = ['node', 'N', 'key', 'K', 'ID', 'server', 'S', 'peer', 'process', 'P', 'replica', 'term', 'index']
/** Finds the noun that a headline asks to count, as in "How many hops". */
const COUNTED_NOUN = /\b(?:how many|number of) (\p{L}+)/iu
/** Matches the reader's advice, which names the nouns of a practice problem. */
const NOTATION_ADVICE = /Enter (?:one (?:\S+ )?number|the number of|(?:\S+ )?numbers separated).*$/

const normalizeText = (text: string): string =>
  normalizePastedText(text)
    .toLowerCase()
    .replace(/[‘’]/g, "'")
    .replace(/[‐-―]/g, '-')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/(?<=.)\.$/, '')

/** A short unit such as "ms" is a symbol, not a plural. */
const toSingular = (noun: string): string => noun.replace(/(?<=\p{L}{3})s$/u, '')

function parseNumber(label: string, unit: string | undefined, text: string): ParsedInput<ProblemPartValue> {
  const noun = unit?.trim() || COUNTED_NOUN.exec(label)?.[1]
  const input = { kind: 'number', hasDecimals: true, ...(noun && { units: [toSingular(noun), noun] }) } as const
  const parsed = parseStudentAnswer({ label, input }, text)
  if (parsed.ok) return parsed
  // The reader knows only units that are words, which "MB/s" is not.
  const typed = text.trim()
  const number = noun && typed.endsWith(noun) ? typed.slice(0, -noun.length) : text
  const other = parseStudentAnswer({ label, input: noun ? input : { ...input, names: NAMES } }, number)
  return other.ok ? other : parsed
}

/** Reads an entry without its correct answer, so the students' copy and the grader read the same value. */
export function parseOwnEntry(headline: string, entry: QuestionEntry, text: string): ParsedInput<ProblemPartValue> {
  if (entry.kind === 'written') return { ok: true, value: text.trim() }
  if (entry.kind === 'text')
    return text.length > MAX_ENTRY_LENGTH
      ? invalidInputResult(`Too long: the limit is ${MAX_ENTRY_LENGTH} characters.`)
      : { ok: true, value: normalizeText(text) }
  const parsed =
    entry.kind === 'number'
      ? parseNumber(headline, entry.unit, text)
      : parseStudentAnswer({ label: headline, input: { kind: entry.kind, names: NAMES } }, text)
  return parsed.ok
    ? parsed
    : invalidInputResult(parsed.error.replace(NOTATION_ADVICE, () => describeEntryNotation(entry)))
}

/** Writes a value of `parseOwnEntry`, so that all spellings of one answer have the same text. */
export function formatOwnEntryValue(entry: QuestionEntry, value: ProblemPartValue): string {
  if (typeof value === 'number') return formatNumberWithUnit(value, entry.kind === 'number' ? entry.unit : undefined)
  return typeof value === 'string' ? value : formatNumberList(value)
}

/** Returns undefined if only the teacher can tell: the answer is written, or the entry has no correct answer. */
export function isOwnEntryCorrect(entry: QuestionEntry, value: ProblemPartValue): boolean | undefined {
  if (entry.correct === undefined || entry.correct === null) return undefined
  switch (entry.kind) {
    case 'number': {
      const { correct, tolerance = 0 } = entry
      // In floating point, 0.4 − 0.3 is slightly more than 0.1.
      const roundingError = tolerance && 4 * Number.EPSILON * (Math.abs(correct) + tolerance)
      return Math.abs(Number(value) - correct) <= tolerance + roundingError
    }
    case 'list':
    case 'set':
      return isExpectedValue({ input: { kind: entry.kind }, expected: entry.correct }, value)
    case 'text': {
      const accepted = listAcceptedTexts(entry.correct)
      return accepted.length === 0 ? undefined : accepted.some((text) => normalizeText(text) === value)
    }
    case 'written':
      return undefined
  }
}
