import { sentenceToText } from '../../engine/record/stepNote.ts'
import { explainCorrectAnswer } from './answers.ts'
import styles from './Quiz.module.css'
import type { QuizState } from './useQuiz.ts'
import { useQuizTextWriter } from './useQuizTextWriter.ts'

/**
 * Before the user answers, shows the question's extra information, and the question itself unless it is already above
 * the figure. Afterward, shows whether the answer was correct and why.
 */
export function QuizFeedback({ quiz: { question, guess, isPosed, context } }: { quiz: QuizState }) {
  const write = useQuizTextWriter()
  return (
    <div className={styles.verdict} aria-live="polite" data-testid="verdict">
      {question && !guess && (!isPosed || question.given) && (
        <p>
          {!isPosed && <b>{write(sentenceToText(question.prompt))}</b>} {write(question.given)}
        </p>
      )}
      {question && guess && (
        <>
          {!guess.isRight && (
            <p>
              <b className={styles.wrong}>✕ Your answer: {write(guess.label)}.</b> {write(guess.whyNot)}
            </p>
          )}
          <p>
            <mark>
              ✓ {guess.isRight ? 'Correct' : 'Correct answer'}: {write(question.right.label)}.
            </mark>{' '}
            {explainCorrectAnswer(question, context)}
          </p>
        </>
      )}
    </div>
  )
}
