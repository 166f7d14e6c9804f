import { poseQuestion } from './answerStore.ts'
import styles from './Quiz.module.css'
import { StopPredictingButton } from './StopPredictingButton.tsx'
import type { QuizState } from './useQuiz.ts'

/** Shows the score and a button for each question. */
export function QuizProgress({ quiz: { steps, answers, question, context } }: { quiz: QuizState }) {
  const points = answers.filter(({ choice }) => choice.isRight).length
  return (
    <div className={styles.series}>
      <div className={styles.head}>
        <h2>Predict</h2>
        {answers.length > 0 && (
          <p data-testid="score">
            {answers.length === steps.length && 'Final score: '}
            <b>{points}</b> of {answers.length} correct
          </p>
        )}
        <StopPredictingButton />
      </div>
      <div className={styles.steps} role="group" aria-label="Questions">
        {steps.map((step, i) => {
          const given = answers.find((answer) => answer.question.step === step)?.choice
          const state = given === undefined ? 'open' : given.isRight ? 'right' : 'wrong'
          return (
            <button
              type="button"
              key={step}
              data-state={state}
              aria-current={step === question?.step}
              aria-label={`Question ${i + 1}: ${{ open: 'not answered', right: 'correct', wrong: 'incorrect' }[state]}`}
              onClick={() => poseQuestion(context.recording, step)}
            >
              {{ open: i + 1, right: '✓', wrong: '✕' }[state]}
            </button>
          )
        })}
      </div>
    </div>
  )
}
