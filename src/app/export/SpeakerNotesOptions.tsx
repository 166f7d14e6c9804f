import type { ReactElement } from 'react'
import { LabeledCheckbox } from '../../ui/controls/LabeledCheckbox.tsx'
import styles from './ExportDialog.module.css'

interface Props {
  readonly hasNotes: boolean
  onChange(hasNotes: boolean): void
}

export function SpeakerNotesOptions({ hasNotes, onChange }: Props): ReactElement {
  return (
    <fieldset className={styles.notes}>
      <legend>Speaker notes contain the answers to discussion questions.</legend>
      <LabeledCheckbox className={styles.option} label="Include speaker notes" checked={hasNotes} onChange={onChange} />
    </fieldset>
  )
}
