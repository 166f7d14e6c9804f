import type { CourseTopic } from '../../labs/topics.ts'
import type { TopicCardText } from './homeContent.ts'
import { PrerenderedSvg } from './PrerenderedSvg.tsx'
import styles from './TopicCard.module.css'
import { TOPIC_THUMBNAIL_SIZE } from './thumbnailData.ts'

/** A core topic on the home page. `cover` is the content of its SVG. */
export function TopicCard({ topic, text, cover }: { topic: CourseTopic; text: TopicCardText; cover: string }) {
  return (
    <li className={styles.card}>
      <a className={styles.main} href={`#${topic.path}`} data-topic={topic.id}>
        <PrerenderedSvg {...TOPIC_THUMBNAIL_SIZE} size={TOPIC_THUMBNAIL_SIZE} markup={cover} />
        <h3>{topic.title}</h3>
        <p>{text.description}</p>
      </a>
      <a className={styles.second} href={`#${text.secondLesson.path}`} data-second-lesson={topic.id}>
        Also: <span>{text.secondLesson.title}</span>
      </a>
    </li>
  )
}
