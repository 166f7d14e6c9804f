import { isCorrectSelection } from '../../../assignments/choices.ts'
import type { QuestionAnswer } from '../../../engine/lecture/handIn.ts'
import type { Question } from '../../../engine/lecture/lectureKeyStep.ts'
import { isOwnEntryCorrect, parseOwnEntry } from '../../../problems/ownEntry.ts'
import type { LectureStudyProgress } from '../../progress/lectureProgress.ts'

export const readStudiedAnswer = ({ choice, selected }: LectureStudyProgress['answers'][number]): QuestionAnswer =>
  selected ?? choice

/** Whether the answer is a short text that matches no accepted answer. It may be a synonym, so it has no verdict. */
export const isUnmatchedText = (question: Question, answer: QuestionAnswer): boolean =>
  question.entry?.kind === 'text' && typeof answer === 'string' && markStudiedAnswer(question, answer) === undefined

/** Returns undefined for a written answer, an unmatched short text, and an answer that no longer fits the question. */
export function markStudiedAnswer(question: Question, answer: QuestionAnswer): boolean | undefined {
  const { claim, choices, entry, select_all } = question
  const texts = [answer].flat()
  if (texts.length > 1 && !select_all) return undefined
  if (entry) {
    const parsed = parseOwnEntry(claim, entry, texts.join(''))
    return parsed.ok ? isOwnEntryCorrect(entry, parsed.value) : undefined
  }
  const chosen = choices.filter(({ text }) => texts.includes(text))
  return chosen.length < texts.length ? undefined : isCorrectSelection(question, chosen)
}
