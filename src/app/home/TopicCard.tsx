import type { Topic } from '../../labs/topics.ts'
import type { TopicCardText } from './homeContent.ts'
import styles from './TopicCard.module.css'
import { TOPIC_THUMBNAIL_SIZE } from './thumbnailData.ts'

/** A core topic on the home page. `cover` is the content of its SVG. */
export function TopicCard({ topic, text, cover }: { topic: Topic; text: TopicCardText; cover: string }) {
  return (
    <li className={styles.card}>
      <a className={styles.main} href={`#${topic.path}`} data-topic={topic.id}>
        <svg
          {...TOPIC_THUMBNAIL_SIZE}
          viewBox={`0 0 ${TOPIC_THUMBNAIL_SIZE.width} ${TOPIC_THUMBNAIL_SIZE.height}`}
          aria-hidden="true"
          // biome-ignore lint/security/noDangerouslySetInnerHtml: the build draws it, and it contains no user input
          dangerouslySetInnerHTML={{ __html: cover }}
        />
        <h3>{topic.title}</h3>
        <p>{text.description}</p>
      </a>
      <a className={styles.second} href={`#${text.secondLesson.path}`} data-second-lesson={topic.id}>
        Also: <span>{text.secondLesson.title}</span>
      </a>
    </li>
  )
}
