import { COURSE_TOPICS } from '../../../labs/catalog.ts'
import type { ProblemType } from '../../../problems/problem.ts'
import styles from './MockExam.module.css'

/** Returns a link to the chapter that teaches a problem type, or else to the first lesson of its topic. */
export function findStudyLinkOfProblemType(type: ProblemType): { href: string; text: string } | undefined {
  const topic = COURSE_TOPICS.find(({ problems }) => problems?.includes(type.id))
  if (topic?.chapter) return { href: `#/${topic.chapter.id}/study`, text: `Chapter: ${topic.title}` }
  return topic && { href: `#/${topic.lab}/${topic.lessons[0]}`, text: `Lesson: ${topic.title}` }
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
