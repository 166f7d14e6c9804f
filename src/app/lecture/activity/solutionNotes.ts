import type { LectureKeyStep } from '../../../engine/lecture/lectureKeyStep.ts'
import { formatChoiceLetter } from './questionState.ts'

/** Returns the answers of a question or task for the speaker notes, with the correct choices first. */
export function listSolutionNotes({ choices = [], task }: Pick<LectureKeyStep, 'choices' | 'task'>): string[] {
  if (task?.success !== undefined) return [`Solution: ${task.success}`]
  return [true, false].flatMap((isCorrect) =>
    choices.flatMap(({ correct = false, explanation }, i) =>
      correct === isCorrect
        ? `${formatChoiceLetter(i)} is ${correct ? 'correct' : 'wrong'}${explanation ? `: ${explanation}` : '.'}`
        : [],
    ),
  )
}
