import { serializeLecture } from '../../engine/lecture/lecture.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { Dialog } from '../dialogs/Dialog.tsx'
import styles from './ExportDialog.module.css'
import { useLectureToExport } from './openLectureExport.ts'
import { ExportStatus, useFileExport } from './useFileExport.tsx'

/** A dialog that exports a whole lecture. */
export function LectureExportDialog() {
  const { make, ...state } = useFileExport()
  const { lecture } = useLectureToExport()
  if (lecture === undefined) return null
  const save = () =>
    make({ extension: 'json', type: 'application/json' }, lecture.title, async () => [serializeLecture(lecture)])
  return (
    <Dialog title="Export lecture">
      <dl className={styles.kinds}>
        <dt>Editable lecture</dt>
        <dd>
          <Button onClick={() => void save()}>Lecture file</Button>
        </dd>
      </dl>
      <ExportStatus {...state} />
    </Dialog>
  )
}
