import { toSortedSet } from './entryGrammar.ts'
import { parseStudentAnswer } from './parseEntry.ts'
import {
  type PracticeProblem,
  type ProblemPart,
  type ProblemPartValue,
  roundHalfUpToDigits,
  type SubmittedProblemAnswers,
  withPrefixOfPart,
} from './problem.ts'

export interface GradedAnswerPart {
  readonly isCorrect: boolean
  /** A sentence that explains the student's mistake. Present only if the value is a common mistake. */
  readonly diagnosis?: string
}

interface ProblemMarks {
  readonly parts: readonly GradedAnswerPart[]
  readonly correctCount: number

  readonly isCorrect: boolean
}

/** Reads the entries of all parts. An empty or unreadable entry has no value. */
export const parseStudentAnswers = (
  { parts }: PracticeProblem,
  entries: readonly (string | undefined)[] = [],
): SubmittedProblemAnswers =>
  parts.map((part, index) => {
    const parsed = parseStudentAnswer(part, entries[index] ?? '')
    return parsed.ok ? parsed.value : undefined
  })

export function formatStudentAnswer(value: ProblemPartValue): string {
  return typeof value === 'object' ? value.join(', ') || 'none' : String(value)
}

/** Formats the right answer of a part, or another value of it, in the problem's notation. */
export const formatPartValue = (part: ProblemPart, value = part.expected): string =>
  withPrefixOfPart(part, formatStudentAnswer(value))

export function isExpectedValue(
  { input, expected }: Pick<ProblemPart, 'input' | 'expected'>,
  value: ProblemPartValue,
): boolean {
  if (input.kind === 'number' && input.significantDigits && typeof value === 'number')
    return roundHalfUpToDigits(value, input.significantDigits) === expected
  if (typeof expected !== 'object' || typeof value !== 'object') return value === expected
  const normalize = (values: readonly number[]) => (input.kind === 'set' ? toSortedSet(values) : values).join()
  return normalize(value) === normalize(expected)
}

/** Grades each part separately. `values` has the student's value for each part, and a missing value is incorrect. */
export function gradeProblemAnswers(
  problem: Pick<PracticeProblem, 'parts'>,
  values: SubmittedProblemAnswers,
): ProblemMarks {
  const parts = problem.parts.map((part, index): GradedAnswerPart => {
    const value = values[index]
    if (value === undefined) return { isCorrect: false }
    if (isExpectedValue(part, value)) return { isCorrect: true }
    const diagnosis = part.diagnose?.(value)
    return diagnosis === undefined ? { isCorrect: false } : { isCorrect: false, diagnosis }
  })
  const correctCount = parts.filter(({ isCorrect }) => isCorrect).length
  return { parts, correctCount, isCorrect: correctCount === parts.length }
}
