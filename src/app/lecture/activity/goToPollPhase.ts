import { switchSteppingMode } from '../../../store/player/player.ts'
import { stepThroughLecture } from '../lectureStore.ts'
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
  if (phase !== REVEAL_PHASE || !question.hasAnswerScreen) {
    setPollPhase(question, phase)
    if (question.isAnswerScreen) void showScreenOfOpenLecture(question.screen)
  } else if (!question.isAnswerScreen) {
    // A step animates the run to the answer, but from the discussion it would only start the second vote.
    if (getQuestionState(question).phase === DISCUSS_PHASE) setPollPhase(question, SECOND_VOTE_PHASE)
    switchSteppingMode('keySteps')
    stepThroughLecture(1)
  }
}
