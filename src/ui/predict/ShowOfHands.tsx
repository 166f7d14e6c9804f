import { Button } from '../Button.tsx'
import { Choices } from './Choices.tsx'
import styles from './Quiz.module.css'
import { StopButton } from './StopButton.tsx'
import type { Quiz } from './useQuiz.ts'
import { Verdict } from './Verdict.tsx'

/**
 * Shows up to three lettered choices for an audience vote. It replaces the presenter bar, so the figure keeps its size.
 */
export function ShowOfHands({ quiz }: { quiz: Quiz }) {
  const { question, guess, goToNextQuestion, isPosed } = quiz
  if (question === undefined && !(isPosed && goToNextQuestion)) return null
  const isOpen = question !== undefined && guess === undefined
  return (
    <div className={styles.place} data-show-of-hands>
      <aside className={styles.hands} aria-label="Predict">
        <div>
          <Verdict quiz={quiz} />
          {isOpen && <Choices quiz={quiz} />}
        </div>
        {!isOpen && goToNextQuestion && (
          <Button weight="solid" onClick={goToNextQuestion}>
            Next question (N)
          </Button>
        )}
        <StopButton />
      </aside>
    </div>
  )
}
