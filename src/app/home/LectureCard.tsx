import { distinctItems } from '../../engine/text/collections.ts'
import styles from './HomeCards.module.css'
import type { LectureStudyStatus } from './lectureStudyStatus.ts'
import { StudyProgressBar } from './StudyProgressBar.tsx'

/** A lecture on the home page. The card opens it for self-study, and a second link opens its overview. */
export function LectureCard({ status }: { status: LectureStudyStatus }) {
  const { lecture, stops, current } = status
  const parts = distinctItems(stops.map(({ section }) => section))
  return (
    <div className={`${styles.card} ${styles.body} ${styles.lecture}`}>
      <small>
        {lecture.title}
        <a
          className={styles.overview}
          href={`#/${lecture.id}`}
          aria-label={`Overview and slides of ${lecture.title}`}
          data-lecture-card={lecture.id}
        >
          Overview and slides
        </a>
      </small>
      <h3>{lecture.summary}</h3>
      <StudyProgressBar
        status={status}
        title={lecture.title}
        unit="Part"
        segments={parts.map((part) => stops.every(({ section, isFinished }) => isFinished || section !== part))}
        current={parts.indexOf(stops[current]?.section ?? '')}
      />
    </div>
  )
}
