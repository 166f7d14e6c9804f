import { ArrowRight } from 'lucide-react'
import styles from './LectureCard.module.css'
import type { LectureOutline } from './thumbnailData.ts'

/** The card lists only the sections with the most stops, so that their titles fit in one row. */
const MAX_LISTED_SECTIONS = 4

function listMainSections({ sections }: LectureOutline): string[] {
  const largest = sections.toSorted((a, b) => b.stops.length - a.stops.length).slice(0, MAX_LISTED_SECTIONS)
  return sections.filter((section) => largest.includes(section)).map(({ title }) => title)
}

export function LectureCard({ lecture }: { lecture: LectureOutline }) {
  return (
    <a className={styles.card} href={`#/${lecture.id}`} data-lecture-card={lecture.id}>
      <p>{lecture.title}</p>
      <h2>{lecture.summary}</h2>
      <ol>
        {listMainSections(lecture).map((title) => (
          <li key={title}>{title}</li>
        ))}
      </ol>
      <b>
        Open the lecture
        <ArrowRight size={18} aria-hidden="true" />
      </b>
    </a>
  )
}
