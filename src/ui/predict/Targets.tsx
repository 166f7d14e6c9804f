import type { QuizQuestion } from '../../scene/predict/question.ts'
import { CHOICE_LETTERS } from '../../store/predict/asking.ts'
import styles from './Targets.module.css'
import { useOutlines } from './useOutlines.ts'
import type { Quiz } from './useQuiz.ts'

/**
 * Outlines the clickable choices in the figure. After the answer, it shows only the user's guess and the correct
 * choice.
 */
export function Targets({ quiz, question, figure }: { quiz: Quiz; question: QuizQuestion; figure: HTMLElement }) {
  const { choices, guess, highlighted, highlight, choose } = quiz
  const outlines = useOutlines(figure, question.choices)
  const shown = guess ? [...new Set([guess, question.right])] : choices
  return (
    <svg className={styles.targets} aria-hidden="true">
      {shown.map((choice, place) => {
        const own = outlines.filter(({ label }) => label === choice.label)
        const state = guess === undefined ? 'open' : choice.isRight ? 'right' : 'wrong'
        const sign = { open: choices.length <= CHOICE_LETTERS.length && CHOICE_LETTERS[place], right: '✓', wrong: '✕' }[
          state
        ]
        const at = own[0]?.badge
        return (
          // biome-ignore lint/a11y/noStaticElementInteractions: each has a button in the list of answers
          <g
            key={choice.label}
            data-choice={choice.label}
            data-state={state}
            data-pointed={choice === highlighted}
            onClick={() => choose(choice)}
            onPointerEnter={() => highlight(choice)}
            onPointerLeave={() => highlight(undefined)}
          >
            <title>{choice.label}</title>
            {own.map(({ shape }, i) =>
              'points' in shape ? <polyline key={i} {...shape} /> : <rect key={i} {...shape} />,
            )}
            {at && sign && (
              <g transform={`translate(${at.x} ${at.y})`}>
                <circle r="0.8em" />
                <text dy="0.36em">{sign}</text>
              </g>
            )}
          </g>
        )
      })}
    </svg>
  )
}
