import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import styles from './PresenterFrame.module.css'

/** The first line of a projected page, such as "Mesos · Sharing a cluster". A lecture's topic replaces `topic`. */
export function TopicLine({ topic }: { topic: string }) {
  const lectureTopic = useCurrentLectureStopStore((stop) => stop.topic)
  return (
    <p className={styles.topic} data-topic-line>
      {lectureTopic ?? topic}
    </p>
  )
}
