import { Minus, Plus } from 'lucide-react'
import { type ReactNode, useId } from 'react'
import { type IntegerRange, parsePastedInteger } from '../../engine/text/pastedList.ts'
import { pasteLinesAsList } from '../controls/pasteHandlers.ts'
import { SegmentedControl } from '../controls/SegmentedControl.tsx'
import styles from './ExerciseFields.module.css'
import { type DraftConversion, useInputDraft } from './useInputDraft.ts'

/** The error below a field. The element always exists, so that screen readers announce a new error. */
export function ExerciseFieldError({ id, error }: { id: string; error: string | undefined }) {
  return (
    <p id={id} className={styles.error} aria-live="polite">
      {error}
    </p>
  )
}

interface ExerciseTextFieldProps<Value> extends DraftConversion<Value, string> {
  /** States the field's limits too, as in "Nodes (IDs from 0 to 31)". */
  label: string
  /** The width in pixels. */
  width?: number
  /** The number of visible lines. With more than one, the text keeps its line breaks. */
  lines?: number
  placeholder?: string
}

/** A field for a list or another text. While the text is invalid, the field shows why and the last value stays. */
export function ExerciseTextField<Value>(props: ExerciseTextFieldProps<Value>) {
  const { label, width = 232, lines = 1, placeholder } = props
  const { draft, setDraft, error } = useInputDraft(props)
  const id = useId()
  const attributes = { ...inputAttributes(id, error), className: styles.input, value: draft, placeholder }

  return (
    <div className={`${styles.field} ${styles.text}`} style={{ width }}>
      <label htmlFor={id}>{label}</label>
      {lines > 1 ? (
        <textarea {...attributes} rows={lines} onChange={(event) => setDraft(event.target.value)} />
      ) : (
        <input
          {...attributes}
          type="text"
          onChange={(event) => setDraft(event.target.value)}
          onPaste={pasteLinesAsList}
        />
      )}
      <ExerciseFieldError id={`${id}-error`} error={error} />
    </div>
  )
}

const inputAttributes = (id: string, error: string | undefined) => ({
  id,
  'aria-invalid': error !== undefined,
  'aria-describedby': `${id}-error`,
  autoComplete: 'off',
  autoCapitalize: 'off',
  spellCheck: false,
})

interface ExerciseNumberFieldProps extends IntegerRange {
  label: string
  value: number
  onChange(value: number): void
}

/** A small whole number, which the user can type or change with the minus and plus buttons. */
export function ExerciseNumberField({ label, value, min, max, onChange }: ExerciseNumberFieldProps) {
  const parse = (text: string) => parsePastedInteger(text, { min, max })
  const { draft, setDraft, error } = useInputDraft<number, string>({ value, format: String, parse, onChange })
  const id = useId()
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{label}</label>
      <span className={styles.stepper}>
        <button
          type="button"
          aria-label={`decrease ${label}`}
          disabled={value <= min}
          onClick={() => setDraft(String(value - 1))}
        >
          <Minus size={13} aria-hidden="true" />
        </button>
        <input
          {...inputAttributes(id, error)}
          type="text"
          inputMode="numeric"
          style={{ width: `${Math.max(2, String(max).length) + 0.6}ch` }}
          value={draft}
          onFocus={(event) => event.target.select()}
          onChange={(event) => setDraft(event.target.value)}
        />
        <button
          type="button"
          aria-label={`increase ${label}`}
          disabled={value >= max}
          onClick={() => setDraft(String(value + 1))}
        >
          <Plus size={13} aria-hidden="true" />
        </button>
      </span>
      <ExerciseFieldError id={`${id}-error`} error={error} />
    </div>
  )
}

interface ExerciseInlineFieldProps<Value> extends DraftConversion<Value, string> {
  /** The field's name for screen readers, such as "Node that joins". */
  label: string
  before: string
  after?: string
  /** The width of the input in pixels. */
  width?: number
}

/** A short value inside a phrase, as in "Node [10] joins". */
export function ExerciseInlineField<Value>(props: ExerciseInlineFieldProps<Value>) {
  const { label, before, after, width = 52 } = props
  const { draft, setDraft, error } = useInputDraft(props)
  const id = useId()
  return (
    <div className={`${styles.field} ${styles.inline}`}>
      <span className={styles.phrase}>
        {before}
        <input
          {...inputAttributes(id, error)}
          type="text"
          aria-label={label}
          className={styles.input}
          style={{ width }}
          value={draft}
          onFocus={(event) => event.target.select()}
          onChange={(event) => setDraft(event.target.value)}
        />
        {after}
      </span>
      <ExerciseFieldError id={`${id}-error`} error={error} />
    </div>
  )
}

/** A choice among a few values, with its label above it. */
export function ExerciseChoiceField<Value extends string>(props: Parameters<typeof SegmentedControl<Value>>[0]) {
  return (
    <div className={`${styles.field} ${styles.choice}`}>
      <span aria-hidden="true">{props.label}</span>
      <SegmentedControl {...props} />
    </div>
  )
}

/** Keeps the fields that ask the question together, at the right end of the strip. */
export function ExerciseQuestionFields({ children }: { children: ReactNode }) {
  return <div className={styles.question}>{children}</div>
}
