import { compareNumbers } from '../../engine/text/collections.ts'
import { formatStudentAnswer } from '../marking.ts'
import type { ProblemPart } from '../problem.ts'
import { withPrefixOfPart } from '../problem.ts'

// Quiz platforms compare typed text literally. So an export tells the student one form of the answer, and also accepts
// the usual other ways to write a list.

/** The separators that a student may type between the numbers of a list. The instructions ask for the first one. */
export const ACCEPTED_LIST_SEPARATORS: readonly string[] = [', ', ',', ' ']

interface ListNotation {
  readonly separator: string
  /** The opening and the closing bracket. */
  readonly brackets?: string
}

/** The accepted ways to write a list: "3, 4, 1", "54 → 22" or "[3,4,1]". */
export const ACCEPTED_LIST_NOTATIONS: readonly ListNotation[] = [
  ...[...ACCEPTED_LIST_SEPARATORS, ' → ', '→', ' -> ', '->'].map((separator) => ({ separator })),
  ...['[]', '()', '{}', '<>', '⟨⟩'].flatMap((brackets) => [', ', ','].map((separator) => ({ separator, brackets }))),
]

const EMPTY_LIST = formatStudentAnswer([])

export const expectsListOfNumbers = ({ input }: ProblemPart): boolean => input.kind === 'list' || input.kind === 'set'

/** Writes the right value of a part as a student types it. A set is in increasing order. */
export function formatCorrectAnswerAsInputText(
  { input, expected }: Pick<ProblemPart, 'input' | 'expected'>,
  { separator, brackets: [open = '', close = ''] = '' }: ListNotation = { separator: ', ' },
): string {
  if (typeof expected !== 'object') return String(expected)
  const values = input.kind === 'set' ? expected.toSorted(compareNumbers) : expected
  return values.length === 0 ? EMPTY_LIST : open + values.join(separator) + close
}

/** Returns instructions for typing lists. They depend only on the kinds of input, so they do not hint at the answer. */
export const describeHowToTypeLists = (parts: readonly ProblemPart[]): string[] =>
  parts.some(expectsListOfNumbers)
    ? [`Separate the numbers of a list with commas. If a list is empty, write "${EMPTY_LIST}".`]
    : []

export const describeHowToTypeIds = (parts: readonly ProblemPart[]): string[] =>
  parts.some(({ input }) => input.kind !== 'choice' && input.prefix) ? ['Type each ID without its letter.'] : []

/** Puts a value after a label. A label that is a question needs no colon. */
export const formatLabeledValue = (label: string, value: string): string =>
  `${label}${label.endsWith('?') ? '' : ':'} ${value}`

/** Writes a part with its right value for a reader, in the problem's notation. */
export const formatSolvedPart = (part: ProblemPart): string =>
  formatLabeledValue(part.label, withPrefixOfPart(part, formatCorrectAnswerAsInputText(part)))

/** Tells the student what kind of answer a part expects, such as "a number" or "Yes or No". */
export function describeExpectedAnswerKind({ input }: ProblemPart): string {
  if (input.kind === 'choice') return input.options.join(' or ')
  return { number: 'a number', list: 'a list of numbers', set: 'a list of numbers in increasing order' }[input.kind]
}
