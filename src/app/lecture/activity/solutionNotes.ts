import type { LectureKeyStep, QuestionChoice } from '../../../engine/lecture/lectureKeyStep.ts'
import { formatChoiceLetter } from '../../../engine/lecture/lectureKeyStep.ts'
import { type QuestionEntry, toAnswerChoice } from '../../../engine/lecture/questionEntry.ts'

/** Returns the answers of a question or task for the speaker notes, with the correct choices first. */
export function listSolutionNotes(keyStep: LectureKeyStep | undefined): string[] {
  switch (keyStep?.kind) {
    case 'question':
      return keyStep.entry ? [explainEntry(keyStep.entry)] : explainChoices(keyStep.choices)
    case 'task':
      return keyStep.task.success === undefined ? [] : [`Solution: ${keyStep.task.success}`]
    case undefined:
    case 'plain':
    case 'answer':
    case 'problem':
      return []
  }
}

function explainEntry(entry: QuestionEntry): string {
  const { text, explanation } = toAnswerChoice(entry)
  return explanation ? `${text.replace(/\.$/, '')}. ${explanation}` : text
}

function explainChoices(choices: readonly QuestionChoice[]): string[] {
  return [true, false].flatMap((isCorrect) =>
    choices.flatMap(({ correct = false, explanation }, i) =>
      correct === isCorrect
        ? `${formatChoiceLetter(i)} is ${correct ? 'correct' : 'wrong'}${explanation ? `: ${explanation}` : '.'}`
        : [],
    ),
  )
}
