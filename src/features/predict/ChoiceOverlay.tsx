import { distinctItems } from '../../engine/text/collections.ts'
import styles from './ChoiceOverlay.module.css'
import type { QuizQuestion } from './question.ts'
import { QUIZ_CHOICE_LETTERS } from './quizControls.ts'
import type { QuizState } from './useQuiz.ts'
import { useQuizChoiceOutlines } from './useQuizChoiceOutlines.ts'
import { useQuizTextWriter } from './useQuizTextWriter.ts'

type Props = { quiz: QuizState; question: QuizQuestion; figure: HTMLElement }

/**
 * Outlines the clickable choices in the figure. After the answer, it shows only the user's guess and the correct
 * choice.
 */
export function QuizChoiceOverlay({ quiz, question, figure }: Props) {
  const write = useQuizTextWriter()
  const { choices, guess, choiceProps } = quiz
  const outlines = useQuizChoiceOutlines(figure, question.choices)
  const shown = guess ? distinctItems([guess, question.right]) : choices
  return (
    <svg className={styles.targets} aria-hidden="true">
      {shown.map((choice, index) => {
        const choiceOutlines = outlines.filter(({ label }) => label === choice.label)
        const state = guess === undefined ? 'open' : choice.isRight ? 'right' : 'wrong'
        const badgeText = {
          open: choices.length <= QUIZ_CHOICE_LETTERS.length && QUIZ_CHOICE_LETTERS[index],
          right: '✓',
          wrong: '✕',
        }[state]
        const at = choiceOutlines[0]?.badge
        return (
          <g key={choice.label} data-choice={choice.label} data-state={state} {...choiceProps(choice)}>
            <title>{write(choice.label)}</title>
            {choiceOutlines.map(({ shape }, i) =>
              'points' in shape ? <polyline key={i} {...shape} /> : <rect key={i} {...shape} />,
            )}
            {at && badgeText && (
              <g transform={`translate(${at.x} ${at.y})`}>
                <circle r="0.8em" />
                <text dy="0.36em">{badgeText}</text>
              </g>
            )}
          </g>
        )
      })}
    </svg>
  )
}
