import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../Dialog.tsx'
import { useDialogs } from '../dialogs.ts'
import { lectures } from '../lecture/lectures.ts'
import { lecturePages } from './lecturePages.ts'
import { Progress, SLIDES, useMaking } from './making.tsx'
import styles from './TakeAlong.module.css'

/** A dialog that exports all runs of a lecture as one slide deck. */
export function LectureSlides({ id }: { id: string }) {
  const close = useDialogs((dialogs) => dialogs.close)
  const { make, ...state } = useMaking()
  const lecture = lectures.find((one) => one.id === id)
  if (lecture === undefined) return null
  const { title } = lecture
  const start = () =>
    make(SLIDES, title, async (work) => {
      const [{ slidesOf }, pages] = await Promise.all([import('./slides.ts'), lecturePages(lecture, work)])
      return [await slidesOf(title, pages)]
    })
  return (
    <Dialog title={`Export ${title} as slides`} onClose={close}>
      <dl className={styles.kinds}>
        <dt>
          One slide for each key step{' '}
          <small>To draw the slides, Clusterscope opens each scenario of the lecture.</small>
        </dt>
        <dd>
          <Button disabled={state.share !== undefined} onClick={() => void start()}>
            PowerPoint
          </Button>
        </dd>
      </dl>
      <Progress {...state} />
    </Dialog>
  )
}
