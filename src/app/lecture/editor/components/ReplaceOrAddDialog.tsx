import type { ReactElement } from 'react'
import { Button } from '../../../../ui/controls/Button.tsx'
import { ModalDialog } from '../../../../ui/dialog/ModalDialog.tsx'
import styles from './PdfDialogs.module.css'

export type ImportChoice = 'replace' | 'add'

interface Props {
  readonly name: string
  onClose(choice?: ImportChoice): void
}

/** Asks what to do with a dropped PDF that is a version of one of the lecture's PDFs. */
export function ReplaceOrAddDialog({ name, onClose }: Props): ReactElement {
  return (
    <ModalDialog title="Replace the PDF?" onClose={() => onClose()}>
      <div className={styles.body}>
        <p>
          The lecture already has pages of <bdi>{name}</bdi>, or of a similar PDF. If you replace that PDF, your runs,
          questions and notes stay with their pages.
        </p>
      </div>
      <div className={styles.actions}>
        <Button onClick={() => onClose('add')}>Add as further pages</Button>
        <Button weight="solid" onClick={() => onClose('replace')}>
          Replace the PDF
        </Button>
      </div>
    </ModalDialog>
  )
}
