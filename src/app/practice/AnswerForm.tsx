import { Check, X } from 'lucide-react'
import { type FormEvent, type ReactNode, useId, useState } from 'react'
import { flushSync } from 'react-dom'
import { isEmptyEntry } from '../../problems/entries.ts'
import type { GradedAnswerPart } from '../../problems/marking.ts'
import { formatValueWithUnit, parseStudentAnswer } from '../../problems/parseEntry.ts'
import type { PracticeProblem, ProblemPart } from '../../problems/problem.ts'
import { Button } from '../../ui/controls/Button.tsx'
import styles from './Answer.module.css'
import { EntryReadings } from './EntryReadings.tsx'
import { ProblemText } from './ProblemText.tsx'

const LIST_HINTS = {
  list: 'Enter the numbers in order, separated by commas.',
  set: 'Enter the numbers in any order, separated by commas, or “none”.',
}

interface AnswerFormProps {
  readonly problem: PracticeProblem
  /** The text of each field. */
  readonly draft: readonly string[] | undefined
  readonly submitLabel: string
  /** Whether the student may skip a field, as in an exam. */
  readonly allowsEmptyEntries?: boolean
  /** For each part, the result of an earlier try with the same entry. */
  readonly marks?: readonly (GradedAnswerPart | undefined)[]
  /** Appears above the fields. */
  readonly message?: ReactNode
  /** Reports only the field that changed, so that saving it cannot erase what another tab has saved. */
  onEntryChange(index: number, text: string): void
  onSubmit(entries: string[]): void
  /** Further buttons. */
  readonly children?: ReactNode
}

/** The form for an answer that is not submitted yet. It shows how each entry is read, and submits only if all can be. */
export function AnswerForm({
  problem,
  draft,
  submitLabel,
  allowsEmptyEntries,
  marks,
  message,
  onEntryChange,
  onSubmit,
  children,
}: AnswerFormProps) {
  const entries = problem.parts.map((_, index) => draft?.[index] ?? '')
  const [refusedEntries, setRefusedEntries] = useState<readonly string[]>()
  const id = useId()

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault()
    const canSubmit = problem.parts.every(
      (part, i) => parseStudentAnswer(part, entries[i] ?? '').ok || (allowsEmptyEntries && isEmptyEntry(entries[i])),
    )
    if (!canSubmit) {
      // The errors must be on the page before the focus moves, so that a screen reader reads the field's error.
      flushSync(() => setRefusedEntries(entries))
      event.currentTarget.querySelector<HTMLElement>('[data-unreadable] input')?.focus()
      return
    }
    onSubmit(entries)
  }

  return (
    <form className={styles.answer} aria-labelledby={id} noValidate onSubmit={submit}>
      <div className={styles.title}>
        <h2 id={id}>{problem.partsTitle}</h2>
      </div>
      {message}
      <ol className={styles.parts}>
        {problem.parts.map((part, index) => (
          <PartField
            key={index}
            part={part}
            text={entries[index] ?? ''}
            wasRefused={refusedEntries?.[index] === entries[index]}
            allowsEmptyEntry={allowsEmptyEntries}
            mark={marks?.[index]}
            hintId={`${id}-${part.input.kind}`}
            isLastOfKind={problem.parts.findLast(({ input }) => input.kind === part.input.kind) === part}
            onChange={(text) => onEntryChange(index, text)}
          />
        ))}
      </ol>
      <div className={styles.actions}>
        <Button type="submit" weight="solid">
          {submitLabel}
        </Button>
        {children}
      </div>
    </form>
  )
}

interface PartFieldProps {
  readonly part: ProblemPart
  readonly text: string
  /** Whether the student has tried to submit this text. */
  readonly wasRefused: boolean
  readonly allowsEmptyEntry: boolean | undefined
  readonly mark: GradedAnswerPart | undefined
  /** The id of the hint that says how to write a list. */
  readonly hintId: string
  /** The hint appears once, below the last field that it applies to. */
  readonly isLastOfKind: boolean
  onChange(text: string): void
}

function PartField({ part, text, wasRefused, allowsEmptyEntry, mark, hintId, isLastOfKind, onChange }: PartFieldProps) {
  const id = useId()
  const { label, input } = part
  const { isCorrect, diagnosis } = mark ?? {}
  const isList = input.kind === 'list' || input.kind === 'set'
  const parsed = parseStudentAnswer(part, text)
  const error = parsed.ok || (isEmptyEntry(text) && (allowsEmptyEntry || !wasRefused)) ? undefined : parsed.error
  const reading = parsed.ok && input.kind !== 'choice' && `Read as ${formatValueWithUnit(part, parsed.value)}`
  const status = error === undefined ? reading : isEmptyEntry(text) ? error : `Cannot be read. ${error}`
  const describedBy = [
    isCorrect !== undefined && `${id}-mark`,
    diagnosis && `${id}-why`,
    status ? `${id}-status` : isList && hintId,
  ]
  const MarkIcon = isCorrect ? Check : X
  return (
    <li
      className={styles.field}
      data-problem-part={input.kind}
      data-first-try={isCorrect}
      data-unreadable={error === undefined ? undefined : true}
      data-refused={wasRefused || undefined}
    >
      <label id={`${id}-label`} htmlFor={input.kind === 'choice' ? undefined : id} className={styles.label}>
        <ProblemText text={label} />
      </label>
      {isCorrect !== undefined && (
        <p id={`${id}-mark`} className={styles.result}>
          <MarkIcon size={17} strokeWidth={2.4} />
          <span>{isCorrect ? 'Correct' : 'Incorrect'}</span>
        </p>
      )}
      {input.kind === 'choice' ? (
        <div
          className={styles.options}
          role="radiogroup"
          aria-labelledby={`${id}-label`}
          aria-describedby={describedBy.filter(Boolean).join(' ') || undefined}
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
          aria-describedby={describedBy.filter(Boolean).join(' ') || undefined}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
      <p id={`${id}-status`} className={styles.reading} aria-live="polite" data-reading>
        {status}
      </p>
      <EntryReadings readings={parsed.readings} fieldId={id} onChoose={onChange} />
      {isList && isLastOfKind && (
        <p id={hintId} className={styles.hint}>
          {LIST_HINTS[input.kind]}
        </p>
      )}
      {diagnosis !== undefined && (
        <p id={`${id}-why`} className={styles.firstTryDiagnosis} data-diagnosis>
          <ProblemText text={diagnosis} />
        </p>
      )}
    </li>
  )
}
