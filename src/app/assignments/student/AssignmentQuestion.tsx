import type { FormEvent } from 'react'
import { listChosenChoices, listUnknownChoiceTexts, toggleChoice } from '../../../assignments/choices.ts'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import { ChoiceButtons } from '../../lecture/activity/ChoiceButtons.tsx'
import { EntryField } from '../../lecture/activity/EntryField.tsx'
import styles from '../../lecture/activity/QuestionPanel.module.css'
import { stepThroughLecture } from '../../lecture/lectureStore.ts'
import type { ItemOnScreen } from './currentItem.ts'
import page from './StudentAssignmentPage.module.css'

const SAVED_TEXT = 'Your answer is saved. You can change it.'

/** A question as an item of an assignment. Every click and keystroke is saved, and nothing is marked. */
export function AssignmentQuestion({ item }: { item: ItemOnScreen<'question'> }) {
  const { id, keyStep, answer, questionStatus, typedText, save, changeAnswer } = item
  const { claim, entry, select_all } = keyStep
  const isAnswered = questionStatus === 'answered'
  if (entry) {
    const continueToNextItem = (event: FormEvent) => {
      event.preventDefault()
      if (isAnswered) stepThroughLecture(1)
    }
    return (
      <form className={styles.panel} onSubmit={continueToNextItem}>
        <h2 className={styles.heading} aria-live="polite">
          {isAnswered ? SAVED_TEXT : 'Type your answer'}
        </h2>
        <EntryField key={id} headline={claim} entry={entry} text={typedText} onChange={save} />
      </form>
    )
  }
  const [removed] = listUnknownChoiceTexts(keyStep, answer)
  const heading = select_all
    ? `Select all that apply${isAnswered ? '. Your answer is saved.' : ''}`
    : isAnswered
      ? SAVED_TEXT
      : 'Choose one answer'
  return (
    <div className={styles.panel}>
      <h2 className={styles.heading} aria-live="polite">
        {heading}
      </h2>
      {removed !== undefined && (
        <p className={page.removedChoice} role="status">
          Your teacher has changed the choices. Your answer “<TextWithFormulas text={removed} />” is not among them, so
          choose again.
        </p>
      )}
      <ChoiceButtons
        question={keyStep}
        chosen={select_all || isAnswered ? listChosenChoices(keyStep, answer) : []}
        onPress={(choice) => changeAnswer((old) => (select_all ? toggleChoice(keyStep, old, choice) : choice.text))}
      />
    </div>
  )
}
