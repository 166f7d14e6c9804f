import { Button } from '../../ui/controls/Button.tsx'
import styles from './Quiz.module.css'
import { QuizChoiceList } from './QuizChoiceList.tsx'
import { QuizFeedback } from './QuizFeedback.tsx'
import { StopPredictingButton } from './StopPredictingButton.tsx'
import type { QuizState } from './useQuiz.ts'

/**
 * Shows up to three lettered choices for an audience vote. It replaces the presenter bar, so the figure keeps its size.
 */
export function PresenterQuizBar({ quiz }: { quiz: QuizState }) {
  const { question, guess, goToNextQuestion, isPosed } = quiz
  if (question === undefined && !(isPosed && goToNextQuestion)) return null
  const isOpen = question !== undefined && guess === undefined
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
        <StopPredictingButton />
      </aside>
    </div>
  )
}
