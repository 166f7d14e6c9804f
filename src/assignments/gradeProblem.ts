import { findById } from '../engine/text/collections.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { quoteUserInput } from '../engine/text/parsedInput.ts'
import { formatStudentAnswer, gradeProblemAnswers, parseStudentAnswers } from '../problems/marking.ts'
import type { PracticeProblem, ProblemType } from '../problems/problem.ts'
import { PROBLEM_TYPES } from '../problems/problemTypes.ts'
import type { AnswerVerdict } from './grades.ts'
import type { AssignmentItem } from './items.ts'
import { DAMAGED_ANSWER_TEXT } from './taskSetup.ts'

/** No right entry comes near this length, and the parser's patterns are slow on very long text. */
export const MAX_ENTRY_LENGTH = 500

export const loadProblemGenerator = ({ stop }: AssignmentItem) =>
  (findById(PROBLEM_TYPES, stop.practice) as ProblemType).load()

const isText = (entry: unknown): entry is string => typeof entry === 'string'

/** Grades an untrusted answer to the student's own problem. */
export function gradeProblemAnswer(problem: PracticeProblem, answer: unknown, isPersonal: boolean): AnswerVerdict {
  const { seed, entries: written } = fieldsOf(answer)
  if (!Array.isArray(written) || !written.every(isText)) return { share: 0, reason: DAMAGED_ANSWER_TEXT }
  if (seed !== problem.seed) {
    const reason = isPersonal
      ? 'This answer belongs to a problem with different numbers, perhaps that of another student ID.'
      : 'This answer belongs to a problem with different numbers. The problem may have been edited since.'
    return { share: 0, answer: 'Different numbers', reason, mistake: reason }
  }
  const entries = written.map((entry) => entry.slice(0, MAX_ENTRY_LENGTH))
  const values = parseStudentAnswers(problem, entries)
  const { parts: marks, correctCount } = gradeProblemAnswers(problem, values)
  const shown = values.map((value) => (value === undefined ? '?' : formatStudentAnswer(value))).join('; ')
  const verdict = { share: correctCount / marks.length, answer: shown }
  const wrong = problem.parts.flatMap((part, i) => (marks[i]?.isCorrect ? [] : { ...part, ...marks[i], i }))
  const first = wrong.find(({ diagnosis }) => diagnosis) ?? wrong[0]
  if (first === undefined) return { ...verdict, reason: 'Correct.' }
  const { label, expected, diagnosis, i } = first
  const entry = entries[i]?.trim()
  const sentences = [
    marks.length > 1 && `${correctCount} of ${marks.length} parts ${correctCount === 1 ? 'is' : 'are'} correct.`,
    `For “${label}”, the correct answer is ${formatStudentAnswer(expected)}, ${entry ? `not ${quoteUserInput(entry)}` : 'and you entered nothing'}.`,
    diagnosis,
  ]
  const mistake = diagnosis ?? `${entry ? 'Wrong' : 'No'} answer for “${label}”.`
  return {
    ...verdict,
    reason: sentences.filter(Boolean).join(' '),
    mistake: isPersonal ? withoutPersonalValues(mistake) : mistake,
  }
}

/** Matches a number, a name such as w3, or the letter of a key, but no constant in a formula such as N + 1 or N/2. */
const PERSONAL_VALUE = /(?<!\b[A-Z](?: [+−] |\/))\b[A-Za-z]?\d+(?:[.,]\d+)*|(?<=\b[Kk]ey )[a-z]\b/g

/** Replaces the values of one student's problem by an ellipsis, so that the same mistake always has the same text. */
const withoutPersonalValues = (sentence: string): string =>
  sentence.replace(PERSONAL_VALUE, '…').replace(/…(?:(?:, | and | or | → )…)+/g, '…')
