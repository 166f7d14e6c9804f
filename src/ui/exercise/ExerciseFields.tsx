import { type ReactNode, useId } from 'react'
import { parsePastedInteger } from '../../engine/text/pastedList.ts'
import type { ChoiceControlProps } from '../controls/LabeledSelect.tsx'
import type { PlusMinusNumberControlProps } from '../controls/MinusAndPlusButtons.tsx'
import { MinusAndPlusButtons } from '../controls/MinusAndPlusButtons.tsx'
import { handlePasteIntoListField } from '../controls/pasteHandlers.ts'
import { SegmentedControl } from '../controls/SegmentedControl.tsx'
import styles from './ExerciseFields.module.css'
import { useValidatedInputField, type ValidatedInputFieldOptions } from './useValidatedInputField.ts'

/** The error below a field. The element always exists, so that screen readers announce a new error. */
export function ExerciseFieldError({ id, error }: { id: string; error: string | undefined }) {
  return (
    <p id={id} className={styles.error} aria-live="polite">
      {error}
    </p>
  )
}

interface ExerciseTextFieldProps<Value> extends ValidatedInputFieldOptions<Value, string> {
  /** The label should include the field's limits, as in "Nodes (IDs from 0 to 31)". */
  label: string
  /** The width in pixels. */
  width?: number
  /** The number of visible lines. With more than one, the text keeps its line breaks. */
  lines?: number
  placeholder?: string
}

/**
 * A text field, for example for a list of nodes. While its text is invalid, it shows an error and does not call
 * `onChange`.
 */
export function ExerciseTextField<Value>(props: ExerciseTextFieldProps<Value>) {
  const { label, width = 232, lines = 1, placeholder } = props
  const { input, errorMessage } = useTextInput(props)
  const attributes = { ...input, className: styles.input, placeholder }

  return (
    <div className={`${styles.field} ${styles.text}`} style={{ width }}>
      <label htmlFor={input.id}>{label}</label>
      {lines > 1 ? (
        <textarea {...attributes} rows={lines} />
      ) : (
        <input {...attributes} type="text" onPaste={handlePasteIntoListField} />
      )}
      {errorMessage}
    </div>
  )
}

/** Returns the attributes of a text input that edits a value, and the element that shows why its text is invalid. */
function useTextInput<Value>(conversion: ValidatedInputFieldOptions<Value, string>) {
  const { draft, setDraft, error } = useValidatedInputField(conversion)
  const id = useId()
  const input = {
    id,
    'aria-invalid': error !== undefined,
    'aria-describedby': `${id}-error`,
    autoComplete: 'off',
    autoCapitalize: 'off',
    spellCheck: false,
    value: draft,
    onChange: (event: { target: { value: string } }) => setDraft(event.target.value),
  }
  return { input, setDraft, errorMessage: <ExerciseFieldError id={`${id}-error`} error={error} /> }
}

/** A small whole number, which the user can type or change with the minus and plus buttons. */
export function ExerciseNumberField(props: Required<Omit<PlusMinusNumberControlProps, 'step'>>) {
  const { label, value, min, max, onChange } = props
  const parse = (text: string) => parsePastedInteger(text, { min, max })
  const { input, setDraft, errorMessage } = useTextInput<number>({ value, format: String, parse, onChange })
  return (
    <div className={styles.field}>
      <label htmlFor={input.id}>{label}</label>
      <span className={styles.stepper}>
        <MinusAndPlusButtons {...props} onChange={(next) => setDraft(String(next))}>
          <input
            {...input}
            type="text"
            inputMode="numeric"
            style={{ width: `${Math.max(2, String(max).length) + 0.6}ch` }}
            onFocus={(event) => event.target.select()}
          />
        </MinusAndPlusButtons>
      </span>
      {errorMessage}
    </div>
  )
}

interface ExerciseInlineFieldProps<Value> extends ValidatedInputFieldOptions<Value, string> {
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
  const { input, errorMessage } = useTextInput(props)
  return (
    <div className={`${styles.field} ${styles.inline}`}>
      <span className={styles.phrase}>
        {before}
        <input
          {...input}
          type="text"
          aria-label={label}
          className={styles.input}
          style={{ width }}
          onFocus={(event) => event.target.select()}
        />
        {after}
      </span>
      {errorMessage}
    </div>
  )
}

/** A choice among a few values, with its label above it. */
export function ExerciseChoiceField<Value extends string>(props: ChoiceControlProps<Value>) {
  return (
    <div className={`${styles.field} ${styles.choice}`}>
      <span aria-hidden="true">{props.label}</span>
      <SegmentedControl {...props} />
    </div>
  )
}

/**
 * Groups the fields that state the exercise's question, such as the key to look up, at the right end of the row of
 * fields.
 */
export function ExerciseQuestionFields({ children }: { children: ReactNode }) {
  return <div className={styles.question}>{children}</div>
}
