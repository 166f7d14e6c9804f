import { ArrowRight } from 'lucide-react'
import styles from './HomeCards.module.css'
import type { LectureStudyStatus } from './lectureStudyStatus.ts'

interface Props {
  readonly status: LectureStudyStatus
  /** The title of the card, for screen readers. */
  readonly title: string
  readonly unit: 'Step' | 'Part'
  /** For each stop or part, whether it is finished. */
  readonly segments: readonly boolean[]
  readonly current: number
}

/** The progress on the card of a chapter or lecture, with the link that starts or continues it. */
export function StudyProgressBar({ status: { lecture, action, url }, title, unit, segments, current }: Props) {
  const total = `${segments.length} ${unit.toLowerCase()}s`
  const labels = {
    Start: `About ${lecture.minutes} minutes`,
    Continue: `${unit} ${current + 1} of ${segments.length}`,
    Review: `All ${total} done`,
  }
  return (
    <div className={styles.progress}>
      <div className={styles.segments}>
        {segments.map((isFinished, i) => (
          <i key={i} data-filled={isFinished} data-current={action === 'Continue' && i === current} />
        ))}
      </div>
      {labels[action]}
      <a
        className={unit === 'Part' ? styles.cardLink : styles.chapterLink}
        href={url}
        aria-label={`${action} ${unit === 'Step' ? 'chapter: ' : ''}${title}`}
        data-study={lecture.id}
      >
        {action}
        {unit === 'Step' && ' chapter'}
        <ArrowRight size={15} />
      </a>
    </div>
  )
}
