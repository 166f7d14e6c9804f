import { createPortal } from 'react-dom'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useIsPresenting } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import type { FeaturePropsBySlotName } from '../../ui/slots.tsx'
import { QuizChoiceOverlay } from './ChoiceOverlay.tsx'
import { ExitPredictModeButton } from './ExitPredictModeButton.tsx'
import styles from './Quiz.module.css'
import { QuizChoiceList } from './QuizChoiceList.tsx'
import { QuizFeedback } from './QuizFeedback.tsx'
import { QuizPane } from './QuizPane.tsx'
import type { QuizQuestionGenerator } from './question.ts'
import type { QuizState } from './useQuiz.ts'
import { useQuiz } from './useQuiz.ts'

/**
 * Asks the user to predict the next step. The question appears in the sidebar, or below the figure in presenter mode,
 * and the choices are also marked in the figure.
 */
export function PredictionQuizView({
  opened,
  questionGenerators,
  figure,
  sidebarClass,
}: FeaturePropsBySlotName['PageOverlay'] & {
  opened: LoadedRun
  questionGenerators: readonly QuizQuestionGenerator[]
}) {
  const quiz = useQuiz(opened, questionGenerators)
  const presenting = useIsPresenting()
  return (
    <>
      {presenting ? (
        <PresenterQuizBar quiz={quiz} />
      ) : (
        <aside className={sidebarClass} aria-label="Predict" data-pane="Predict">
          <QuizPane quiz={quiz} title={opened.scenario.title} />
        </aside>
      )}
      {figure.current &&
        quiz.question &&
        createPortal(
          <QuizChoiceOverlay quiz={quiz} question={quiz.question} figure={figure.current} />,
          figure.current,
        )}
    </>
  )
}

/**
 * Shows up to three lettered choices for an audience vote. It replaces the presenter bar, so the figure keeps its size.
 */
function PresenterQuizBar({ quiz }: { quiz: QuizState }) {
  const { question, isOpen, goToNextQuestion, isPosed } = quiz
  if (question === undefined && !(isPosed && goToNextQuestion)) return null

  return (
    <div className={styles.place} data-show-of-hands>
      <aside className={styles.hands} aria-label="Predict">
        <div>
          <QuizFeedback quiz={quiz} />
          {isOpen && <QuizChoiceList quiz={quiz} />}
        </div>
        {!isOpen && goToNextQuestion && (
          <Button weight="solid" onClick={goToNextQuestion}>
            Next question (N)
          </Button>
        )}
        <ExitPredictModeButton />
      </aside>
    </div>
  )
}
