import { Button } from '../../ui/controls/Button.tsx'
import { Dialog } from '../dialogs/Dialog.tsx'
import { lectures } from '../lecture/lectures.ts'
import styles from './ExportDialog.module.css'
import { captureLectureForExport } from './lecturePages.ts'
import { ExportStatus, PPTX_FILE_TYPE, useFileExport } from './useFileExport.tsx'

/** A dialog that exports all runs of a lecture as one slide deck. */
export function LectureExportDialog({ id }: { id: string }) {
  const { make, ...state } = useFileExport()
  const lecture = lectures.find((lecture) => lecture.id === id)
  if (lecture === undefined) return null
  const { title } = lecture
  const start = () =>
    make(PPTX_FILE_TYPE, title, async (progress) => {
      const [{ createSlideDeck }, pages] = await Promise.all([
        import('./slides.ts'),
        captureLectureForExport(lecture, progress),
      ])
      return [await createSlideDeck(title, pages)]
    })
  return (
    <Dialog title={`Export ${title} as slides`}>
      <dl className={styles.kinds}>
        <dt>
          One slide for each key step{' '}
          <small>To draw the slides, Clusterscope opens each scenario of the lecture.</small>
        </dt>
        <dd>
          <Button disabled={state.fraction !== undefined} onClick={() => void start()}>
            PowerPoint
          </Button>
        </dd>
      </dl>
      <ExportStatus {...state} />
    </Dialog>
  )
}
