import { Check } from 'lucide-react'
import type { Question, QuestionChoice } from '../../../engine/lecture/lectureKeyStep.ts'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import styles from './QuestionPanel.module.css'

interface ChoiceButtonsProps {
  readonly question: Question
  readonly chosen: readonly QuestionChoice[]
  onPress(choice: QuestionChoice): void
}

/** The choices of a question, without a verdict. They are buttons, because → would change a radio button's answer. */
export function ChoiceButtons({ question: { choices, select_all }, chosen, onPress }: ChoiceButtonsProps) {
  return (
    <ol className={styles.choices} aria-label="Choices" data-select-all={select_all || undefined}>
      {choices.map((choice, i) => (
        <li key={i}>
          <button
            type="button"
            className={styles.row}
            aria-pressed={chosen.includes(choice)}
            onClick={() => onPress(choice)}
          >
            <span className={styles.tick}>
              {select_all && chosen.includes(choice) && <Check size={14} strokeWidth={2.6} />}
            </span>
            <span className={styles.text}>
              <TextWithFormulas text={choice.text} />
            </span>
          </button>
        </li>
      ))}
    </ol>
  )
}
