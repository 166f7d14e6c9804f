import { ArrowRight } from 'lucide-react'
import styles from './LectureCard.module.css'
import type { LectureOutline } from './thumbnailData.ts'

/** The card lists only a few sections, so that their titles fit in one row. */
const MAX_LISTED_SECTIONS = 4

/** Chooses the section titles for the card. Sections named in the lecture's summary are preferred, then the longest. */
function listMainSections({ sections, summary = '' }: LectureOutline): string[] {
  const isNamed = (title: string) => Number(summary.includes(title))
  const listed = sections
    .toSorted((a, b) => isNamed(b.title) - isNamed(a.title) || b.stops.length - a.stops.length)
    .slice(0, MAX_LISTED_SECTIONS)
  return sections.filter((section) => listed.includes(section)).map(({ title }) => title)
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
        <ArrowRight size={18} />
      </b>
    </a>
  )
}
