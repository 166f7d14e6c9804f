import type { ReactElement } from 'react'
import styles from './ExportDialog.module.css'
import type { SpeakerNotesChoice } from './exportFormats.ts'

interface Props {
  readonly choice: SpeakerNotesChoice
  onChange(choice: SpeakerNotesChoice): void
}

export function SpeakerNotesOptions({ choice, onChange }: Props): ReactElement {
  const checkbox = (key: keyof SpeakerNotesChoice, label: string) => (
    <label className={styles.option}>
      <input
        type="checkbox"
        checked={choice[key]}
        onChange={({ target }) => onChange({ ...choice, [key]: target.checked })}
      />
      {label}
    </label>
  )
  return (
    <fieldset className={styles.notes}>
      <legend>Speaker notes contain the answers to the questions.</legend>
      {checkbox('inSlides', 'Include speaker notes in the slides')}
      {checkbox('inHandout', 'Include speaker notes in the handout')}
    </fieldset>
  )
}
