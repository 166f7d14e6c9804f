import type { StopSource } from '../../../../engine/lecture/lecture.ts'
import type { LectureStopWithOptionalId } from '../../../../engine/lecture/lectureIds.ts'
import type { QuestionChoice } from '../../../../engine/lecture/lectureKeyStep.ts'

export const EMPTY_QUESTION_CHOICE: QuestionChoice = { text: '', explanation: '' }

/** A question always has a correct choice, because a lecture file without one is invalid. */
export const NEW_QUESTION_CHOICES = [
  { ...EMPTY_QUESTION_CHOICE, correct: true },
  EMPTY_QUESTION_CHOICE,
  EMPTY_QUESTION_CHOICE,
]

const EMPTY_TEXT_SCREEN = { kind: 'plain', at: '', claim: '', check: [] } as const

export const NEW_TEXT_STOP: LectureStopWithOptionalId = { title: 'Text', kind: 'text', beats: [EMPTY_TEXT_SCREEN] }

export const NEW_QUESTION_STOP: LectureStopWithOptionalId = {
  title: 'Question',
  kind: 'text',
  beats: [{ ...EMPTY_TEXT_SCREEN, kind: 'question', choices: NEW_QUESTION_CHOICES }],
}

export const NEW_PRACTICE_STOP: LectureStopWithOptionalId = {
  title: 'Practice',
  kind: 'practice',
  practice: 'chord-lookup',
  beats: [{ ...EMPTY_TEXT_SCREEN, kind: 'problem', claim: 'Now solve a problem on your own.' }],
}

/** Whether the user can add screens to a stop, choose their kinds, and give them a body. */
export const hasEditableScreens = ({ kind }: StopSource): boolean =>
  ({ run: true, page: true, text: true, practice: false, pdf: false })[kind]
