import { ArrowRight } from 'lucide-react'
import type { Lecture } from '../lecture/lectures.ts'
import styles from './LectureCard.module.css'

/**
 * A chapter needs at least this many items (runs or pages) to be listed on the lecture's card. This keeps the chapter
 * labels in one row.
 */
const MIN_STOPS = 3

function mainChapters({ stops }: Lecture): string[] {
  return stops.flatMap(({ chapter }, i) => {
    const following = stops.slice(i + 1, i + MIN_STOPS).filter((stop) => stop.chapter === undefined)
    return chapter !== undefined && following.length === MIN_STOPS - 1 ? [chapter] : []
  })
}

export function LectureCard({ lecture }: { lecture: Lecture }) {
  return (
    <a className={styles.card} href={`#/${lecture.id}`} data-lecture-card={lecture.id}>
      <p>{lecture.title}</p>
      <h2>{lecture.about}</h2>
      <ol>
        {mainChapters(lecture).map((chapter) => (
          <li key={chapter}>{chapter}</li>
        ))}
      </ol>
      <b>
        Open the lecture
        <ArrowRight size={18} aria-hidden="true" />
      </b>
    </a>
  )
}
