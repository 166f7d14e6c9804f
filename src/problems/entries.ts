import type { ProblemAnswer } from '../engine/lecture/handIn.ts'
import { createArray } from '../engine/text/collections.ts'
import { formatCount } from '../engine/text/plural.ts'
import { parseStudentAnswers } from './marking.ts'
import { parseStudentAnswer } from './parseEntry.ts'
import type { PracticeProblem } from './problem.ts'

/** How far a student has filled in a problem. It says nothing about whether the entries are correct. */
export interface EntriesSummary {
  /** One unreadable entry makes the status `unreadable`, whatever the other entries are. */
  readonly status: 'empty' | 'partial' | 'unreadable' | 'complete'
  /** Such as "2 of 4 entries answered" or "2 of 4 entries answered, 1 cannot be read". */
  readonly text: string
  /** The labels of the parts whose entries cannot be read. */
  readonly unreadableLabels: readonly string[]
}

export const isEmptyEntry = (text: string | undefined): boolean => !text?.trim()

/** Returns the entries with one field changed. Apply it to the stored entries, which another tab may have changed. */
export const withEntry = (entries: readonly string[] | undefined, index: number, text: string): string[] =>
  createArray(Math.max(entries?.length ?? 0, index + 1), (i) => (i === index ? text : (entries?.[i] ?? '')))

/**
 * Returns the entries of an answer in the order of the problem's parts, even if the teacher has since asked other parts.
 * A part that the student never saw has no entry. Returns undefined if the answer is to other numbers.
 */
export function alignEntries(
  problem: PracticeProblem,
  { seed, entries }: ProblemAnswer,
): readonly (string | undefined)[] | undefined {
  if (seed === problem.seed) return problem.parts.map((_, i) => entries[i] ?? '')
  return problem.findEarlierPositions?.(seed)?.map((position) => (position < 0 ? undefined : (entries[position] ?? '')))
}

/** Returns the indexes of the parts whose entries have different values. Another spelling is no change. */
export function listChangedParts(
  problem: PracticeProblem,
  before: readonly string[],
  after: readonly string[],
): number[] {
  const values = parseStudentAnswers(problem, before)
  return parseStudentAnswers(problem, after).flatMap((value, i) => (String(value) === String(values[i]) ? [] : i))
}

export function summarizeEntries(
  { parts }: Pick<PracticeProblem, 'parts'>,
  entries: readonly string[] = [],
): EntriesSummary {
  const filledCount = parts.filter((_, i) => !isEmptyEntry(entries[i])).length
  const unreadableLabels = parts.flatMap((part, i) =>
    isEmptyEntry(entries[i]) || parseStudentAnswer(part, entries[i] ?? '').ok ? [] : part.label,
  )
  const answered = `${filledCount - unreadableLabels.length} of ${formatCount(parts.length, 'entry', 'entries')} answered`
  if (unreadableLabels.length > 0)
    return { status: 'unreadable', text: `${answered}, ${unreadableLabels.length} cannot be read`, unreadableLabels }
  const status = filledCount === 0 ? 'empty' : filledCount < parts.length ? 'partial' : 'complete'
  return { status, text: answered, unreadableLabels }
}
