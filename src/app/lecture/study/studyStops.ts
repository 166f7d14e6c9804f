import type { LectureDocument, LectureScreen, LectureStop } from '../../../engine/lecture/lecture.ts'
import { toAnswerChoice } from '../../../engine/lecture/questionEntry.ts'
import { findStudiedAnswer, type LectureStudyProgress } from '../../progress/lectureProgress.ts'
import { markStudiedAnswer, readStudiedAnswer } from './markStudiedAnswer.ts'

export interface StudyStop {
  readonly stop: LectureStop
  /** The stop's first screen. */
  readonly screen: LectureScreen
}

/** Lists the stops that a student goes through. Optional stops are skipped. */
export function listStudyStops({ sections }: LectureDocument): StudyStop[] {
  return sections.flatMap((section, i) =>
    section.stops.flatMap((stop, j) => (stop.optional ? [] : { stop, screen: { section: i, stop: j, keyStep: 0 } })),
  )
}

export type StudiedAnswer = ReturnType<typeof listStudiedAnswers>[number]

/** Lists the student's first answers in the order of the lecture. An answer that no longer fits its question is omitted. */
export function listStudiedAnswers(stops: readonly StudyStop[], progress: LectureStudyProgress | undefined) {
  return stops.flatMap(({ stop, screen }, i) =>
    stop.beats.flatMap((keyStep) => {
      const stored = findStudiedAnswer(progress, keyStep)
      if (stored === undefined || keyStep.kind !== 'question') return []
      const correct = markStudiedAnswer(keyStep, readStudiedAnswer(stored))
      if (correct === undefined) return []
      const choices = keyStep.entry ? [toAnswerChoice(keyStep.entry)] : keyStep.choices
      const chosen = { text: stored.choice, correct }
      return { stopNumber: i + 1, screen, title: stop.title, claim: keyStep.claim, choices, chosen }
    }),
  )
}
