import { sentenceToText } from '../../engine/record/stepNote.ts'
import { formatSpreadsheetCsv } from '../../engine/text/csv.ts'
import { findPseudocodeLine } from '../../narration/stepSentence.ts'
import type { QuizChoice, QuizContext, QuizQuestion } from './question.ts'

export interface QuizAnswer {
  readonly question: QuizQuestion
  readonly choice: QuizChoice
}

/**
 * Returns a sentence that explains the correct answer. It is the question's own `reason` if there is one, or else the
 * result of the last condition that the step evaluated. If neither exists, returns an empty string.
 */
export function explainCorrectAnswer(
  { step: index, kind, reason }: QuizQuestion,
  { recording, listing }: QuizContext,
): string {
  const step = recording.step(index)
  if (reason !== undefined || step === undefined) return reason ?? ''
  // The question was "who receives the message?", and the message is a reply. A reply always goes back to the sender,
  // so no condition explains the answer.
  if (kind === 'receiver' && step.sent.some((id) => recording.message(id)?.to === step.from)) return ''
  const condition = step.notes.findLast(({ outcome, value }) => outcome !== undefined && value !== undefined)
  if (condition === undefined) return ''
  const line = findPseudocodeLine(listing, condition.line ?? '')?.line.text
  return `${line === undefined ? '' : `“${line}”: `}${condition.value}? ${condition.outcome ? 'Yes' : 'No'}.`
}

/** Formats the answers as CSV (RFC 4180), with one row per answer. */
export function formatQuizAnswersAsCsv(title: string, answers: readonly QuizAnswer[], context: QuizContext): string {
  const rows = answers.map(({ question, choice }) => [
    title,
    question.step,
    sentenceToText(question.prompt),
    choice.label,
    question.right.label,
    Number(choice.isRight),
    explainCorrectAnswer(question, context),
  ])
  return formatSpreadsheetCsv([['scenario', 'step', 'question', 'answer', 'right_answer', 'points', 'reason'], ...rows])
}
