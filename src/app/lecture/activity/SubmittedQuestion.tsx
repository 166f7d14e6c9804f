import { Check, X } from 'lucide-react'
import { type FormEvent, useState } from 'react'
import { listAnswerTexts, listChosenChoices, toggleChoice } from '../../../assignments/choices.ts'
import type { QuestionAnswer } from '../../../engine/lecture/handIn.ts'
import { lacksCorrectAnswer, toAnswerChoice } from '../../../engine/lecture/questionEntry.ts'
import { parseOwnEntry } from '../../../problems/ownEntry.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import { findStudiedAnswer } from '../../progress/lectureProgress.ts'
import { stepThroughLecture } from '../lectureStore.ts'
import { isUnmatchedText, markStudiedAnswer, readStudiedAnswer } from '../study/markStudiedAnswer.ts'
import { recordStudiedAnswer, useOpenLectureProgress } from '../study/recordStudy.ts'
import { ChoiceButtons } from './ChoiceButtons.tsx'
import { EntryField } from './EntryField.tsx'
import styles from './QuestionPanel.module.css'
import { getQuestionState, type LectureQuestion, updateQuestionState, useQuestionStates } from './questionState.ts'

/** In self-study, a question whose answer takes more than one click: a typed answer, or several choices. */
export function SubmittedQuestion({ question }: { question: LectureQuestion }) {
  const { claim, entry, hasAnswerScreen, isAnswerScreen } = question
  const { submitted, draft = submitted } = useQuestionStates((states) => getQuestionState(question, states))
  const stored = findStudiedAnswer(useOpenLectureProgress(), question)
  const [isRefused, setRefused] = useState(false)
  const [wasSubmittedHere, setSubmittedHere] = useState(false)
  if (hasAnswerScreen ? isAnswerScreen : submitted !== undefined) {
    const answer = submitted ?? (stored && readStudiedAnswer(stored))
    return <Solution question={question} answer={answer} takesFocus={wasSubmittedHere} />
  }
  const text = typeof draft === 'string' ? draft : ''
  const chosen = listChosenChoices(question, draft)
  const isEmpty = entry ? text.trim() === '' : chosen.length === 0
  const submit = (event: FormEvent) => {
    event.preventDefault()
    setRefused(isEmpty)
    if (draft === undefined || isEmpty || (entry && !parseOwnEntry(claim, entry, text).ok)) return
    setSubmittedHere(true)
    updateQuestionState(question, { submitted: draft })
    recordStudiedAnswer(question, draft)
    if (hasAnswerScreen) stepThroughLecture(1)
  }
  const setDraft = (next: QuestionAnswer) => updateQuestionState(question, { draft: next })
  return (
    <form className={styles.form} onSubmit={submit}>
      {entry ? (
        <EntryField headline={claim} entry={entry} text={text} onChange={setDraft} />
      ) : (
        <ChoiceButtons
          question={question}
          chosen={chosen}
          onPress={(choice) => setDraft(toggleChoice(question, draft, choice))}
        />
      )}
      <Button type="submit" weight="solid">
        {entry?.kind === 'written' ? 'Compare with the model answer' : 'Check'}
      </Button>
      {isRefused && isEmpty && <p role="alert">{entry ? 'Enter your answer first.' : 'Select at least one choice.'}</p>}
    </form>
  )
}

interface SolutionProps {
  readonly question: LectureQuestion
  /** Undefined if the student has skipped the question. */
  readonly answer: QuestionAnswer | undefined
  /** The form that had the focus is gone, and a screen reader must announce the verdict. */
  readonly takesFocus: boolean
}

const focusElement = (element: HTMLElement | null): void => element?.focus()

function Solution({ question, answer, takesFocus }: SolutionProps) {
  const { choices, entry } = question
  const isCorrect = answer === undefined ? undefined : markStudiedAnswer(question, answer)
  const chosen = listChosenChoices(question, answer)
  const verdict =
    isCorrect === undefined ? 'Your answer' : isCorrect ? 'Your answer is correct' : 'Your answer is wrong'
  return (
    <>
      {answer !== undefined && (
        <p ref={takesFocus ? focusElement : undefined} className={styles.given} tabIndex={-1} data-correct={isCorrect}>
          <b>{entry ? `${verdict}: ` : `${verdict}.`}</b>
          {entry && listAnswerTexts(answer)?.join('; ')}
          {isUnmatchedText(question, answer) && entry && !lacksCorrectAnswer(entry) && (
            <small>Your wording differs from the accepted answers. Compare the meaning yourself.</small>
          )}
        </p>
      )}
      <ol className={styles.choices} aria-label={entry ? 'Solution' : 'Choices'} data-select-all={!entry || undefined}>
        {(entry ? [toAnswerChoice(entry)] : choices).map((choice, i) => {
          const { text, correct, explanation } = choice
          const isChosen = chosen.includes(choice)
          const Icon = correct ? Check : isChosen ? X : undefined
          return (
            <li key={i} data-verdict={correct ? 'correct' : isChosen ? 'wrong' : 'other'}>
              <div className={styles.row}>
                <span className={styles.tick}>{Icon && <Icon size={14} strokeWidth={2.6} />}</span>
                <span className={styles.text}>
                  <TextWithFormulas text={text} />
                </span>
                {!entry && (
                  <small>{`${correct ? 'Correct' : 'Wrong'}${isChosen ? ', selected' : correct && answer ? ', missed' : ''}`}</small>
                )}
              </div>
              {explanation && (
                <p className={styles.explanation}>
                  <TextWithFormulas text={explanation} />
                </p>
              )}
            </li>
          )
        })}
      </ol>
    </>
  )
}
