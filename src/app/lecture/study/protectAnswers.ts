import { create } from 'zustand'
import { isStudentCopy, type LectureScreen } from '../../../engine/lecture/lecture.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { mainView } from '../../../store/view.ts'
import { findStudiedAnswer } from '../../progress/lectureProgress.ts'
import {
  findQuestionOfScreen,
  getQuestionState,
  hasStudentAnswered,
  type LectureQuestion,
} from '../activity/questionState.ts'
import { useLecture } from '../lectureStore.ts'
import { readLectureProgress } from './recordStudy.ts'

function findStudiedQuestion(screen: LectureScreen | undefined): LectureQuestion | undefined {
  const { lecture, isStudying } = useLecture.getState()
  return lecture && screen && isStudying && !isStudentCopy(lecture) && !mainView.getState().presenting
    ? findQuestionOfScreen(lecture, screen)
    : undefined
}

/** In self-study mode, returns the latest question of a stop up to `screen`, if the student has never seen it. */
export function findUnseenQuestionScreen(screen: LectureScreen): LectureScreen | undefined {
  const { id, lecture } = useLecture.getState()
  if (lecture === undefined || screen.stop === undefined) return undefined
  const questions = createArray(screen.keyStep + 1, (keyStep) => findStudiedQuestion({ ...screen, keyStep }))
  const question = questions.findLast(Boolean)
  if (question === undefined) return undefined
  const progress = readLectureProgress(id, lecture)
  const isSeen = progress?.seenQuestions.includes(question.id) || findStudiedAnswer(progress, question)
  return isSeen ? undefined : question.screen
}

/** Whether a student at this screen has chosen no answer yet, and the next screen would show the correct choice. */
export function wouldNextScreenRevealAnswer(screen: LectureScreen | undefined): boolean {
  const question = findStudiedQuestion(screen)
  return (
    question?.hasAnswerScreen === true && !question.isAnswerScreen && !hasStudentAnswered(getQuestionState(question))
  )
}

/** The visit of a screen during which the student was told that the → key reveals the answer. */
export const useRevealWarning = create<{ readonly screen?: LectureScreen | undefined }>()(() => ({}))

/** Warns that moving on reveals the answer, if it does. Returns whether the warning is shown. */
export function warnBeforeRevealingAnswer(): boolean {
  const { screen } = useLecture.getState()
  if (!wouldNextScreenRevealAnswer(screen)) return false
  useRevealWarning.setState({ screen })
  return true
}
