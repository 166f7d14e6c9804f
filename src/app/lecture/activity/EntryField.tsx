import { type ChangeEvent, useId } from 'react'
import { describeEntryNotation, type QuestionEntry } from '../../../engine/lecture/questionEntry.ts'
import { formatOwnEntryValue, parseOwnEntry } from '../../../problems/ownEntry.ts'
import { EntryReadings } from '../../practice/EntryReadings.tsx'
import styles from './QuestionPanel.module.css'

interface EntryFieldProps {
  readonly headline: string
  readonly entry: QuestionEntry
  readonly text: string
  onChange(text: string): void
}

/** The field for a typed answer. It shows how the text is read, but never whether it is correct. */
export function EntryField({ headline, entry, text, onChange }: EntryFieldProps) {
  const id = useId()
  const parsed = text.trim() === '' ? undefined : parseOwnEntry(headline, entry, text)
  const isText = entry.kind === 'text' || entry.kind === 'written'
  const props = {
    id,
    className: styles.entry,
    value: text,
    'aria-invalid': parsed?.ok === false,
    'aria-describedby': `${id}-status`,
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => onChange(target.value),
  }
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{describeEntryNotation(entry)}</label>
      {entry.kind === 'written' ? (
        <textarea {...props} rows={6} />
      ) : (
        // A phone's number pad may have no minus sign and no comma, so every kind gets the full keyboard.
        <input {...props} type="text" autoComplete="off" autoCapitalize="off" spellCheck={false} />
      )}
      <p id={`${id}-status`} role="status">
        {parsed?.ok === false
          ? `Cannot be read. ${parsed.error}`
          : parsed && !isText && `Read as ${formatOwnEntryValue(entry, parsed.value)}`}
      </p>
      <EntryReadings readings={parsed?.readings} fieldId={id} onChoose={onChange} />
    </div>
  )
}
