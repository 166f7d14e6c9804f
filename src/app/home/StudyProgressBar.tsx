import { ArrowRight } from 'lucide-react'
import styles from './HomeCards.module.css'
import type { LectureStudyStatus } from './lectureStudyStatus.ts'

interface Props {
  readonly status: LectureStudyStatus
  /** The title of the card, for screen readers. */
  readonly title: string
  readonly unit: 'Stop' | 'Part'
  /** For each stop or part, whether it is finished. */
  readonly segments: readonly boolean[]
  readonly current: number
}

/** The progress on the card of a chapter or lecture, with the link that a click on the card follows. */
export function StudyProgressBar({ status: { lecture, action, url }, title, unit, segments, current }: Props) {
  const total = `${segments.length} ${unit.toLowerCase()}s`
  const labels = { Start: total, Continue: `${unit} ${current + 1} of ${segments.length}`, Review: `All ${total} done` }
  return (
    <div className={styles.progress}>
      <div className={styles.segments}>
        {segments.map((isFinished, i) => (
          <i key={i} data-filled={isFinished} data-current={action === 'Continue' && i === current} />
        ))}
      </div>
      {labels[action]}
      <a className={styles.cardLink} href={url} aria-label={`${action} ${title}`} data-study={lecture.id}>
        {action}
        <ArrowRight size={15} />
      </a>
    </div>
  )
}
