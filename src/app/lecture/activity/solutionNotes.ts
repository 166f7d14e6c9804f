import type { LectureKeyStep } from '../../../engine/lecture/lectureKeyStep.ts'
import { formatChoiceLetter } from './questionState.ts'

/** Returns the answers of a question or task, for the speaker notes. The audience does not see them. */
export function listSolutionNotes({ choices = [], task }: Pick<LectureKeyStep, 'choices' | 'task'>): string[] {
  const verdicts = choices.map(
    ({ correct, explanation }, i) => `${formatChoiceLetter(i)} is ${correct ? 'correct' : 'wrong'}: ${explanation}`,
  )
  return task?.success === undefined ? verdicts : [`Solution: ${task.success}`]
}
