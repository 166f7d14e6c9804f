import { useState } from 'react'
import { findCanvasColumns } from '../../../assignments/canvasGradebook.ts'
import type { ClassMarks } from '../../../assignments/markClass.ts'
import { formatPlatformGradebook } from '../../../assignments/platformGradebook.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { ModalDialog } from '../../../ui/dialog/ModalDialog.tsx'
import { downloadPlatformGradebook } from './downloads.ts'
import styles from './GradingPage.module.css'
import { LongList } from './LongList.tsx'

interface GradebookDialogProps {
  assignment: LectureDocument
  marks: ClassMarks
  title: string
  onClose(): void
}

/** Shows what the teacher must know before the import, and asks for the column of Canvas's gradebook. */
export function GradebookDialog({ assignment, marks, title, onClose }: GradebookDialogProps) {
  const roster = marks.roster?.platform === 'Canvas' ? marks.roster : undefined
  const [match, otherMatch] = roster ? findCanvasColumns(roster, assignment.title) : []
  const defaultColumn = otherMatch ? undefined : match?.title
  const [column, setColumn] = useState(defaultColumn ?? '')
  const gradebook = formatPlatformGradebook(assignment, marks, column || undefined)
  const columns: Record<string, string> = Object.fromEntries([
    ...(defaultColumn ? [] : [['', 'A new column']]),
    ...(roster?.columns ?? []).map((one) => [one.title, one.title]),
  ])
  const download = () => {
    downloadPlatformGradebook(assignment, gradebook)
    onClose()
  }
  return (
    <ModalDialog title={title} className={styles.dialog} onClose={onClose}>
      <div className={styles.itemDetails}>
        {roster && <LabeledSelect label="Column for the marks" options={columns} value={column} onChange={setColumn} />}
        {gradebook.instructions.map((instruction) => (
          <p key={instruction}>{instruction}</p>
        ))}
        <div className={styles.problems} aria-live="polite">
          <LongList entries={gradebook.warnings} render={(warning) => warning} />
        </div>
        <div className={styles.toolbar}>
          <Button onClick={onClose}>Cancel</Button>
          <Button weight="solid" onClick={download}>
            Download the file
          </Button>
        </div>
      </div>
    </ModalDialog>
  )
}
