import { quoteUserInput } from '../engine/text/parsedInput.ts'
import { findChosenChoice } from './choices.ts'
import type { AnswerVerdict } from './grades.ts'
import type { AssignmentItem } from './items.ts'
import { DAMAGED_ANSWER_TEXT } from './taskSetup.ts'

/** Grades an untrusted answer to a question. */
export function gradeChoice({ keyStep }: AssignmentItem<'question'>, answer: unknown): AnswerVerdict {
  if (typeof answer !== 'string') return { share: 0, undecided: true, reason: DAMAGED_ANSWER_TEXT }
  const choice = findChosenChoice(keyStep, answer)
  if (choice === undefined) {
    const quoted = quoteUserInput(answer)
    const reason = `The question has no choice ${quoted}. It may have been edited since.`
    return { share: 0, undecided: true, answer: quoted, reason }
  }
  const correct = keyStep.choices.filter((one) => one.correct).map(({ text }) => `“${text}”`)
  const sentences = [
    choice.correct ? 'Correct.' : 'This choice is wrong.',
    choice.explanation,
    !choice.correct && `The correct choice is ${correct.join(' or ')}.`,
    choice.text !== answer && `Your choice had the earlier wording “${answer}”.`,
  ]
  return { share: choice.correct ? 1 : 0, answer: choice.text, reason: sentences.filter(Boolean).join(' ') }
}
