import { COURSE_TOPICS } from '../../../labs/topics.ts'
import type { ProblemType } from '../../../problems/problem.ts'
import { CHAPTER_TITLES } from '../../lecture/lectureTitles.ts'
import styles from './MockExam.module.css'

/** Returns a link to the chapter that teaches a problem type, or else to the first lesson of its topic. */
export function findStudyLinkOfProblemType(type: ProblemType): { href: string; text: string } | undefined {
  // A practice topic can cover two topics of the course, as in "MapReduce and HDFS". The type's ID tells them apart.
  const topic = COURSE_TOPICS.find(({ id, title }) => type.id.startsWith(`${id}-`) || type.topic === title)
  const chapter = CHAPTER_TITLES.find(({ title }) => title === topic?.title)
  if (chapter) return { href: `#/${chapter.id}/study`, text: `Chapter: ${chapter.title}` }
  return topic && { href: `#${topic.path}`, text: `Lesson: ${topic.title}` }
}

export function StudyLink({ type }: { type: ProblemType }) {
  const link = findStudyLinkOfProblemType(type)
  return (
    link && (
      <a className={styles.link} href={link.href} data-study-link>
        {link.text}
      </a>
    )
  )
}
