import { type ReactElement, useId } from 'react'
import { type IntegerRange, parsePastedInteger } from '../../engine/text/pastedList.ts'
import type { ChoiceControlProps } from '../controls/LabeledSelect.tsx'
import { MinusAndPlusButtons } from '../controls/MinusAndPlusButtons.tsx'
import { handlePasteIntoListField } from '../controls/pasteHandlers.ts'
import { SegmentedControl } from '../controls/SegmentedControl.tsx'
import styles from './ExerciseFields.module.css'

interface ExerciseTextFieldProps {
  label: string
  value: string
  error: string | undefined
  /** The width in pixels. */
  width?: number
  /** The number of visible lines. With more than one, the text keeps its line breaks. */
  lines?: number
  /** Makes the field a small whole number with minus and plus buttons. */
  range?: IntegerRange
  onChange(text: string, isTyped: boolean): void
}

/** A narrower field holds one value, which the user replaces rather than edits. */
const MAX_WIDTH_OF_ONE_VALUE = 120

/** A text field with its label above it and its error below it. */
export function ExerciseTextField({
  label,
  value,
  error,
  width = 232,
  lines = 1,
  range,
  onChange,
}: ExerciseTextFieldProps): ReactElement {
  const id = useId()
  const input = {
    id,
    value,
    'aria-invalid': error !== undefined,
    'aria-describedby': `${id}-error`,
    autoComplete: 'off',
    autoCapitalize: 'off',
    spellCheck: false,
    onChange: (event: { target: { value: string } }) => onChange(event.target.value, true),
  }
  const number = range && parsePastedInteger(value, range)
  return (
    <div className={`${styles.field} ${range ? '' : styles.text}`} style={{ width: range ? undefined : width }}>
      <label htmlFor={id}>{label}</label>
      {range ? (
        <span className={styles.stepper}>
          <MinusAndPlusButtons
            {...range}
            label={label}
            value={number?.ok ? number.value : range.min}
            onChange={(next) => onChange(String(next), false)}
          >
            <input
              {...input}
              type="text"
              inputMode="numeric"
              style={{ width: `${Math.max(2, String(range.max).length, value.length) + 0.6}ch` }}
              onFocus={(event) => event.target.select()}
            />
          </MinusAndPlusButtons>
        </span>
      ) : lines > 1 ? (
        <textarea {...input} className={styles.input} rows={lines} />
      ) : (
        <input
          {...input}
          className={styles.input}
          type="text"
          onPaste={handlePasteIntoListField}
          onFocus={({ target }) => width <= MAX_WIDTH_OF_ONE_VALUE && target.select()}
        />
      )}
      {/* The element always exists, so that screen readers announce a new error. */}
      <p id={`${id}-error`} className={styles.error} aria-live="polite">
        {error}
      </p>
    </div>
  )
}

/** Buttons with more text than this would not fit beside the other fields. */
const MAX_CHARACTERS_OF_BUTTONS = 40

/** A choice among a few values, with its label above it. */
export function ExerciseChoiceField<Value extends string>(props: ChoiceControlProps<Value>) {
  const { label, options, value, onChange } = props
  return (
    <div className={`${styles.field} ${styles.choice}`}>
      <span aria-hidden="true">{label}</span>
      {Object.values(options).join('').length <= MAX_CHARACTERS_OF_BUTTONS ? (
        <SegmentedControl {...props} />
      ) : (
        <select
          className={styles.input}
          aria-label={label}
          value={value}
          onChange={({ target }) => onChange(target.value as Value)}
        >
          {Object.entries<string>(options).map(([name, text]) => (
            <option key={name} value={name}>
              {text}
            </option>
          ))}
        </select>
      )}
    </div>
  )
}
