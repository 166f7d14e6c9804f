// Reads and marks the typed answer to a teacher's own question.

import {
  describeEntryNotation,
  formatNumberList,
  formatNumberWithUnit,
  listAcceptedTexts,
  type QuestionEntry,
} from '../engine/lecture/questionEntry.ts'
import { invalidInputResult } from '../engine/text/parsedInput.ts'
import { normalizePastedText } from '../engine/text/pastedNumber.ts'
import { hasDataUnit } from './entryUnits.ts'
import { isContentWord } from './entryWords.ts'
import { isExpectedValue } from './marking.ts'
import { MAX_ENTRY_LENGTH, type ParsedEntry, parseStudentAnswer } from './parseEntry.ts'
import type { ProblemPartValue } from './problem.ts'
import { isPercentage, MEASURING_UNITS, type Quantity } from './quantity.ts'
import { normalizeShortText, toComparableText } from './shortText.ts'

const NODE_NAMES = ['node', 'N', 'server', 'S', 'peer', 'process', 'P', 'replica']
const KEY_NAMES = ['key', 'K']
/** Finds the nouns that a headline asks to count, as in "How many hops" and "How many map tasks". */
const COUNTED_NOUNS = /\b(?:how many|number of) ((?:\p{L}+ )??\p{L}+s\b|\p{L}+)/iu
/** Finds the noun that a headline asks to name, as in "Which datanode". */
const ASKED_NOUN = /\bwhich (?:of the )?(\p{L}+)/u
/** Matches a headline that asks for several nodes. Unlike keys, they do not fill an interval. */
const ASKS_FOR_NODES =
  /\b(?:which|what|list|name|give) (?:(?:of|all|the|two|three) )*(?:\p{L}*nodes|servers|peers|processes|replicas)\b/iu
/** Finds the word after "the" in a request, as in "What is the minimum quorum size?" */
const ASKED_ADJECTIVE = /\b(?:what(?: is| was|['’]s)|give|find|compute|calculate|enter) the (\p{L}+)/u
/** These words are hedges, unless the headline asks for that extreme. */
const EXTREMES = [
  ['minimum', 'min', 'minimal', 'smallest', 'lowest'],
  ['maximum', 'max', 'maximal', 'largest', 'highest'],
]
/** In a count, these nouns are synonyms. */
const MACHINE_NOUNS = ['node', 'server', 'replica', 'machine', 'peer']

/** A short unit such as "ms" is a symbol, not a plural. */
const toSingular = (noun: string): string => noun.replace(/(?<=\p{L}{3})s$/u, '')

function listUnits(unit: string): string[] {
  const spellings = [unit, toSingular(unit)]
  const isSameUnit = (known: readonly string[]) => known.some((one) => spellings.includes(one))
  return [...spellings, ...(MEASURING_UNITS.find(isSameUnit) ?? [])]
}

/** A noun that the headline uses means something else, as "node" does in "How many replicas does each node hold?" */
const listSynonyms = (units: readonly string[], question: string): string[] =>
  units.some((unit) => MACHINE_NOUNS.includes(unit)) ? MACHINE_NOUNS.filter((noun) => !question.includes(noun)) : []

/** An own question does not say what its numbers mean, so its unit and its headline supply the nouns. */
function findQuantity(headline: string, entry: QuestionEntry): Quantity {
  const question = headline.toLowerCase()
  const adjective = ASKED_ADJECTIVE.exec(question)?.[1] ?? ''
  const extremes = EXTREMES.find((synonyms) => synonyms.includes(adjective))
  if (entry.kind === 'number') {
    const unit = normalizePastedText(entry.unit ?? '').trim()
    // Only the letter case tells "Mb" from "MB".
    const counted = (COUNTED_NOUNS.exec(headline)?.[1]?.split(' ') ?? [])
      .map((noun) => (hasDataUnit(noun) ? noun : noun.toLowerCase()))
      .filter(isContentWord)
    const units = (unit ? [unit] : counted).flatMap(listUnits)
    if (units.length > 0) return { headline, units: [...units, ...listSynonyms(units, question)], labels: extremes }
  }
  const asked = [ASKED_NOUN.exec(question)?.[1] ?? ''].filter(isContentWord).map(toSingular)
  const isAsked = (names: readonly string[]) => asked.some((noun) => names.includes(noun))
  const names = [...(isAsked(KEY_NAMES) ? [] : NODE_NAMES), ...(isAsked(NODE_NAMES) ? [] : KEY_NAMES)]
  // A list may start with a plural, as in "fingers 14, 14, 21".
  const labels = entry.kind === 'number' ? extremes : question.match(/\p{L}{3,}s\b/gu)?.filter(isContentWord)
  return { headline, names: [...asked, ...names, 'ID', 'term', 'index'], labels }
}

/** Reads an entry without its correct answer, so the students' copy and the grader read the same value. */
export function parseOwnEntry(headline: string, entry: QuestionEntry, text: string): ParsedEntry {
  const { kind } = entry
  if (kind === 'written') return { ok: true, value: text.trim() }
  if (kind === 'text')
    return text.length > MAX_ENTRY_LENGTH
      ? invalidInputResult(`Too long: the limit is ${MAX_ENTRY_LENGTH} characters.`)
      : { ok: true, value: normalizeShortText(text) }
  const advice = describeEntryNotation(entry)
  const quantity = findQuantity(headline, entry)
  const input = {
    kind,
    ...quantity,
    hasDecimals: kind === 'number',
    mayBeFraction: entry.kind === 'number' && Boolean(entry.unit) && isPercentage(quantity),
    isNeverInterval: ASKS_FOR_NODES.test(headline),
    advice,
  }
  return parseStudentAnswer({ label: '', input }, text)
}

/** Writes a value of `parseOwnEntry`, so that all spellings of one answer have the same text. */
export function formatOwnEntryValue(entry: QuestionEntry, value: ProblemPartValue): string {
  if (typeof value === 'number') return formatNumberWithUnit(value, entry.kind === 'number' ? entry.unit : undefined)
  return typeof value === 'string' ? value : formatNumberList(value)
}

/**
 * Returns undefined if only the teacher can tell: the answer is written, the entry has no correct answer, or a short
 * text matches no accepted answer and may be a synonym.
 */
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
      const accepted = listAcceptedTexts(entry.correct).map(toComparableText)
      return accepted.includes(toComparableText(String(value))) || undefined
    }
    case 'written':
      return undefined
  }
}
