import type { ReactElement, ReactNode } from 'react'
import { LabeledCheckbox } from '../../ui/controls/LabeledCheckbox.tsx'
import styles from './ExportDialog.module.css'

interface Props {
  readonly hasNotes: boolean
  onChange(hasNotes: boolean): void
  /** Says what the files leave out. */
  readonly children?: ReactNode
}

export function SpeakerNotesOptions({ hasNotes, onChange, children }: Props): ReactElement {
  return (
    <fieldset className={styles.notes}>
      <legend>Speaker notes contain the answers to discussion questions.</legend>
      <LabeledCheckbox className={styles.option} label="Include speaker notes" checked={hasNotes} onChange={onChange} />
      {children}
    </fieldset>
  )
}
