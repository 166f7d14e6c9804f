import { compareNumbers } from '../../engine/text/collections.ts'
import { formatStudentAnswer } from '../marking.ts'
import type { ProblemPart } from '../problem.ts'

// Quiz platforms compare typed text literally. So an export tells the student one form of the answer, and also accepts
// the usual other ways to separate its values.

/** The separators that a student may type between the numbers of a list. The instructions ask for the first one. */
export const ACCEPTED_LIST_SEPARATORS: readonly string[] = [', ', ',', ' ']

const EMPTY_LIST = formatStudentAnswer([])

export const expectsListOfNumbers = ({ input }: ProblemPart): boolean => input.kind === 'list' || input.kind === 'set'

/** Writes the right value of a part as a student types it. A set is in increasing order. */
export function formatCorrectAnswerAsInputText({ input, expected }: ProblemPart, separator: string = ', '): string {
  if (typeof expected !== 'object') return String(expected)
  const values = input.kind === 'set' ? expected.toSorted(compareNumbers) : expected
  return values.length === 0 ? EMPTY_LIST : values.join(separator)
}

/**
 * Returns instructions for typing lists and sets. They depend only on the kind of input that each part expects, so they
 * do not hint at the answer.
 */
export function describeHowToTypeLists(parts: readonly ProblemPart[]): string[] {
  if (!parts.some(expectsListOfNumbers)) return []
  const form = `Separate the numbers of a list with commas. If a list is empty, write "${EMPTY_LIST}".`
  const order = 'Where the problem allows any order, this quiz needs the numbers in increasing order.'
  return parts.some(({ input }) => input.kind === 'set') ? [form, order] : [form]
}

/** Puts a value after a label. A label that is a question needs no colon. */
export const formatLabeledValue = (label: string, value: string): string =>
  `${label}${label.endsWith('?') ? '' : ':'} ${value}`

/** Tells the student what kind of answer a part expects, such as "a number" or "Yes or No". */
export function describeExpectedAnswerKind({ input }: ProblemPart): string {
  if (input.kind === 'choice') return input.options.join(' or ')
  return { number: 'a number', list: 'a list of numbers', set: 'a list of numbers in increasing order' }[input.kind]
}
