import { findOwnProblem } from '../engine/lecture/lectureKeyStep.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { alignEntries, isEmptyEntry } from '../problems/entries.ts'
import { loadProblemOfScreen } from '../problems/loadProblemOfScreen.ts'
import {
  formatPartValue,
  formatStudentAnswer,
  type GradedAnswerPart,
  gradeProblemAnswers,
  parseStudentAnswers,
} from '../problems/marking.ts'
import { MAX_ENTRY_LENGTH, parseStudentAnswer } from '../problems/parseEntry.ts'
import { isCorrectAsFraction, type PracticeProblem, type ProblemPart } from '../problems/problem.ts'
import type { AnswerVerdict } from './grades.ts'
import type { AssignmentItem } from './items.ts'
import { DAMAGED_ANSWER_TEXT } from './taskSetup.ts'

export const loadProblemGenerator = ({ stop, keyStep }: AssignmentItem) =>
  loadProblemOfScreen(stop.practice ?? '', findOwnProblem(keyStep))

/** Is shown in place of an answer that belongs to other given values. */
export const DIFFERENT_NUMBERS_TEXT = 'Different numbers'

const isText = (entry: unknown): entry is string => typeof entry === 'string'

/**
 * Grades an untrusted answer to the student's own problem. An entry that cannot be read, or a part that the student
 * never saw, makes the verdict undecided, and the other entries still earn their share.
 */
export function gradeProblemAnswer(problem: PracticeProblem, answer: unknown, isPersonal: boolean): AnswerVerdict {
  const { parts } = problem
  const { seed, entries } = fieldsOf(answer)
  const damaged = { share: 0, reason: DAMAGED_ANSWER_TEXT, undecided: true } as const
  if (typeof seed !== 'number' || !Array.isArray(entries) || !entries.every(isText)) return damaged
  const aligned = alignEntries(problem, { seed, entries })
  if (aligned === undefined) {
    const reason = isPersonal
      ? 'This answer belongs to a problem with different numbers, perhaps that of another student ID.'
      : 'This answer belongs to a problem with different numbers. The problem may have been edited since.'
    return { share: 0, answer: DIFFERENT_NUMBERS_TEXT, reason, mistake: reason, undecided: true }
  }
  if (seed === problem.seed && !entries.slice(parts.length).every(isEmptyEntry)) return damaged
  const values = parseStudentAnswers(problem, aligned)
  const { parts: marks, correctCount } = gradeProblemAnswers(problem, values)
  const shown = values.map((value) => (value === undefined ? '?' : formatStudentAnswer(value))).join('; ')
  const verdict = { share: correctCount / parts.length, answer: shown }
  const lostParts = parts.flatMap((part, i) => (marks[i]?.isCorrect ? [] : explainLostPart(part, aligned[i], marks[i])))
  const main =
    lostParts.find(({ isUndecided }) => isUndecided) ?? lostParts.find(({ isKnown }) => isKnown) ?? lostParts[0]
  if (main === undefined) return { ...verdict, reason: 'Correct.' }
  const count = `${correctCount} of ${parts.length} parts ${correctCount === 1 ? 'is' : 'are'} correct.`
  return {
    ...verdict,
    reason: [...(parts.length > 1 ? [count] : []), ...lostParts.map(({ reason }) => reason)].join(' '),
    mistake: isPersonal ? withoutPersonalValues(main.mistake) : main.mistake,
    ...(main.isUndecided && { undecided: true }),
  }
}

/** The feedback on one part that earns no points. */
interface PartFeedback {
  readonly reason: string
  /** The text under which the results group this answer. */
  readonly mistake: string
  /** Whether the value is a common mistake. */
  readonly isKnown?: boolean
  readonly isUndecided?: boolean
}

function explainLostPart(
  part: ProblemPart,
  entry: string | undefined,
  mark: GradedAnswerPart | undefined,
): PartFeedback {
  const { label, explanation } = part
  const solution = `For “${label}”, the correct answer is ${formatPartValue(part)}`
  if (entry === undefined) {
    const reason = `Your version of the problem did not ask for “${label}”.`
    return { reason, mistake: `“${label}” was not asked.`, isUndecided: true }
  }
  if (isEmptyEntry(entry))
    return { reason: `${solution}, and you entered nothing. ${explanation}`, mistake: `No answer for “${label}”.` }
  const quoted = `“${entry.trim()}”`
  const parsed = parseStudentAnswer(part, entry)
  if (parsed.ok && !entry.includes('%') && isCorrectAsFraction(part, parsed.value)) {
    const reason = `${solution}. Your entry ${quoted} is correct only as a fraction, not as a percentage.`
    return { reason, mistake: `A fraction for “${label}”.`, isUndecided: true }
  }
  if (parsed.ok)
    return {
      reason: `${solution}, not ${quoted}. ${mark?.diagnosis ?? explanation}`,
      mistake: mark?.diagnosis ?? `Wrong answer for “${label}”.`,
      isKnown: mark?.diagnosis !== undefined,
    }
  const obstacle =
    entry.length > MAX_ENTRY_LENGTH
      ? `your entry of ${entry.length} characters is too long to be read`
      : `your entry ${quoted} cannot be read`
  return { reason: `${solution}, but ${obstacle}.`, mistake: `Unreadable entry for “${label}”.`, isUndecided: true }
}

/** Matches a number, a name such as w3, or the letter of a key, but no constant in a formula such as N + 1 or N/2. */
const PERSONAL_VALUE = /(?<!\b[A-Z](?: [+−] |\/))\b[A-Za-z]?\d+(?:[.,]\d+)*|(?<=\b[Kk]ey )[a-z]\b/g

/** Replaces the values of one student's problem by an ellipsis, so that the same mistake always has the same text. */
const withoutPersonalValues = (sentence: string): string =>
  sentence.replace(PERSONAL_VALUE, '…').replace(/…(?:(?:, | and | or | → )…)+/g, '…')
