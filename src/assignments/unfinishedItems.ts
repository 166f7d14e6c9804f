import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { lacksCorrectAnswer } from '../engine/lecture/questionEntry.ts'
import { findHiddenInputFlaw } from './hiddenInputs.ts'
import { type AssignmentItem, listAssignmentItems } from './items.ts'
import type { AssignmentProblem } from './replayability.ts'

const MISSING_HIDDEN_INPUT_TEXT =
  'The task needs a hidden input, or code that only prints the expected output would pass. Add one in the editor.'

const isBlank = (text: string): boolean => text.trim() === ''

const listBlankTexts = (noun: string, texts: readonly string[]): string[] =>
  texts.flatMap((text, i) => (isBlank(text) ? `${noun} ${i + 1} has no text.` : []))

function listMissingParts({ stop, keyStep }: AssignmentItem): string[] {
  const headline = isBlank(keyStep.claim) ? [`The ${keyStep.kind} has no headline.`] : []
  switch (keyStep.kind) {
    case 'question': {
      const { choices, entry } = keyStep
      if (entry) return [...headline, ...(lacksCorrectAnswer(entry) ? ['The question has no correct answer.'] : [])]
      const texts = choices.map(({ text }) => text)
      const key = choices.some(({ correct }) => correct) ? [] : ['No choice is marked as correct.']
      return [...headline, ...listBlankTexts('Choice', texts), ...key]
    }
    case 'task': {
      const { task } = keyStep
      return [
        ...headline,
        ...listBlankTexts('Goal', task.goals?.map(({ says }) => says) ?? []),
        ...listBlankTexts('The label of setting', task.settings?.map(({ label }) => label) ?? []),
        ...(findHiddenInputFlaw(stop, task) === 'missing' ? [MISSING_HIDDEN_INPUT_TEXT] : []),
      ]
    }
    case 'problem':
      // A practice problem states its own question.
      return []
  }
}

/** Lists what the teacher must still write before handing out. Hand-ins to such an assignment can still be graded. */
export const listUnfinishedItems = (assignment: LectureDocument): AssignmentProblem[] =>
  listAssignmentItems(assignment).flatMap((item) =>
    listMissingParts(item).map((reason) => ({ itemId: item.id, reason })),
  )
