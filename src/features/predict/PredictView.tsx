import { createPortal } from 'react-dom'
import { useView } from '../../store/view.ts'
import type { SlotProps } from '../../ui/slots.tsx'
import { QuizChoiceOverlay } from './ChoiceOverlay.tsx'
import { PresenterQuizBar } from './PresenterQuizBar.tsx'
import { QuizPane } from './QuizPane.tsx'
import type { QuestionGenerator } from './question.ts'
import { useQuiz } from './useQuiz.ts'

/**
 * Asks the user to predict the next step. The question appears in the sidebar, or below the figure in presenter mode,
 * and the choices are also marked in the figure.
 */
export function PredictView({
  opened,
  questionGenerators,
  figure,
  sidebarClass,
}: SlotProps['PageOverlay'] & { questionGenerators: readonly QuestionGenerator[] }) {
  const quiz = useQuiz(opened, questionGenerators)
  const presenting = useView((view) => view.presenting)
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
