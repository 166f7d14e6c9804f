import styles from './Quiz.module.css'
import { QUIZ_CHOICE_LETTERS } from './quizControls.ts'
import type { QuizState } from './useQuiz.ts'
import { useQuizTextWriter } from './useQuizTextWriter.ts'

/**
 * Shows a button for every choice, including choices that have no shape in the figure. Up to three choices get letters.
 */
export function QuizChoiceList({ quiz: { choices, highlight, choiceProps } }: { quiz: QuizState }) {
  const write = useQuizTextWriter()
  const isLettered = choices.length <= QUIZ_CHOICE_LETTERS.length
  return (
    <div
      className={styles.choices}
      role="group"
      aria-label="Answers"
      data-lettered={isLettered}
      data-columns={!isLettered && choices.some(({ detail }) => detail)}
    >
      {choices.map((choice, i) => (
        <button
          type="button"
          key={choice.label}
          {...choiceProps(choice)}
          onFocus={() => highlight(choice)}
          onBlur={() => highlight(undefined)}
        >
          {isLettered && <kbd>{QUIZ_CHOICE_LETTERS[i]}</kbd>}{' '}
          {choice.line ? <code>{choice.label}</code> : <span>{write(choice.label)}</span>}{' '}
          {choice.detail && <small>{choice.detail}</small>}
        </button>
      ))}
    </div>
  )
}
