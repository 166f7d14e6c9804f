import type { PracticeProblem, ProblemPart, ProblemPartValue } from './problem.ts'

export type ParsedPartValue =
  | { readonly ok: true; readonly value: ProblemPartValue }
  | { readonly ok: false; readonly error: string }

export interface PartMark {
  readonly isCorrect: boolean
  /** Set if the value is one of the usual mistakes. */
  readonly diagnosis?: string
}

export interface ProblemMarks {
  readonly parts: readonly PartMark[]
  readonly correctCount: number
  /** True if every part is correct. */
  readonly isCorrect: boolean
}

/** A name before a number, as in "N49", "key 5" or "w3". */
const NAME_BEFORE_NUMBER = /\b(?:(?:nodes?|keys?|replicas?|reducers?|racks?|blocks?|datanodes?|rdds?)\s*|[a-z])(?=\d)/g
const UNIT_AFTER_NUMBER = /\s*(?:%|mb|hops?|tasks?|blocks?|nodes?|replicas?|racks?|failures?|votes?|pairs?|stages?)$/
const LIST_SEPARATOR = /(?:[\s,;>→⟶⇒➔➜{}()[\]]|[-–—=]+\s*>|\band\b|\bthen\b|(?<=\d)\s*[-–](?=\s*\d))+/
const EMPTY_LIST = /^(?:none|no \w+|nothing|empty|∅|[-–—]|\{\s*\}|\[\s*\])$/

const accept = (value: ProblemPartValue): ParsedPartValue => ({ ok: true, value })
const reject = (error: string): ParsedPartValue => ({ ok: false, error })

/** Reads a student's entry. Only the value counts, so "N49", " 49 " and "node 49" are the same answer. */
export function parsePartValue({ input }: Pick<ProblemPart, 'input'>, text: string): ParsedPartValue {
  const entry = text.normalize('NFKC').trim().toLowerCase()
  if (input.kind === 'choice') {
    const option = input.options.find((candidate) => candidate.normalize('NFKC').trim().toLowerCase() === entry)
    return option === undefined ? reject('Choose an answer.') : accept(option)
  }
  const numbers = entry.replace(/\.$/, '').replace(NAME_BEFORE_NUMBER, ' ').trim()
  return input.kind === 'number' ? parseNumberEntry(numbers) : parseListEntry(numbers, input.kind)
}

function parseNumberEntry(entry: string): ParsedPartValue {
  if (entry === '') return reject('Enter a number.')
  const digits = entry
    .replace(UNIT_AFTER_NUMBER, '')
    .replace(/^[1-9]\d{0,2}(?:,\d{3})+$/, (all) => all.replace(/,/g, ''))
  return /^-?(?:\d{1,15}(?:\.\d+)?|\.\d+)$/.test(digits)
    ? accept(Number(digits))
    : reject('Enter one number, written in digits.')
}

function parseListEntry(entry: string, kind: 'list' | 'set'): ParsedPartValue {
  if (EMPTY_LIST.test(entry)) return accept([])
  // In a set, "3-5" could mean a range, so only a list accepts a hyphen between its items.
  if (kind === 'set' && /\d\s*[-–]\s*\d/.test(entry)) return reject('Write out every number, separated by commas.')
  const items = entry.split(LIST_SEPARATOR).filter((item) => item !== '')
  if (items.length === 0) return reject('Enter numbers separated by commas, or “none”.')
  const unreadable = items.find((item) => !/^\d{1,15}$/.test(item))
  if (unreadable !== undefined) return reject(`“${unreadable.slice(0, 20)}” is not a whole number.`)
  const values = items.map(Number)
  return accept(kind === 'set' ? toSortedSet(values) : values)
}

const toSortedSet = (values: readonly number[]): number[] => [...new Set(values)].sort((a, b) => a - b)

/** Writes a value in a form that `parsePartValue` reads. */
export function formatPartValue(value: ProblemPartValue): string {
  return typeof value === 'object' ? value.join(', ') || 'none' : String(value)
}

function isExpectedValue({ input, expected }: ProblemPart, value: ProblemPartValue): boolean {
  if (typeof expected !== 'object' || typeof value !== 'object') return value === expected
  const normalize = (values: readonly number[]) => (input.kind === 'set' ? toSortedSet(values) : values).join()
  return normalize(value) === normalize(expected)
}

/** Marks each part separately. `values` has the student's value for each part, and a missing value is incorrect. */
export function markProblem(
  problem: Pick<PracticeProblem, 'parts'>,
  values: readonly (ProblemPartValue | undefined)[],
): ProblemMarks {
  const parts = problem.parts.map((part, index): PartMark => {
    const value = values[index]
    if (value === undefined) return { isCorrect: false }
    if (isExpectedValue(part, value)) return { isCorrect: true }
    const diagnosis = part.diagnose?.(value)
    return diagnosis === undefined ? { isCorrect: false } : { isCorrect: false, diagnosis }
  })
  const correctCount = parts.filter(({ isCorrect }) => isCorrect).length
  return { parts, correctCount, isCorrect: correctCount === parts.length }
}
