import { withScreenPart } from '../../../engine/lecture/lecture.ts'
import { switchSteppingMode } from '../../../store/player/player.ts'
import { findScreenOutsideKeyStep, listPartsOfScreen } from '../lectureScreens.ts'
import { stepThroughLecture, useLecture } from '../lectureStore.ts'
import { showScreenOfOpenLecture } from '../showScreenOfOpenLecture.ts'
import {
  DISCUSS_PHASE,
  getQuestionState,
  type LectureQuestion,
  REVEAL_PHASE,
  SECOND_VOTE_PHASE,
  setPollPhase,
} from './questionState.ts'

/** Starts any phase of the presented question, and opens the screen on which that phase takes place. */
export function goToPollPhase(question: LectureQuestion, phase: number): void {
  const { lecture } = useLecture.getState()
  if (lecture === undefined) return
  // The speaker view offers the phases on every part of a question, also on those without the choices.
  const choicesPart = listPartsOfScreen(lecture, question.screen).findIndex(({ hasActivity }) => hasActivity)
  const showsChoices = !question.isAnswerScreen && (question.screen.part ?? 0) === choicesPart
  if (phase !== REVEAL_PHASE || !question.hasAnswerScreen) {
    setPollPhase(question, phase)
    if (!showsChoices) void showScreenOfOpenLecture(withScreenPart(question.screen, choicesPart))
  } else if (showsChoices) {
    // A step animates the run to the answer, but from the discussion it would only start the second vote.
    if (getQuestionState(question).phase === DISCUSS_PHASE) setPollPhase(question, SECOND_VOTE_PHASE)
    switchSteppingMode('keySteps')
    stepThroughLecture(1)
  } else if (!question.isAnswerScreen) {
    void showScreenOfOpenLecture(findScreenOutsideKeyStep(lecture, question.screen, 1) ?? question.screen)
  }
}
