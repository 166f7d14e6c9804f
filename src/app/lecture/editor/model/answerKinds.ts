import type { Question } from '../../../../engine/lecture/lectureKeyStep.ts'
import { type EntryKind, formatModelEntry } from '../../../../engine/lecture/questionEntry.ts'
import { NEW_QUESTION_CHOICES } from './newScreens.ts'

export type AnswerKind = 'choice' | 'selectAll' | EntryKind

type AnswerFields = Omit<Question, 'claim'>

export const getAnswerKind = ({ entry, select_all }: AnswerFields): AnswerKind =>
  entry?.kind ?? (select_all ? 'selectAll' : 'choice')

/** Returns the fields of a question that takes another kind of answer. They keep whatever fits the new kind. */
export function changeAnswerKind({ choices, entry }: AnswerFields, kind: AnswerKind): AnswerFields {
  if (kind === 'choice' || kind === 'selectAll') {
    const kept = entry ? NEW_QUESTION_CHOICES : choices
    if (kind === 'selectAll') return { choices: kept, select_all: true, entry: undefined }
    // With several correct choices, any one of them would earn the points.
    const first = kept.findIndex(({ correct }) => correct)
    const single = kept.map((choice, i) => ({ ...choice, correct: i === first || undefined }))
    return { choices: single, select_all: undefined, entry: undefined }
  }
  const explanation = entry?.explanation
  const numbers = entry?.kind === 'list' || entry?.kind === 'set' ? entry.correct : null
  const changed =
    kind === 'list' || kind === 'set' ? { kind, correct: numbers, explanation } : { kind, correct: null, explanation }
  return { choices: [], select_all: undefined, entry: changed }
}

/** Names the answers that the user has entered. Returns undefined if there are none. */
export function nameEnteredAnswers({ choices, entry }: AnswerFields): string | undefined {
  if (entry) return formatModelEntry(entry) && 'correct answer'
  return choices.some(({ text }) => text) ? 'choices' : undefined
}
