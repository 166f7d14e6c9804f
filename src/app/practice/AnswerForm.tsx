import { type FormEvent, useId, useState } from 'react'
import { flushSync } from 'react-dom'
import { gradeProblemAnswers, parseStudentAnswer } from '../../problems/marking.ts'
import type { PracticeProblem, ProblemPart } from '../../problems/problem.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { describeTooLongText } from '../../ui/controls/TextTooLongWarning.tsx'
import styles from './Answer.module.css'
import { requestAnswerFocus } from './answerFocus.ts'
import { NewProblemButton } from './NewProblemButton.tsx'
import { ProblemText } from './ProblemText.tsx'
import { MAX_ANSWER_FIELD_LENGTH, withDraftAnswer, withSubmittedAnswer } from './practiceProgress.ts'
import { updatePracticeProgress } from './practiceStore.ts'

const LIST_HINTS = {
  list: 'Enter the numbers in order, separated by commas.',
  set: 'Enter the numbers in any order, separated by commas, or “none”.',
}

/** The form for an answer that is not submitted yet. The answer is graded only if every field can be parsed. */
export function AnswerForm({ problem, draft }: { problem: PracticeProblem; draft: readonly string[] | undefined }) {
  const entries = problem.parts.map((_, index) => draft?.[index] ?? '')
  const [errors, setErrors] = useState<readonly (string | undefined)[]>([])
  const id = useId()

  function changeEntry(index: number, text: string): void {
    updatePracticeProgress((progress) => withDraftAnswer(progress, problem, entries.with(index, text)))
    setErrors(errors.map((error, other) => (other === index ? undefined : error)))
  }

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault()
    const parsed = problem.parts.map((part, index) => parseStudentAnswer(part, entries[index] ?? ''))
    const values = parsed.flatMap((entry) => (entry.ok ? [entry.value] : []))
    if (values.length < parsed.length || entries.some(({ length }) => length > MAX_ANSWER_FIELD_LENGTH)) {
      // The errors must be on the page before the focus moves, so that a screen reader reads the field's error.
      flushSync(() => setErrors(parsed.map((entry) => (entry.ok ? undefined : entry.error))))
      event.currentTarget.querySelector<HTMLElement>('[data-unreadable] input')?.focus()
      return
    }
    const { isCorrect } = gradeProblemAnswers(problem, values)
    requestAnswerFocus(problem, 'result')
    updatePracticeProgress((progress) => withSubmittedAnswer(progress, problem, entries, isCorrect))
  }

  return (
    <form className={styles.answer} aria-labelledby={id} noValidate onSubmit={submit}>
      <div className={styles.title}>
        <h2 id={id}>{problem.partsTitle}</h2>
      </div>
      <ol className={styles.parts}>
        {problem.parts.map((part, index) => (
          <PartField
            key={index}
            part={part}
            text={entries[index] ?? ''}
            error={describeTooLongText(entries[index] ?? '', MAX_ANSWER_FIELD_LENGTH) ?? errors[index]}
            hintId={`${id}-${part.input.kind}`}
            isLastOfKind={problem.parts.findLast(({ input }) => input.kind === part.input.kind) === part}
            onChange={(text) => changeEntry(index, text)}
          />
        ))}
      </ol>
      <div className={styles.actions}>
        <Button type="submit" weight="solid">
          Check answer
        </Button>
        <NewProblemButton typeId={problem.type} openSeed={problem.seed} weight="quiet" />
      </div>
    </form>
  )
}

interface PartFieldProps {
  readonly part: ProblemPart
  readonly text: string
  readonly error: string | undefined
  /** The id of the hint that says how to write a list. */
  readonly hintId: string
  /** The hint appears once, below the last field that it applies to. */
  readonly isLastOfKind: boolean
  onChange(text: string): void
}

function PartField({ part: { label, input }, text, error, hintId, isLastOfKind, onChange }: PartFieldProps) {
  const id = useId()
  const isList = input.kind === 'list' || input.kind === 'set'
  const describedBy = error !== undefined ? `${id}-error` : isList ? hintId : undefined
  return (
    <li
      className={styles.field}
      data-problem-part={input.kind}
      data-unreadable={error === undefined ? undefined : true}
    >
      <label id={`${id}-label`} htmlFor={input.kind === 'choice' ? undefined : id} className={styles.label}>
        <ProblemText text={label} />
      </label>
      {input.kind === 'choice' ? (
        <div
          className={styles.options}
          role="radiogroup"
          aria-labelledby={`${id}-label`}
          aria-describedby={describedBy}
          aria-invalid={error !== undefined}
        >
          {input.options.map((option) => (
            <label key={option}>
              <input
                type="radio"
                name={id}
                value={option}
                checked={text === option}
                onChange={() => onChange(option)}
              />
              {option}
            </label>
          ))}
        </div>
      ) : (
        <input
          id={id}
          type="text"
          className={styles.entry}
          // A phone's number pad may have no comma, so a list gets the full keyboard.
          inputMode={isList ? 'text' : 'decimal'}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          value={text}
          aria-invalid={error !== undefined}
          aria-describedby={describedBy}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
      {isList && isLastOfKind && (
        <p id={hintId} className={styles.hint}>
          {LIST_HINTS[input.kind]}
        </p>
      )}
      {error !== undefined && (
        <p id={`${id}-error`} className={styles.unreadable} role="alert">
          {error}
        </p>
      )}
    </li>
  )
}
