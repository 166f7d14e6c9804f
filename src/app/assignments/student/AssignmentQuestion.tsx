import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import styles from '../../lecture/activity/QuestionPanel.module.css'
import type { ItemOnScreen } from './currentItem.ts'
import page from './StudentAssignmentPage.module.css'

/** The choices of an assignment's question. They are buttons, because → would change a radio button's answer. */
export function AssignmentQuestion({ item: { keyStep, answer, choice, save } }: { item: ItemOnScreen<'question'> }) {
  return (
    <div className={styles.panel}>
      <h2 className={styles.heading} aria-live="polite">
        {choice === undefined ? 'Choose one answer' : 'Your answer is saved. You can change it.'}
      </h2>
      {choice === undefined && typeof answer === 'string' && (
        <p className={page.removedChoice} role="status">
          Your teacher has changed the choices. Your answer “<TextWithFormulas text={answer} />” is not among them, so
          choose again.
        </p>
      )}
      <ol className={styles.choices} aria-label="Choices">
        {keyStep.choices.map(({ text }, i) => (
          <li key={i}>
            <button
              type="button"
              className={styles.row}
              aria-pressed={text === choice?.text}
              onClick={() => save(text)}
            >
              <span className={styles.tick} />
              <span className={styles.text}>
                <TextWithFormulas text={text} />
              </span>
            </button>
          </li>
        ))}
      </ol>
    </div>
  )
}
