import type { ReactElement } from 'react'
import { LabeledCheckbox } from '../../ui/controls/LabeledCheckbox.tsx'
import styles from './ExportDialog.module.css'
import type { SpeakerNotesExportSettings } from './exportFormats.ts'

interface Props {
  readonly choice: SpeakerNotesExportSettings
  onChange(choice: SpeakerNotesExportSettings): void
}

export function SpeakerNotesOptions({ choice, onChange }: Props): ReactElement {
  const checkbox = (key: keyof SpeakerNotesExportSettings, label: string) => (
    <LabeledCheckbox
      className={styles.option}
      label={label}
      checked={choice[key]}
      onChange={(isChecked) => onChange({ ...choice, [key]: isChecked })}
    />
  )
  return (
    <fieldset className={styles.notes}>
      <legend>Speaker notes contain the answers to discussion questions.</legend>
      {checkbox('inSlides', 'Include speaker notes in the slides')}
      {checkbox('inHandout', 'Include speaker notes in the handout')}
    </fieldset>
  )
}
